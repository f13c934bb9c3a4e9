/**
 * A multi-version store on the simple engine: numbered writes, reads of the past, watches and history compaction. Start
 * with {@code VersionedStore}, whose lock guards all access to the engine.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simple.versions;

import org.jspecify.annotations.NullMarked;
