/**
 * A build step that generates the third-party notices of {@code kv.jar} and the library list for the SBOM. Maven runs
 * {@link kvstore.build.notices.ThirdPartyNotices} before shading; this package is not part of {@code kv.jar}. Not
 * thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.build.notices;

import org.jspecify.annotations.NullMarked;
