package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import kvstore.Durability;
import kvstore.KeyValueStore;

/**
 * A new store of week 1 whose process was killed after a few puts.
 *
 * @param keys the keys in write order
 * @param killed the store as the next process finds it
 */
record MapWrites(Durability durability, List<String> keys, List<String> values, EngineFixture killed) {
    static MapWrites draw(SplittableRandom random, Durability durability, int count) throws IOException {
        List<String> keys = RandomChoices.keys(random, count);
        List<String> values = RandomChoices.values(random, count);
        EngineFixture trial = EngineFixture.of(EngineFixture.WEEK1, durability);
        try (KeyValueStore store = trial.open()) {
            for (int i = 0; i < count; i++) {
                store.put(EngineFixture.bytes(keys.get(i)), EngineFixture.bytes(values.get(i)));
            }
            return new MapWrites(durability, keys, values, trial.on(trial.disk().killed()));
        }
    }

    /** Returns the answer text for a store that contains the first {@code count} puts. */
    String first(int count) {
        return holding(keys.subList(0, count), values.subList(0, count));
    }

    /** Returns the answer text for a store that contains these key-value pairs. */
    static String holding(List<String> keys, List<String> values) {
        List<String> entries = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            entries.add(keys.get(i) + "=" + values.get(i));
        }
        return "it holds " + EngineFixture.shown(entries);
    }

    /** Returns the introduction to the question. */
    String description() {
        return "Engine: week1. Durability: " + durability.name().toLowerCase(Locale.ROOT)
                + ". These puts were acknowledged, in this order.";
    }
}
