/**
 * Block compression, backed by third-party libraries. Start with {@code BlockCodec}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.compress;

import org.jspecify.annotations.NullMarked;
