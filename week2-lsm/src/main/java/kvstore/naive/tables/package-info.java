/**
 * The small store that week 2 hands over for debugging. It is not an engine, and has no public types.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.naive.tables;

import org.jspecify.annotations.NullMarked;
