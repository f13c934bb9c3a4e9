package kvstore.schedules;

import static kvstore.lab.Entries.bytes;
import static kvstore.lab.Entries.text;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import kvstore.CheckpointMode;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.LocalStore;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import kvstore.schedules.CallHistory.Effect;

/** Makes the calls of one thread with random arguments, and describes each result in terms of the {@link Model}. */
final class Client {
    private final Subject subject;
    private final KeyValueStore store;
    private final List<String> keys;
    private final SplittableRandom random;

    Client(Subject subject, KeyValueStore store, List<String> keys, SplittableRandom random) {
        this.subject = subject;
        this.store = store;
        this.keys = keys;
        this.random = random;
    }

    <T> T pick(List<T> choices) {
        return Subject.pick(choices, random);
    }

    /** @param id identifies the values that the call writes */
    Effect call(Operation operation, int id) throws IOException {
        String key = pick(keys);
        Value value = new Value(id, Value.NEVER);
        return switch (operation) {
            case GET -> observed(List.of(key), get(store, List.of(key)));
            case SCAN, SCAN_REVERSE -> observed(keys, scan(store, operation == Operation.SCAN_REVERSE));
            case SNAPSHOT -> snapshot();
            case PUT -> {
                store.put(bytes(key), encode(value));
                yield put(key, value);
            }
            case PUT_WITH_TTL -> {
                Value expiring = new Value(id, subject.clock().now() + random.nextInt(2));
                store.write(new WriteBatch().put(bytes(key), encode(expiring), TickClock.instant(expiring.deadline())));
                yield put(key, expiring);
            }
            case DELETE -> {
                store.delete(bytes(key));
                yield deleted(List.of(key));
            }
            case BATCH -> {
                String other = pick(keys);
                store.write(new WriteBatch().put(bytes(key), encode(value)).put(bytes(other), encode(value)));
                yield written(key + "=" + other + "=" + value, entries -> {
                    entries.put(key, value);
                    entries.put(other, value);
                });
            }
            case DELETE_RANGE -> {
                KeyRange range =
                        random.nextBoolean() ? KeyRange.of(bytes(key), null) : KeyRange.of(bytes("k"), bytes(key));
                store.write(new WriteBatch().deleteRange(range));
                yield deleted(keys.stream()
                        .filter(each -> range.contains(bytes(each)))
                        .toList());
            }
            case TRANSACT -> transact(key, value);
            case TICK -> {
                subject.clock().sleep(1);
                yield new Effect("", model -> true, Model::tick);
            }
            case FLUSH -> withoutEffect(this::flush);
            case COMPACT -> withoutEffect(subject.compacts() ? () -> store.compact(KeyRange.all()) : this::flush);
            case SYNC -> withoutEffect(store::sync);
            case CLOSE -> withoutEffect(store::close);
            case CHECKPOINT -> {
                Path copy = Path.of("/checkpoint-" + id);
                store.checkpoint(copy, pick(List.of(CheckpointMode.values())));
                yield subject.contentsOf(copy);
            }
        };
    }

    /** Puts a value that fills a memtable under every key, in one batch. */
    Effect putLargeValues(int id) throws IOException {
        Value value = new Value(id, Value.NEVER);
        WriteBatch batch = new WriteBatch();
        keys.forEach(key -> batch.put(bytes(key), value.encode(true)));
        store.write(batch);
        return written(keys + "=" + value, entries -> keys.forEach(key -> entries.put(key, value)));
    }

    private void flush() throws IOException {
        if (store instanceof LocalStore local && random.nextBoolean()) {
            local.flushAsync().join();
        } else {
            store.flush();
        }
    }

    private Effect snapshot() throws IOException {
        try (Snapshot snapshot = store.snapshot()) {
            List<Map<String, Value>> reads = List.of(scan(snapshot, false), get(snapshot, keys), scan(snapshot, true));
            return Effect.read(reads.toString(), model -> reads.stream().allMatch(model.liveAt(model.now())::equals));
        }
    }

    private Effect transact(String key, Value value) throws IOException {
        try (StoreTransaction transaction = store.beginTransaction(Duration.ofDays(1))) {
            boolean scans = random.nextBoolean();
            List<String> read = scans ? keys : List.of(pick(keys));
            Map<String, Value> found = scans ? scan(transaction, random.nextBoolean()) : get(transaction, read);
            Effect write;
            if (random.nextInt(4) == 0) {
                transaction.delete(bytes(key));
                write = deleted(List.of(key));
            } else {
                transaction.put(bytes(key), encode(value));
                write = put(key, value);
            }
            Effect reads = observed(read, found);
            int committing = subject.clock().now();
            try {
                transaction.commit();
            } catch (ConflictException e) {
                return new Effect(reads.text() + ", conflict", reads.possible(), reads.change(), committing);
            }
            return new Effect(reads.text() + ", " + write.text(), reads.possible(), write.change(), committing);
        }
    }

    private byte[] encode(Value value) {
        return value.encode(random.nextInt(4) == 0);
    }

    private Map<String, Value> get(Reader reader, List<String> wanted) throws IOException {
        Map<String, Value> found = new TreeMap<>();
        for (String key : wanted) {
            Optional<byte[]> value = random.nextInt(4) > 0
                    ? Optional.ofNullable(reader.get(bytes(key)))
                    : Optional.ofNullable(reader.find(bytes(key))).map(Entry::value);
            value.ifPresent(bytes -> found.put(key, Value.decode(bytes)));
        }
        return found;
    }

    static Map<String, Value> scan(Reader reader, boolean reverse) throws IOException {
        TreeMap<String, Value> found = new TreeMap<>();
        try (Cursor cursor = reverse ? reader.scanReverse(KeyRange.all()) : reader.scan(KeyRange.all())) {
            while (cursor.next()) {
                String key = text(cursor.key());
                if ((reverse ? found.floorKey(key) : found.ceilingKey(key)) != null) {
                    throw new AssertionError("P13.3: a scan returned " + key + " after " + found.keySet());
                }
                found.put(key, Value.decode(cursor.value()));
            }
        }
        return found;
    }

    private static Effect observed(List<String> read, Map<String, Value> found) {
        return Effect.read(read + " -> " + found, model -> {
            Map<String, Value> expected = model.liveAt(model.now());
            expected.keySet().retainAll(read);
            return expected.equals(found);
        });
    }

    private static Effect put(String key, Value value) {
        return written(key + "=" + value, entries -> entries.put(key, value));
    }

    private static Effect deleted(List<String> removed) {
        return written("deletes " + removed, entries -> removed.forEach(entries::remove));
    }

    private static Effect written(String text, Consumer<Map<String, Value>> change) {
        return new Effect(text, model -> true, model -> model.with(change));
    }

    private static Effect withoutEffect(Trial.Task task) throws IOException {
        task.run();
        return Effect.NONE;
    }
}
