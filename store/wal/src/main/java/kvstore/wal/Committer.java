package kvstore.wal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import kvstore.TransactionTimeoutException;
import kvstore.base.CommitDelay;
import kvstore.codec.Deadline;
import kvstore.codec.Operations;
import kvstore.explain.Explanation;
import kvstore.explain.Trace;
import org.jspecify.annotations.Nullable;

/**
 * Group commit. One of the concurrent writers becomes the <em>leader</em> and commits its own batch and the queued
 * batches with one write and at most one fsync. The other writers, its <em>followers</em>, block until the group is
 * committed. An uncontended writer becomes the leader immediately, without a thread handoff.
 *
 * <p>When a leader finishes, the longest-waiting thread becomes the next leader. A plain lock would perform worse: the
 * thread that just finished would reacquire it before the parked threads wake up, and every group would have one
 * member.
 *
 * <p>When groups are slow because they are fsynced, the next leader briefly waits for the writers that were just
 * released (see {@link CommitDelay}).
 *
 * <p><b>Errors.</b> A failed commit fails every member of the group and trips the {@link FailureLatch}.
 *
 * <p><b>Threads.</b> Thread-safe. Waits are uninterruptible and preserve the caller's interrupt status.
 */
public final class Committer {
    /** Size limit of a group, so that a small write does not wait for many large ones. */
    private static final long MAX_GROUP_BYTES = 1 << 20;

    /** A group that commits in less time counts as quick: parking and unparking a thread would take longer. */
    private static final long QUICK_NANOS = 20_000;

    /** How many times a waiter yields before it parks, if groups are quick. */
    private static final int YIELDS_BEFORE_SLEEP = 20;

    private final FailureLatch latch;
    private final Runnable checkOpen;
    private final Target target;
    private final AdaptiveYield yielder = new AdaptiveYield();
    private final CommitDelay delay = new CommitDelay(() -> this.queued + 1, yielder::tryYield);

    /** Guards {@link #busy} and {@link #waiting}. Never held during I/O. */
    private final Object monitor = new Object();

    private boolean busy;
    private final Queue waiting = new Queue();

    /** Whether {@link Target#runDeferredTask} has been requested. Cleared by the leader. */
    private volatile boolean deferredTaskDue;

    /** Whether the last group with concurrent writers took less than {@link #QUICK_NANOS}. */
    private volatile boolean quick;

    /** Size of {@link #waiting}, readable without the monitor. */
    private volatile int queued;

    /** Number of concurrent writers (members plus waiters) when the last group finished. Leader only. */
    private int concurrentWriters;

    /** Duration of the last group with concurrent writers. Leader only. */
    private long groupNanos;

    /** The batches of the current group. Like {@link #followers}, confined to the current leader. */
    private final List<Operations> group = new ArrayList<>();

    /** Trace of the current group, or {@code null} if no member is traced. Leader only. */
    private @Nullable Trace groupTrace;

    /**
     * Last follower of the group, linked to the previous ones. The links need no allocation, so they work even after an
     * {@link OutOfMemoryError}.
     */
    private @Nullable Waiter followers;

    /**
     * Statistics. Only the leader writes them and no thread waits on them, so they are updated without atomic
     * increments.
     */
    private final AtomicLong groups = new AtomicLong();

    private final AtomicLong batches = new AtomicLong();

    /** The store's side of a group commit. Only the leader commits, so commits never run concurrently. */
    public interface Target {
        /**
         * Writes the batches to the log, applies them in memory and publishes them to readers, in that order.
         *
         * @param trace the trace of the group, or {@code null} if no member is traced
         */
        void commit(List<Operations> group, @Nullable Trace trace) throws IOException;

        /**
         * Returns whether a group can be committed without waiting for background work. May be called from any thread.
         */
        default boolean isReady() {
            return true;
        }

        /** Waits for the background work that would stall the next group, or throws at the leader's deadline. */
        default void awaitReady(@Nullable Deadline deadline) throws IOException {}

        /**
         * Runs the task requested by {@link #requestDeferredTask}. Does not throw: failures are stored for the threads that
         * await the task.
         */
        default void runDeferredTask() {}
    }

    /** An action that runs while no commit is in progress. */
    @FunctionalInterface
    public interface Action {
        void run() throws IOException;
    }

    /** @param checkOpen throws if the store is closed, which rejects the group without tripping the latch */
    public Committer(FailureLatch latch, Runnable checkOpen, Target target) {
        this.latch = latch;
        this.checkOpen = checkOpen;
        this.target = target;
    }

    /** Commits the batch, blocking until it is committed or is still queued at its commit deadline. */
    public void commit(Operations operations) throws IOException {
        commit(operations, null);
    }

    /** Like {@link #commit(Operations)}, and records the steps in the trace, if there is one. */
    public void commit(Operations operations, @Nullable Trace trace) throws IOException {
        latch.check();
        Waiter follower = leadOrWait(operations, trace);
        Deadline deadline = operations.commitDeadline();
        if (follower != null && deadline != null) {
            withdrawAt(deadline, follower);
        }
        if (follower == null || awaitLeadership(follower)) {
            lead(operations, trace);
        } else {
            conclude(follower, trace);
        }
    }

    /** Waits until the deadline, and then throws unless the waiter has left the queue. */
    private void withdrawAt(Deadline deadline, Waiter waiter) throws TransactionTimeoutException {
        int yields = quick ? YIELDS_BEFORE_SLEEP : 0;
        while (yields > 0 && waiter.state == State.WAITS && yielder.tryYield()) {
            yields--;
        }
        if (!deadline.parkUntil(() -> waiter.state != State.WAITS)) {
            synchronized (monitor) {
                if (waiting.remove(waiter)) {
                    queued = waiting.size;
                    throw new TransactionTimeoutException(deadline.timeout());
                }
            }
        }
    }

    /** Commits the batch if the target is ready; otherwise returns {@code false} without changing anything. */
    public boolean tryCommit(Operations operations) throws IOException {
        latch.check();
        if (!target.isReady()) {
            return false;
        }
        Waiter follower = leadOrWait(operations, null);
        if (follower != null && !awaitLeadership(follower)) {
            conclude(follower, null);
        } else if (target.isReady()) {
            lead(operations, null);
        } else {
            endExclusive();
            return false;
        }
        return true;
    }

    /**
     * Blocks until this thread becomes the leader ({@code true}) or another leader has finished its batch ({@code
     * false}).
     */
    private boolean awaitLeadership(Waiter waiter) {
        return waiter.await(quick ? YIELDS_BEFORE_SLEEP : 0, yielder) == State.LEADS;
    }

    /** Completes a follower's call: throws if its group failed, otherwise adds the group's steps to the trace. */
    private static void conclude(Waiter follower, @Nullable Trace trace) throws IOException {
        if (follower.failure != null) {
            throw wrapForFollower(follower.failure);
        } else if (trace != null && follower.groupSteps != null) {
            CommitSteps.followed(trace, follower.members, follower.groupSteps);
        }
    }

    /** Wraps the leader's failure in a new exception with the follower's stack trace. */
    private static IOException wrapForFollower(Throwable failure) {
        if (failure instanceof IllegalStateException) {
            throw new IllegalStateException(failure.getMessage(), failure);
        }
        return new IOException("the write failed together with others: " + failure.getMessage(), failure);
    }

    /** Runs an action between two commit groups, excluding all commits. */
    public void exclusively(Action action) throws IOException {
        Waiter waiter = leadOrWait(null, null);
        if (waiter != null) {
            waiter.await(0, yielder);
        }
        try {
            action.run();
        } finally {
            endExclusive();
        }
    }

    private void endExclusive() {
        passLeadership(0);
        serveDeferredTask();
    }

    /**
     * Requests a call of {@link Target#runDeferredTask} between two commit groups, without waiting for other threads. The
     * calling thread runs the task if there is no leader; otherwise a leader runs it.
     */
    public void requestDeferredTask() {
        deferredTaskDue = true;
        serveDeferredTask();
    }

    /** Runs a pending task unless another thread is the leader. That leader calls this method after its own handoff. */
    private void serveDeferredTask() {
        while (deferredTaskDue && leadIfFree()) {
            try {
                runDeferredTaskIfDue();
            } finally {
                passLeadership(0);
            }
        }
    }

    private boolean leadIfFree() {
        synchronized (monitor) {
            boolean free = !busy;
            busy = true;
            return free;
        }
    }

    private void runDeferredTaskIfDue() {
        if (deferredTaskDue) {
            deferredTaskDue = false; // clear first, so that a request made during the run triggers another run
            target.runDeferredTask();
        }
    }

    /** Makes the caller the leader and returns {@code null} if there is no leader; otherwise enqueues the caller. */
    private @Nullable Waiter leadOrWait(@Nullable Operations operations, @Nullable Trace trace) {
        synchronized (monitor) {
            if (!busy) {
                busy = true;
                return null;
            }
            Waiter waiter = new Waiter(operations, trace);
            waiting.add(waiter);
            queued = waiting.size;
            return waiter;
        }
    }

    private void lead(Operations own, @Nullable Trace trace) throws IOException {
        Throwable failure = null;
        Explanation groupSteps = null;
        boolean begun = false;
        try {
            runDeferredTaskIfDue(); // also here, because under constant load leadership may never be free
            latch.check();
            checkOpen.run();
            target.awaitReady(own.commitDeadline()); // before the group forms, so that its members can time out
            begun = true;
            delay.await(concurrentWriters, groupNanos);
            gather(own, trace);
            if (trace != null) {
                CommitSteps.leads(trace, group.size());
            }
            commitGroup();
            groupSteps = groupTrace == null ? null : groupTrace.explanation();
            groups.setRelease(groups.getPlain() + 1);
            batches.setRelease(batches.getPlain() + group.size());
        } catch (Throwable e) {
            // Includes Errors: after an OutOfMemoryError, part of the group may be in the log but not in memory. A
            // writer that was still queued when the store closed has changed nothing and does not trip the latch.
            failure = e;
            if (begun) {
                latch.fail(e);
            }
            throw e;
        } finally {
            Waiter last = followers;
            int members = group.size();
            group.clear();
            followers = null;
            groupTrace = null;
            passLeadership(members);
            for (Waiter follower = last; follower != null; follower = follower.previousFollower) {
                follower.finish(failure, members, groupSteps);
            }
            serveDeferredTask();
        }
        if (trace != null && groupSteps != null) {
            trace.add(groupSteps);
        }
    }

    /**
     * Times the commit only if there are concurrent writers: reading the clock would slow a single writer that does not
     * fsync.
     */
    private void commitGroup() throws IOException {
        if (concurrentWriters <= 1) {
            target.commit(group, groupTrace);
            return;
        }
        long started = System.nanoTime();
        target.commit(group, groupTrace);
        groupNanos = System.nanoTime() - started;
        if (quick != groupNanos < QUICK_NANOS) {
            quick = !quick;
        }
    }

    /** Fills the group with the leader's batch and the queued batches. */
    private void gather(Operations own, @Nullable Trace trace) {
        group.add(own);
        boolean traced = trace != null;
        if (queued > 0) { // a writer that enqueues after this check joins the next group
            traced |= gatherWaiting(own.byteSize());
        }
        groupTrace = traced ? new Trace() : null;
    }

    /** Moves queued batches into the group, and returns whether any of them is traced. */
    private boolean gatherWaiting(long ownBytes) {
        boolean traced = false;
        synchronized (monitor) {
            long bytes = ownBytes;
            for (Waiter next = waiting.first; next != null && next.operations != null; next = waiting.first) {
                bytes += next.operations.byteSize();
                if (bytes > MAX_GROUP_BYTES) {
                    break;
                }
                group.add(next.operations);
                traced |= next.trace != null;
                next.previousFollower = followers;
                followers = next;
                waiting.poll();
            }
            queued = waiting.size;
        }
        return traced;
    }

    /** Returns the number of committed groups. */
    public long groups() {
        return groups.get();
    }

    /** Returns the number of committed batches. */
    public long batches() {
        return batches.get();
    }

    /** @param members the number of batches in the group that just finished */
    private void passLeadership(int members) {
        Waiter next;
        synchronized (monitor) {
            concurrentWriters = members + waiting.size;
            next = waiting.poll();
            if (next != null) {
                queued = waiting.size;
            }
            busy = next != null;
        }
        if (next != null) {
            next.lead();
        }
    }

    private enum State {
        WAITS,
        LEADS,
        DONE
    }

    /** An intrusive FIFO queue of waiters. It never allocates, so running out of memory cannot lose a waiter. */
    private static final class Queue {
        private @Nullable Waiter first;
        private @Nullable Waiter last;
        private int size;

        void add(Waiter waiter) {
            if (last == null) {
                first = waiter;
            } else {
                last.nextInQueue = waiter;
            }
            last = waiter;
            size++;
        }

        @Nullable
        Waiter poll() {
            Waiter waiter = first;
            return waiter != null && remove(waiter) ? waiter : null;
        }

        /** Searches from the front, where the waiters that time out usually are. */
        boolean remove(Waiter waiter) {
            for (Waiter previous = null, each = first; each != null; previous = each, each = each.nextInQueue) {
                if (each == waiter) {
                    if (previous == null) {
                        first = each.nextInQueue;
                    } else {
                        previous.nextInQueue = each.nextInQueue;
                    }
                    last = last == each ? previous : last;
                    each.nextInQueue = null;
                    size--;
                    return true;
                }
            }
            return false;
        }
    }

    /** A queued thread. */
    private static final class Waiter {
        private final @Nullable Operations operations;
        private final @Nullable Trace trace;
        private final Thread thread = Thread.currentThread();
        private @Nullable Waiter previousFollower;
        private @Nullable Waiter nextInQueue;
        private @Nullable Throwable failure;
        private int members;
        private @Nullable Explanation groupSteps;
        private volatile State state = State.WAITS;

        Waiter(@Nullable Operations operations, @Nullable Trace trace) {
            this.operations = operations;
            this.trace = trace;
        }

        /**
         * Blocks until another thread finishes this waiter's batch or makes this thread the leader.
         *
         * @param yields how many times to yield before parking. With quick groups, yielding avoids wake-ups
         */
        State await(int yields, AdaptiveYield yielder) {
            int left = yields;
            while (left > 0 && state == State.WAITS) {
                left = yielder.tryYield() ? left - 1 : 0;
            }
            boolean interrupted = false;
            while (state == State.WAITS) {
                LockSupport.park(this);
                // park() returns immediately while the interrupt flag is set, so clear it until the wait is over.
                interrupted |= Thread.interrupted();
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
            return state;
        }

        void lead() {
            state = State.LEADS;
            LockSupport.unpark(thread);
        }

        void finish(@Nullable Throwable groupFailure, int groupMembers, @Nullable Explanation steps) {
            failure = groupFailure;
            members = groupMembers;
            groupSteps = steps;
            state = State.DONE;
            LockSupport.unpark(thread);
        }
    }
}
