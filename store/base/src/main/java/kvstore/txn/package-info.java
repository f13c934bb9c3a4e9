/**
 * Conflict detection for optimistic transactions, shared by the engines, the server and the replication leader.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.txn;

import org.jspecify.annotations.NullMarked;
