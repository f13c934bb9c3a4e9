package kvstore.linearizable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A concurrent history: the initial state and the calls of all threads.
 *
 * @param initial the initial entries; all other keys are absent
 * @param events the calls, in invocation order
 */
public record History(Map<String, String> initial, List<Event> events) {
    public History {
        initial = Map.copyOf(initial);
        events = events.stream().sorted(Comparator.comparingLong(Event::called)).toList();
    }

    /** Combines the events of several recorders. */
    public static History of(Map<String, String> initial, List<Recorder> recorders) {
        List<Event> events = new ArrayList<>();
        recorders.forEach(recorder -> events.addAll(recorder.events()));
        return new History(initial, events);
    }

    SortedSet<String> keys() {
        SortedSet<String> keys = new TreeSet<>(initial.keySet());
        events.forEach(event -> keys.addAll(event.entries().keySet()));
        return keys;
    }

    /** Returns the projection of this history onto one key. */
    History of(String key) {
        Map<String, String> entry = new TreeMap<>(initial);
        entry.keySet().retainAll(List.of(key));
        List<Event> about = events.stream()
                .filter(event -> event.entries().containsKey(key))
                .map(event -> event.of(key))
                .toList();
        return new History(entry, about);
    }

    /** Returns the number of pairs of concurrent calls. */
    public long overlaps() {
        long overlaps = 0;
        for (int i = 0; i < events.size(); i++) {
            for (int j = i + 1;
                    j < events.size() && events.get(j).called() < events.get(i).returned();
                    j++) {
                overlaps++;
            }
        }
        return overlaps;
    }

    /** Returns one line per call: its start and end, in µs since the first call, its thread and its operation. */
    public String describe() {
        return describe(events.isEmpty() ? 0 : events.get(0).called());
    }

    /** Like {@link #describe()}, with times relative to {@code start}. */
    public String describe(long start) {
        return describe(nanos -> String.format(Locale.ROOT, "%.1f", (nanos - start) / 1000.0));
    }

    /** Like {@link #describe()}, with times in the given format. */
    String describe(LongFunction<String> time) {
        StringBuilder lines =
                new StringBuilder("at first " + new TreeMap<String, @Nullable String>(shortened()) + "\n");
        for (Event event : events) {
            lines.append(String.format(
                    Locale.ROOT,
                    "%10s – %-10s thread %d  %s%n",
                    time.apply(event.called()),
                    event.isOptional() ? "unknown" : time.apply(event.returned()),
                    event.thread(),
                    event.describe()));
        }
        return lines.toString();
    }

    private Map<String, String> shortened() {
        Map<String, String> shortened = new TreeMap<>();
        initial.forEach((key, value) -> shortened.put(key, value.split(":", 2)[0]));
        return shortened;
    }
}
