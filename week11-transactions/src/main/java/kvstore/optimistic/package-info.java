/**
 * A small implementation of optimistic transactions for study, with a selectable {@link kvstore.optimistic.Isolation}
 * level. Applications use {@link kvstore.KeyValueStore#transact} instead.
 *
 * <p>{@link kvstore.optimistic.OptimisticStore} wraps a store, {@code OptimisticTransaction} buffers writes and records
 * reads, and {@code Validator} detects conflicts. {@link kvstore.optimistic.Schedule} reproduces the classic anomalies.
 *
 * <p><b>Threads.</b> The store is thread-safe. A transaction is confined to one thread.
 */
@NullMarked
package kvstore.optimistic;

import org.jspecify.annotations.NullMarked;
