package kvstore.schedules;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The sequential specification of a store with TTLs. Immutable.
 *
 * @param entries the last value of each key that is not deleted, even if it has expired
 * @param now the clock, in ticks
 */
record Model(Map<String, Value> entries, int now) {
    static final Model EMPTY = new Model(Map.of(), 0);

    /** Returns the keys that have not expired at a time. */
    Map<String, Value> liveAt(int time) {
        Map<String, Value> live = new TreeMap<>(entries);
        live.values().removeIf(value -> value.deadline() < time);
        return live;
    }

    Model with(Consumer<Map<String, Value>> change) {
        Map<String, Value> changed = new TreeMap<>(entries);
        change.accept(changed);
        return new Model(changed, now);
    }

    Model tick() {
        return new Model(entries, now + 1);
    }
}
