package kvstore.internal;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import kvstore.KeyRange;
import kvstore.codec.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * A FIFO queue of this process's transactions that have conflicted on one key. They retry one at a time, because at most
 * one of them could commit. The queue only schedules attempts: serializability does not depend on it.
 *
 * <p>A transaction that has not conflicted yet bypasses the queue, unless the key is <em>reserved</em>: when a turn
 * begins with others waiting, or its transaction loses again. So no member starves.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RetryQueue {
    /** How long a turn excludes the next one. A body may be slow, or wait for a transaction that is queued after it. */
    static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The queues that have members. Static, because {@code transact} is a default method of an interface. */
    private static final Map<Key, RetryQueue> QUEUES = new ConcurrentHashMap<>();

    private final Lock lock = new ReentrantLock();

    // Changed under the lock. Only the first waiter watches the current turn.
    private final SequencedSet<Turn> waiting = new LinkedHashSet<>();
    private @Nullable Turn current;

    private volatile boolean reserved;

    /** Changed only inside the atomic methods of {@link #QUEUES}. */
    private int members;

    /** @param store see {@link Transactions.SnapshotSource#identity} */
    record Key(Object store, KeyRange firstKey) {}

    private RetryQueue() {}

    static boolean noneExists() {
        return QUEUES.isEmpty();
    }

    static boolean isReserved(Key key) {
        RetryQueue queue = QUEUES.get(key);
        return queue != null && queue.reserved;
    }

    /**
     * Joins the queue of a key. The caller must close the result.
     *
     * @param kind {@code null} if the transaction must commit alone
     */
    static Turn join(Key key, CombinedCommit.@Nullable Kind kind) {
        RetryQueue queue = QUEUES.compute(key, (_, existing) -> {
            RetryQueue joined = existing == null ? new RetryQueue() : existing;
            joined.members++;
            return joined;
        });
        return queue.new Turn(key, kind);
    }

    /** One transaction's membership of the queue. */
    final class Turn implements AutoCloseable {
        final Key key;
        final CombinedCommit.@Nullable Kind kind;

        // Guarded by the lock.
        private final Condition changed = lock.newCondition();
        private CombinedCommit.@Nullable Invitation invitation;

        /** Whether the key was reserved during the last turn, which has ended, so that no rival is still running. */
        private boolean mayInvite;

        private Turn(Key key, CombinedCommit.@Nullable Kind kind) {
            this.key = key;
            this.kind = kind;
        }

        /**
         * Blocks until this turn begins, the deadline passes, or the current turn sends the returned invitation.
         *
         * @param attemptNanos the duration of the last attempt; on a slow store, turns must be longer or they all overlap
         */
        CombinedCommit.@Nullable Invitation await(Deadline deadline, long attemptNanos) throws InterruptedException {
            lock.lock();
            try {
                waiting.add(this);
                long patienceNanos = Math.max(TURN_NANOS, Math.min(4 * attemptNanos, deadline.remainingNanos() / 4));
                while (invitation == null && current != this && deadline.remainingNanos() > 0) {
                    if (waiting.getFirst() != this) {
                        changed.awaitNanos(deadline.remainingNanos());
                    } else if (current != null && patienceNanos > 0) {
                        patienceNanos = changed.awaitNanos(Math.min(patienceNanos, deadline.remainingNanos()));
                    } else {
                        mayInvite = reserved && current == null && waiting.size() > 1;
                        current = this;
                        reserved = waiting.size() > 1;
                    }
                }
                return invitation;
            } finally {
                waiting.remove(this);
                signalFirstAndUnlock();
            }
        }

        /** Removes the first waiter and sends it the invitation, if it is of the given kind. */
        boolean invite(CombinedCommit.Kind wanted, CombinedCommit.Invitation sent) {
            lock.lock();
            try {
                if (current != this || !mayInvite || waiting.isEmpty() || !wanted.equals(waiting.getFirst().kind)) {
                    return false;
                }
                Turn guest = waiting.removeFirst();
                guest.invitation = sent;
                guest.changed.signal();
                return true;
            } finally {
                lock.unlock();
            }
        }

        /** Makes transactions that have no turn join the queue instead of committing a write of the key. */
        void reserve() {
            reserved = true;
        }

        @Override
        public void close() {
            lock.lock();
            if (current == this) {
                current = null;
                reserved = reserved && !waiting.isEmpty();
            }
            signalFirstAndUnlock();
            QUEUES.computeIfPresent(key, (_, queue) -> --queue.members == 0 ? null : queue);
        }

        private void signalFirstAndUnlock() {
            if (!waiting.isEmpty()) {
                waiting.getFirst().changed.signal();
            }
            lock.unlock();
        }
    }
}
