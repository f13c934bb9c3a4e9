package kvstore.cluster.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The events of one schedule, its coverage and its first violation. Thread-safe. */
final class Trace {

    private static final int PRINTED_EVENTS = 40;

    /** A retry repeats an event within this distance, and is omitted. */
    private static final int RETRY_DISTANCE = 12;

    private final long startedNanos = System.nanoTime();
    private final Supplier<String> state;
    private final List<String> events = new ArrayList<>();
    private final Map<Coverage, Long> counts = new ConcurrentHashMap<>();
    private final CountDownLatch violated = new CountDownLatch(1);
    private String violation = "";
    private String stateAtViolation = "";

    /** @param state describes the members */
    Trace(Supplier<String> state) {
        this.state = state;
    }

    synchronized void add(String event) {
        if (!hasViolation() && last(RETRY_DISTANCE).stream().noneMatch(earlier -> earlier.endsWith(event))) {
            events.add(String.format(Locale.ROOT, "%7d ms  %s", (System.nanoTime() - startedNanos) / 1_000_000, event));
        }
    }

    void count(Coverage reached) {
        counts.merge(reached, 1L, Long::sum);
    }

    Map<Coverage, Long> counts() {
        return counts;
    }

    void violate(String description) {
        String members = state.get();
        synchronized (this) {
            if (!hasViolation()) {
                violation = description;
                stateAtViolation = members;
                violated.countDown();
            }
        }
    }

    boolean hasViolation() {
        return violated.getCount() == 0;
    }

    /** Lets the members run for a time, and returns false as soon as there is a violation. */
    boolean runFor(long millis) throws InterruptedException {
        return !violated.await(millis, TimeUnit.MILLISECONDS);
    }

    synchronized String violation() {
        return violation;
    }

    /** Returns the violation, the last events before it, and the state of the members. */
    synchronized String summary() {
        return report(last(PRINTED_EVENTS));
    }

    synchronized String full() {
        return report(events);
    }

    private String report(List<String> shown) {
        return violation + "\n" + String.join("\n", shown) + "\n" + stateAtViolation + "\n";
    }

    private List<String> last(int count) {
        return events.subList(Math.max(0, events.size() - count), events.size());
    }
}
