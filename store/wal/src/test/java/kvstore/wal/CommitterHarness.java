package kvstore.wal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;
import kvstore.explain.Action;
import kvstore.explain.Outcome;
import kvstore.explain.Trace;
import org.jspecify.annotations.Nullable;

/**
 * Group commit harness. The committer's target blocks until released, so the test controls which threads lead and which
 * follow.
 */
final class CommitterHarness {
    private static final long DEADLINE_SECONDS = 20;

    final FailureLatch latch = new FailureLatch();
    final Committer committer = new Committer(latch, () -> {}, new GatedTarget());

    private final Semaphore entered = new Semaphore(0);
    private final Semaphore permissions = new Semaphore(0);
    private final List<String> events = Collections.synchronizedList(new ArrayList<>());
    private volatile @Nullable Throwable failure;

    /** The readiness that the target reports to non-blocking callers. */
    volatile boolean ready = true;

    private final class GatedTarget implements Committer.Target {
        @Override
        public void commit(List<Operations> group, @Nullable Trace trace) throws IOException {
            commitWhenLet(group, trace);
        }

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public void runDeferredTask() {
            events.add("task");
        }
    }

    /** A call running on its own thread. */
    static final class Call {
        private final FutureTask<Boolean> task;
        private final Thread thread;

        private Call(Callable<Boolean> body) {
            task = new FutureTask<>(body);
            thread = new Thread(task, "caller");
            thread.setDaemon(true);
            thread.start();
        }

        Call interrupt() {
            thread.interrupt();
            return this;
        }

        /** Simulates a spurious wakeup, and returns once the thread is waiting again or has terminated. */
        Call wake() {
            long before = timesItWaited();
            await("the caller notices that it was woken", () -> {
                LockSupport.unpark(thread);
                return hasEnded() || timesItWaited() > before + 1; // the first may be the initial wait
            });
            return this;
        }

        private long timesItWaited() {
            ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId());
            return info == null ? 0 : info.getWaitedCount();
        }

        boolean isInterrupted() {
            return thread.isInterrupted();
        }

        boolean hasEnded() {
            return task.isDone();
        }

        /** Waits for the call to return, and returns whether its thread's interrupt flag was set at that point. */
        boolean returned() throws Exception {
            return task.get(DEADLINE_SECONDS, TimeUnit.SECONDS);
        }

        /** Waits for the call to fail, and returns the exception. */
        Throwable failed() throws Exception {
            try {
                returned();
            } catch (ExecutionException e) {
                return Objects.requireNonNull(e.getCause());
            }
            throw new AssertionError("the call did not fail");
        }
    }

    /** Commits a batch on a new thread, which becomes leader immediately. The committer must be idle. */
    Call leader(String key) throws InterruptedException {
        Call call = new Call(() -> commit(LogHarness.operations(key + "="), null));
        await("a group", () -> entered.availablePermits() > 0 || call.hasEnded());
        assertThat(entered.tryAcquire())
                .as("a thread that finds nobody writing leads a group")
                .isTrue();
        return call;
    }

    /** Commits a batch on a new thread, which waits for the current leader. */
    Call follower(String key) {
        return follower(LogHarness.operations(key + "="));
    }

    Call follower(Operations operations) {
        return waiting(new Call(() -> commit(operations, null)));
    }

    /** Starts a follower whose batch is traced. */
    Call follower(String key, Trace trace) {
        return waiting(new Call(() -> commit(LogHarness.operations(key + "="), trace)));
    }

    /** Commits a batch on a new thread, and returns once that thread waits, leads or has terminated. */
    Call arrival(String key) {
        int before = entered.availablePermits();
        Call call = new Call(() -> commit(LogHarness.operations(key + "="), null));
        await(
                "the caller does something",
                () -> call.hasEnded() || isParked(call.thread) || entered.availablePermits() > before);
        return call;
    }

    /** Runs an exclusive action on a new thread, which waits for the current leader. */
    Call waitingAction(String name) {
        return waiting(new Call(() -> {
            committer.exclusively(() -> events.add(name));
            return Thread.currentThread().isInterrupted();
        }));
    }

    /** Allows the target to commit its current group. */
    CommitterHarness let() {
        permissions.release();
        return this;
    }

    /** Allows the target to commit the current group and all later ones. */
    CommitterHarness letAll() {
        permissions.release(1 << 20);
        return this;
    }

    /** Makes all groups released from now on fail. */
    CommitterHarness failing(Throwable with) {
        failure = with;
        return this;
    }

    /** Waits until the target receives another group. */
    void awaitGroup() throws InterruptedException {
        assertThat(entered.tryAcquire(DEADLINE_SECONDS, TimeUnit.SECONDS))
                .as("a group")
                .isTrue();
    }

    /** Returns the groups and actions in start order. A group is shown as the first key of each of its batches. */
    List<String> events() {
        return List.copyOf(events);
    }

    /** Returns whether the committer is idle again. */
    boolean isFree() throws Exception {
        return !new Call(() -> {
                    committer.exclusively(() -> events.add("free"));
                    return false;
                })
                .returned();
    }

    static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(DEADLINE_SECONDS);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("deadline of: %s", what).isLessThan(deadline);
            LockSupport.parkNanos(100_000);
        }
    }

    private boolean commit(Operations operations, @Nullable Trace trace) throws IOException {
        committer.commit(operations, trace);
        return Thread.currentThread().isInterrupted();
    }

    private static Call waiting(Call call) {
        await("the caller waits", () -> call.hasEnded() || isParked(call.thread));
        assertThat(call.hasEnded())
                .as("a caller that should wait has come back")
                .isFalse();
        return call;
    }

    private static boolean isParked(Thread thread) {
        Object blocker = LockSupport.getBlocker(thread);
        return blocker != null && blocker.getClass().getEnclosingClass() == Committer.class;
    }

    private void commitWhenLet(List<Operations> group, @Nullable Trace trace) throws IOException {
        events.add(group.stream().map(CommitterHarness::firstKey).toList().toString());
        entered.release();
        permissions.acquireUninterruptibly();
        if (trace != null) {
            trace.note(Action.APPLY).as(Outcome.DONE, "a group of " + group.size());
        }
        Throwable with = failure;
        if (with instanceof IOException e) {
            throw e;
        } else if (with instanceof RuntimeException e) {
            throw e;
        } else if (with instanceof Error e) {
            throw e;
        }
    }

    private static String firstKey(Operations operations) {
        OperationCursor cursor = new OperationCursor().reset(operations);
        return cursor.next() ? new String(cursor.key(), UTF_8) : "";
    }
}
