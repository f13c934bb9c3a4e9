/**
 * The internals of {@link kvstore.net.ServedStore}. {@link kvstore.net.store.GroupedWrites} commits and acknowledges
 * client writes, and {@link kvstore.net.store.ServedChanges} assigns their versions. {@link
 * kvstore.net.store.WriteEvaluator} evaluates conditions, touches and TTLs, for a cluster as well. {@link
 * kvstore.net.store.ServedTransactions} validates the commits of transactions.
 *
 * <p><b>Threads.</b> One writer at a time; concurrent readers.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.net.store;

import org.jspecify.annotations.NullMarked;
