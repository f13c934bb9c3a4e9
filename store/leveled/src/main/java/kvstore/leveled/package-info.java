/**
 * The {@code leveled} engine: week 2's write path on top of levels of tables that are compacted in the background.
 *
 * <p>Start with {@code LevelTables}, the table layer below the memtables of {@link kvstore.lsm.LsmStore}. Then read
 * {@code Manifest}, which records the live tables; {@code Compactor}, which schedules compactions; and {@code
 * CompactionJob}, which executes one. The strategies that select the inputs are in {@link kvstore.compaction}.
 *
 * <p><b>Threads.</b> The callers' threads, week 2's flush thread, and one compaction thread, with helpers for
 * the {@code Subcompactions} of a large merge.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.leveled;

import org.jspecify.annotations.NullMarked;
