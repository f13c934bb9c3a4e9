package kvstore.schedules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.pastalab.fray.core.ThreadContext;
import org.pastalab.fray.core.randomness.ControlledRandom;
import org.pastalab.fray.core.randomness.Randomness;
import org.pastalab.fray.core.scheduler.Scheduler;

/**
 * A randomized scheduler that pauses a thread in the middle of a call while other threads complete whole calls.
 *
 * <p>A typical race needs one thread to stop between two adjacent reads for the thousands of steps of a flush. Switching
 * threads uniformly almost never does that. Here the probability of a pause is inversely proportional to the steps that
 * the call has taken, so a short get is interrupted about as often as a long flush. The length of a pause is counted in
 * calls. A pause ends early if no other thread can run.
 *
 * <p><b>Threads.</b> Fray runs one thread at a time, so no synchronization is needed.
 */
final class PausingScheduler extends Scheduler {
    private static final int MAX_PAUSED_CALLS = 5;

    /** If all threads are paused, the probability that the latest pause ends, so that the earlier ones last. */
    private static final double NESTING = 0.9;

    /** Ends a pause while the other threads only spin. */
    private static final int MAX_PAUSED_STEPS = 5000;

    /** Several hundred times the length of a typical schedule. */
    private static final int MAX_STEPS = 1_000_000;

    private final SplittableRandom random;

    /** Scales the probability of a pause. Some races need few pauses, and others many. */
    private final double intensity;

    private final VirtualTime time;

    private final Map<Thread, Progress> threads = new HashMap<>();
    private @Nullable ThreadContext running;
    private int allSteps;
    private int steps;
    private int calls;

    /** The state of one thread. */
    private static final class Progress {
        /** The steps since the thread began its current call. */
        int steps;

        int resumeAtCall;
        int resumeAtStep;
    }

    PausingScheduler(SplittableRandom random) {
        super(new ControlledRandom(new ArrayList<>(), new ArrayList<>(), new Random(random.nextLong())));
        this.random = random;
        this.intensity = 0.2 * (1 << random.nextInt(4));
        // The store and the server choose their paths by measured latencies.
        this.time = new VirtualTime(random.nextBoolean() ? 47 : 19_997);
    }

    /** Records that the current thread begins a call. */
    void callStarted() {
        progress(Thread.currentThread()).steps = 0;
    }

    void callReturned() {
        calls++;
    }

    @Override
    public ThreadContext scheduleNextOperation(List<ThreadContext> runnable, Collection<ThreadContext> all) {
        if (++allSteps > MAX_STEPS) {
            throw new AssertionError(
                    "livelock or lost wake-up: not finished after " + MAX_STEPS + " steps" + stacks(all));
        }
        boolean alone = runnable.size() == 1 && runnable.get(0).equals(running);
        if (running != null) {
            time.advance(running, alone);
        }
        if (alone) {
            return runnable.get(0); // includes class loading, which must not influence the schedule
        }
        steps++;
        if (running != null && runnable.contains(running)) {
            Progress current = progress(running.getThread());
            if (random.nextDouble(Math.min(4 + ++current.steps, 300)) >= intensity) {
                return running;
            }
            current.resumeAtCall = calls + random.nextInt(MAX_PAUSED_CALLS + 1);
            current.resumeAtStep = steps + MAX_PAUSED_STEPS;
        }
        List<ThreadContext> awake = new ArrayList<>();
        for (ThreadContext thread : runnable) {
            Progress progress = progress(thread.getThread());
            if (calls >= progress.resumeAtCall || steps >= progress.resumeAtStep) {
                awake.add(thread);
            }
        }
        if (awake.isEmpty() && random.nextDouble() < NESTING) {
            running = Collections.max(
                    runnable, Comparator.comparingInt(thread -> progress(thread.getThread()).resumeAtStep));
        } else {
            List<ThreadContext> candidates = awake.isEmpty() ? runnable : awake;
            running = candidates.get(random.nextInt(candidates.size()));
        }
        progress(running.getThread()).resumeAtCall = 0;
        // Background threads have no context class loader, which Fray needs to recognize volatile fields.
        running.getThread().setContextClassLoader(PausingScheduler.class.getClassLoader());
        return running;
    }

    @Override
    public Scheduler nextIteration(Randomness randomness) {
        throw new UnsupportedOperationException("each schedule has its own scheduler");
    }

    private Progress progress(Thread thread) {
        return threads.computeIfAbsent(thread, _ -> new Progress());
    }

    private static String stacks(Collection<ThreadContext> all) {
        StringBuilder text = new StringBuilder();
        for (ThreadContext context : all) {
            text.append('\n').append(context.getThread().getName());
            for (StackTraceElement frame : context.getThread().getStackTrace()) {
                if (frame.getClassName().startsWith("kvstore.")) {
                    text.append("\n\tat ").append(frame);
                }
            }
        }
        return text.toString();
    }
}
