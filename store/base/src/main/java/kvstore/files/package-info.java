/**
 * The files of a store as a whole: their inventory, checkpoints of them, and counts of their use.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.files;

import org.jspecify.annotations.NullMarked;
