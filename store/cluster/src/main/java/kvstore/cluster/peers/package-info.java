/**
 * Node-to-node communication other than log replication. {@link kvstore.cluster.peers.Neighbours} probes the peers,
 * {@link kvstore.cluster.peers.Forwarder} forwards requests, and {@link kvstore.cluster.peers.SnapshotTransfer} fetches
 * a snapshot of a store.
 *
 * <p><b>Threads.</b> May be called from any thread.
 *
 * <p><b>Internal</b>, except for the types that {@code docs/program/api.md} lists.
 */
@NullMarked
package kvstore.cluster.peers;

import org.jspecify.annotations.NullMarked;
