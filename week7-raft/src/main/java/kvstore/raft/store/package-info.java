/**
 * Storage and a driver for a Raft node. {@link kvstore.raft.store.LogStore} persists the log in a key-value store,
 * {@link kvstore.raft.store.StateMachine} applies committed entries, and {@link kvstore.raft.store.Replica} uses both
 * to perform the node's effects.
 *
 * <p><b>Limits.</b> All entries since the last snapshot are kept in memory, and a snapshot is stored as a single value.
 *
 * <p><b>Threads.</b> No class in this package is thread-safe.
 */
@NullMarked
package kvstore.raft.store;

import org.jspecify.annotations.NullMarked;
