package kvstore.course.gym.service;

import com.google.gson.JsonElement;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kvstore.course.gym.SeededRandom;
import org.jspecify.annotations.Nullable;

/**
 * Sequentially consistent storage. A node may read a stale version of the whole store, but never one older than it has
 * already read or written. Writes apply to the newest version.
 */
final class SequentialStorage implements ServiceStorage {
    private final SeededRandom random;
    private final Map<String, NavigableMap<Integer, JsonElement>> values = new HashMap<>();
    private final Map<String, Integer> seen = new HashMap<>();
    private int newest;

    SequentialStorage(SeededRandom random) {
        this.random = random;
    }

    @Override
    public Copy choose(String node, boolean changes) {
        int oldest = seen.getOrDefault(node, 0);
        int version = changes ? newest : oldest + random.next("version for " + node, newest - oldest + 1);
        seen.put(node, version);
        return new Version(node, version);
    }

    private final class Version implements Copy {
        private final String node;
        private final int version;

        Version(String node, int version) {
            this.node = node;
            this.version = version;
        }

        @Override
        public @Nullable JsonElement get(String key) {
            Map.Entry<Integer, JsonElement> value =
                    values.getOrDefault(key, new TreeMap<>()).floorEntry(version);
            return value == null ? null : value.getValue();
        }

        @Override
        public void put(String key, JsonElement value) {
            newest++;
            values.computeIfAbsent(key, unknown -> new TreeMap<>()).put(newest, value);
            seen.put(node, newest);
        }
    }
}
