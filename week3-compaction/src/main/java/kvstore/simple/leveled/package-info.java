/**
 * The engine {@code week3}: week 2's tree with compaction. Start with {@code LeveledTables}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simple.leveled;

import org.jspecify.annotations.NullMarked;
