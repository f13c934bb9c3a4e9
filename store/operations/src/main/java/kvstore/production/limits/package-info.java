/**
 * Keeps a node from filling its disk.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.production.limits;

import org.jspecify.annotations.NullMarked;
