/**
 * The Raft node of weeks 7 and 8 as a Redis server. {@link kvstore.simple.raft.RaftServer} wires the parts together:
 * {@code NodeThread} for the clock, {@code NodeFiles} for storage, {@code PeerTransport} for the network, and {@code
 * RedisService} with {@code RaftHandler} for clients.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simple.raft;

import org.jspecify.annotations.NullMarked;
