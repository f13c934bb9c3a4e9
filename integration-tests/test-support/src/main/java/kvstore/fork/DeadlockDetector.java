package kvstore.fork;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Detects that a test waits without a timeout while no thread makes progress.
 *
 * <p>A slow machine causes no false alarm. A thread that waits for a processor, a disk, a socket or a child process is
 * runnable, which counts as progress. Samples are counted instead of time, so a pause of the whole JVM has no effect.
 */
final class DeadlockDetector {
    private final Thread test;
    private final Set<Long> ignored;

    /** How often each thread had waited or blocked at the previous sample, by thread ID. */
    private Map<Long, Long> previous = Map.of();

    private int idleSamples;

    /** Observes {@code test} and all threads that start later. The JVM's own threads always appear runnable. */
    DeadlockDetector(Thread test) {
        this.test = test;
        this.ignored = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !thread.equals(test))
                .map(Thread::threadId)
                .collect(Collectors.toSet());
    }

    /** Samples the threads, and returns the number of consecutive samples without progress. */
    int sample() {
        Thread.State state = test.getState();
        Map<Long, Long> current =
                state == Thread.State.WAITING || state == Thread.State.BLOCKED ? waitCounts() : Map.of();
        idleSamples = !current.isEmpty() && current.equals(previous) ? idleSamples + 1 : 0;
        previous = current;
        return idleSamples;
    }

    /** Returns an empty map if a thread is runnable or has just ended. */
    private Map<Long, Long> waitCounts() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        Map<Long, Long> counts = new HashMap<>();
        for (long id : threads.getAllThreadIds()) {
            if (!ignored.contains(id) && id != Thread.currentThread().threadId()) {
                ThreadInfo thread = threads.getThreadInfo(id);
                if (thread == null || thread.getThreadState() == Thread.State.RUNNABLE) {
                    return Map.of();
                }
                counts.put(id, thread.getWaitedCount() + thread.getBlockedCount());
            }
        }
        return Map.copyOf(counts);
    }
}
