/**
 * The multi-version key space and its leases, as a deterministic state machine. {@link kvstore.etcd.mvcc.MvccKeys} reads
 * it, and {@link kvstore.etcd.mvcc.EtcdMachine} applies the commands of the Raft log.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.etcd.mvcc;

import org.jspecify.annotations.NullMarked;
