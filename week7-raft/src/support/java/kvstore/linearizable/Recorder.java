package kvstore.linearizable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Records the calls of one thread. The clock must be monotonic and shared by all threads. */
public final class Recorder {
    private final int thread;
    private final LongSupplier clock;
    private final List<Event> events = new ArrayList<>();

    public Recorder(int thread) {
        this(thread, System::nanoTime);
    }

    Recorder(int thread, LongSupplier clock) {
        this.thread = thread;
        this.clock = clock;
    }

    /** A write operation. */
    @FunctionalInterface
    public interface Writing<E extends Exception> {
        void run() throws E;
    }

    /** A read operation. */
    @FunctionalInterface
    public interface Reading<E extends Exception> {
        Map<String, @Nullable String> run() throws E;
    }

    /**
     * Runs and records an atomic write. If the write throws, it is recorded with an unknown outcome and the exception
     * propagates.
     */
    public <E extends Exception> void write(String call, Map<String, @Nullable String> entries, Writing<E> writing)
            throws E {
        long called = clock.getAsLong();
        long returned = Event.NEVER;
        try {
            writing.run();
            returned = clock.getAsLong();
        } finally {
            events.add(new Event(thread, call, Event.Kind.WRITE, entries, called, returned));
        }
    }

    /** Runs and records an atomic read. If the read throws, nothing is recorded and the exception propagates. */
    public <E extends Exception> void read(String call, Reading<E> reading) throws E {
        long called = clock.getAsLong();
        Map<String, @Nullable String> seen = reading.run();
        long returned = clock.getAsLong();
        events.add(new Event(thread, call, Event.Kind.READ, seen, called, returned));
    }

    /** Records a read that took effect between two times but was observed later, as with a snapshot. */
    public void saw(String call, Map<String, @Nullable String> seen, long called, long returned) {
        events.add(new Event(thread, call, Event.Kind.READ, seen, called, returned));
    }

    /** Returns the current time on the recorder's clock. */
    public long now() {
        return clock.getAsLong();
    }

    /** Returns the events recorded so far. */
    public List<Event> events() {
        return Collections.unmodifiableList(events);
    }

    /** Returns the entries observed by a read: those found, plus {@code null} for each requested key that was not. */
    public static Map<String, @Nullable String> seen(Iterable<String> keys, Map<String, String> found) {
        Map<String, @Nullable String> seen = new TreeMap<>();
        keys.forEach(key -> seen.put(key, found.get(key)));
        seen.putAll(found);
        return seen;
    }
}
