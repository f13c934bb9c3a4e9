package kvstore.schedules;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.pastalab.fray.core.RunContext;
import org.pastalab.fray.core.ThreadContext;
import org.pastalab.fray.core.concurrency.operations.ObjectWaitOperation;
import org.pastalab.fray.core.concurrency.operations.ParkBlocking;
import org.pastalab.fray.core.delegates.RuntimeDelegate;

/**
 * Controls {@code System.nanoTime} during a schedule. Fray would count every step, including those of class loading and
 * lazy initialization, so that a seed would behave differently in a new JVM.
 */
final class VirtualTime {
    /** Fray rounds timed waits down to milliseconds, so a shorter wait would never end unless it took time. */
    private static final long WAIT_NANOS = 137_003;

    /** A thread that runs alone for this long is assumed to spin on the clock. */
    private static final int SPIN_STEPS = 10_000;

    private final long nanosPerStep;
    private @Nullable Object lastOperation;
    private int stepsAlone;
    private long nanos;

    VirtualTime(long nanosPerStep) {
        this.nanosPerStep = nanosPerStep;
    }

    /**
     * Advances the time for one step of a thread.
     *
     * @param alone whether no other thread can run
     */
    void advance(ThreadContext thread, boolean alone) {
        RunContext fray = ((RuntimeDelegate) org.pastalab.fray.runtime.Runtime.LOCK_DELEGATE).getContext();
        // Fray skips whole milliseconds while all threads wait.
        long skippedMillis =
                TimeUnit.NANOSECONDS.toMillis(fray.getTimeController().getNanoTime() - nanos);
        nanos += TimeUnit.MILLISECONDS.toNanos(skippedMillis);
        Object operation = thread.getPendingOperation();
        if (fray.getPrioritizedThreads().isEmpty()) { // otherwise the thread is loading a class
            stepsAlone = alone ? stepsAlone + 1 : 0;
            boolean yields = operation.equals(lastOperation);
            if (yields
                    || operation instanceof ParkBlocking
                    || operation instanceof ObjectWaitOperation
                    || stepsAlone > SPIN_STEPS) {
                nanos += WAIT_NANOS;
            } else if (!alone) {
                nanos += nanosPerStep;
            }
        }
        lastOperation = operation;
        fray.getTimeController().setNanoTime(nanos);
    }
}
