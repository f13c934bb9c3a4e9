/**
 * The clock of a store, which never runs backwards, and the expiry of keys by it.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.clock;

import org.jspecify.annotations.NullMarked;
