/**
 * Abstractions shared by memtables and tables: a cursor over entries in key order, including tombstones, and a merge of
 * such cursors in which the newest entry of a key shadows the older ones.
 *
 * <p><b>Threads.</b> Cursors are not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.sorted;

import org.jspecify.annotations.NullMarked;
