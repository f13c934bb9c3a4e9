/**
 * The Raft node of weeks 7 and 8 as a process. {@code RaftServer} wires the parts together: {@code NodeThread} for the
 * clock, {@code NodeFiles} for storage, {@code PeerTransport} for the network and {@code RaftService} for client
 * requests. {@link kvstore.course.raft.node.RaftCluster} starts and stops these processes.
 *
 * <p>This package is for teaching only. The production cluster is {@code kvstore.cluster}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.raft.node;

import org.jspecify.annotations.NullMarked;
