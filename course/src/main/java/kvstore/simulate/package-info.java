/**
 * A compaction simulator. It models keys, tables and levels without values or files, and uses the pickers of {@link
 * kvstore.compaction}. A million writes take only a moment, which makes it easy to compare leveled and size-tiered
 * compaction. Start with {@link kvstore.simulate.Simulation}. Single-threaded.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simulate;

import org.jspecify.annotations.NullMarked;
