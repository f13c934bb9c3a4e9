package kvstore.internal;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import kvstore.KeyRange;
import kvstore.codec.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * A FIFO queue of this process's transactions that have conflicted on one key. They retry one at a time, because at most
 * one of them could commit. The queue only schedules attempts: serializability does not depend on it.
 *
 * <p>A transaction that has not conflicted yet bypasses the queue. If it defeats the one whose turn it is, it has needed
 * one attempt and caused one, so the average stays at two attempts. The defeated transaction then {@linkplain
 * Turn#reserve reserves} the key, so that it does not starve.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RetryQueue {
    /** How long a turn excludes the next one. A body may be slow, or wait for a transaction that is queued after it. */
    private static final long MAX_TURN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The queues that have members. Static, because {@code transact} is a default method of an interface. */
    private static final Map<Key, RetryQueue> QUEUES = new ConcurrentHashMap<>();

    /** Held by the first waiter, which is the only one that watches the current turn. */
    private final Lock head = new ReentrantLock(true);

    /** Written under {@link #head}. */
    private volatile @Nullable Turn current;

    /** Changed only inside the atomic methods of {@link #QUEUES}. */
    private int members;

    /** @param store see {@link Transactions.SnapshotSource#identity} */
    record Key(Object store, KeyRange origin) {}

    private RetryQueue() {}

    static boolean noneExists() {
        return QUEUES.isEmpty();
    }

    static boolean isReserved(Key key) {
        RetryQueue queue = QUEUES.get(key);
        Turn turn = queue == null ? null : queue.current;
        return turn != null && turn.reserved;
    }

    /** Joins the queue of a key. The caller must close the result. */
    static Turn join(Key key) {
        RetryQueue queue = QUEUES.compute(key, (_, existing) -> {
            RetryQueue joined = existing == null ? new RetryQueue() : existing;
            joined.members++;
            return joined;
        });
        return queue.new Turn(key);
    }

    /** One transaction's membership of the queue. */
    final class Turn implements AutoCloseable {
        final Key key;
        private final CountDownLatch ended = new CountDownLatch(1);
        private volatile boolean reserved;

        private Turn(Key key) {
            this.key = key;
        }

        /** Blocks until this turn begins or the deadline passes. */
        void await(Deadline deadline) throws InterruptedException {
            if (!head.tryLock(deadline.remainingNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
            try {
                Turn previous = current;
                long nanos = Math.min(MAX_TURN_NANOS, deadline.remainingNanos());
                if (previous == null
                        || previous.ended.await(nanos, TimeUnit.NANOSECONDS)
                        || deadline.remainingNanos() > 0) {
                    current = this;
                }
            } finally {
                head.unlock();
            }
        }

        /** Makes transactions that have no turn join the queue instead of committing a write of the key. */
        void reserve() {
            reserved = true;
        }

        @Override
        public void close() {
            reserved = false;
            ended.countDown();
            QUEUES.computeIfPresent(key, (_, queue) -> --queue.members == 0 ? null : queue);
        }
    }
}
