/**
 * Client-side sharding. {@link kvstore.sharded.ShardedStore} is a {@link kvstore.KeyValueStore} that keeps each key in
 * one of several stores, and {@link kvstore.sharded.ShardMove} rebalances the keys when the server list changes.
 *
 * <p>Every server holds the same shard map, a {@link kvstore.sharded.ListRecord}. A server accepts a write only if the
 * client presents the record that the server has. Clients therefore detect changes automatically, and delayed requests
 * are harmless.
 *
 * <p><b>Threads.</b> {@code ShardedStore} is thread-safe; {@code ShardMove} is not.
 */
@NullMarked
package kvstore.sharded;

import org.jspecify.annotations.NullMarked;
