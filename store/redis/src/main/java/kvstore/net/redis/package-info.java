/**
 * A Redis protocol front end for any {@link kvstore.net.StoreService}, which makes the store usable from any language
 * with a Redis client.
 *
 * <p>{@link kvstore.net.redis.RedisServer} is the entry point. {@code CommandDecoder} parses commands, {@code
 * ClientConnection} keeps them in order, {@code OptimisticBatch} executes them in batches, and {@code Answer} writes
 * the replies.
 *
 * <p><b>Threads.</b> Each connection is handled on its network thread, which never blocks.
 */
@NullMarked
package kvstore.net.redis;

import org.jspecify.annotations.NullMarked;
