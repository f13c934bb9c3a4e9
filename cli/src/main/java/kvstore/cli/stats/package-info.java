/**
 * {@code kv stats}, and the formatting of a store's statistics. {@link kvstore.cli.stats.LevelTable} produces the
 * per-level table.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli.stats;

import org.jspecify.annotations.NullMarked;
