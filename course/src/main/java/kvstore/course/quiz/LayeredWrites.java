package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.watch.StorePicture;
import kvstore.watch.StorePicture.TablePart;
import org.jspecify.annotations.Nullable;

/**
 * A random sequence of writes to a new store, divided into parts. Each part but the last is flushed to a
 * table; the last stays in the memtable.
 */
record LayeredWrites(List<String> keys, List<List<Operation>> parts) {
    private static final int MAX_DRAWS = 1000;

    /** @param value the value, or {@code null} for a deletion */
    record Operation(String key, @Nullable String value) {
        @Override
        public String toString() {
            return value == null ? "delete " + key : "put " + key + "=" + value;
        }
    }

    LayeredWrites {
        keys = List.copyOf(keys);
        parts = List.copyOf(parts);
    }

    /** Generates random sequences until one satisfies {@code fit}. */
    static LayeredWrites draw(SplittableRandom random, int tables, Predicate<LayeredWrites> fit) {
        for (int i = 0; i < MAX_DRAWS; i++) {
            LayeredWrites drawn = draw(random, tables);
            if (fit.test(drawn)) {
                return drawn;
            }
        }
        throw new IllegalStateException("nothing that fits was drawn: draws=" + MAX_DRAWS);
    }

    private static LayeredWrites draw(SplittableRandom random, int tables) {
        List<String> keys = RandomChoices.keys(random, 4);
        List<List<Operation>> parts = new ArrayList<>();
        SortedMap<String, String> live = new TreeMap<>();
        for (int part = 0; part <= tables; part++) {
            List<Operation> operations = new ArrayList<>();
            int count = 2 + random.nextInt(3);
            for (int i = 0; i < count; i++) {
                String key = RandomChoices.one(keys, random);
                boolean delete = live.containsKey(key) && random.nextInt(3) == 0;
                Operation operation = new Operation(
                        key, delete ? null : RandomChoices.values(random, 1).get(0));
                apply(operation, live);
                operations.add(operation);
            }
            parts.add(operations);
        }
        return new LayeredWrites(keys, parts);
    }

    List<Operation> all() {
        return parts.stream().flatMap(List::stream).toList();
    }

    /** All operations on a key, oldest first. */
    List<Operation> on(String key) {
        return all().stream().filter(operation -> operation.key().equals(key)).toList();
    }

    /** Returns the result of applying the operations to an empty map. */
    static SortedMap<String, String> applied(List<Operation> operations) {
        SortedMap<String, String> map = new TreeMap<>();
        operations.forEach(operation -> apply(operation, map));
        return map;
    }

    private static void apply(Operation operation, SortedMap<String, String> map) {
        if (operation.value() == null) {
            map.remove(operation.key());
        } else {
            map.put(operation.key(), operation.value());
        }
    }

    static String shown(SortedMap<String, String> map) {
        return EngineFixture.shown(map.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .toList());
    }

    /** Opens a new store and applies all parts to it. */
    KeyValueStore store(StorageEngine engine) throws IOException {
        KeyValueStore store = EngineFixture.of(engine, Durability.OS).open();
        try {
            for (int part = 0; part < parts.size(); part++) {
                if (part > 0) {
                    store.flush();
                }
                write(parts.get(part), store);
            }
            return store;
        } catch (IOException | RuntimeException | Error e) {
            store.close();
            throw e;
        }
    }

    static void write(List<Operation> operations, KeyValueStore store) throws IOException {
        for (Operation operation : operations) {
            if (operation.value() == null) {
                store.delete(EngineFixture.bytes(operation.key()));
            } else {
                store.put(
                        EngineFixture.bytes(operation.key()),
                        EngineFixture.bytes(Objects.requireNonNull(operation.value())));
            }
        }
    }

    /** Describes the store's memtable and tables, each with the operations that produced it. */
    List<String> state(StorageEngine engine) throws IOException {
        try (KeyValueStore store = store(engine)) {
            StorePicture picture = store.picture();
            List<String> lines = new ArrayList<>();
            int part = parts.size() - 1;
            lines.add("  the memtable, written from:");
            lines.add("    " + words(parts.get(part)));
            for (TablePart table : picture.tables()) {
                part--;
                lines.add("  " + table.name() + ", " + (table.entries() == 1 ? "1 entry" : table.entries() + " entries")
                        + ", " + table.firstKey() + " to " + table.lastKey() + ", written from:");
                lines.add("    " + words(parts.get(part)));
            }
            return lines;
        }
    }

    private static String words(List<Operation> operations) {
        return String.join(", ", operations.stream().map(Operation::toString).toList());
    }
}
