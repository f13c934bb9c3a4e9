package kvstore.course.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.StoreOptions;
import kvstore.bench.store.Subject;
import kvstore.course.compare.engines.Target;
import org.jspecify.annotations.Nullable;

/** A remote store. Every directory maps to the same {@link ScratchKeys}, which are cleared when another one is opened. */
final class ServedTarget implements Target, Subject {
    private final ScratchKeys keys;
    private @Nullable Path last;

    ServedTarget(ScratchKeys keys) {
        this.keys = keys;
    }

    @Override
    public String label() {
        return keys.address();
    }

    @Override
    public Subject open(Path directory, StoreOptions options) throws IOException {
        if (!directory.equals(last)) {
            keys.clear();
            last = directory;
        }
        return this;
    }

    @Override
    public void put(byte[] key, byte[] value) throws IOException {
        keys.put(key, value);
    }

    @Override
    public void delete(byte[] key) throws IOException {
        keys.delete(key);
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return keys.get(key);
    }

    @Override
    public long scan(byte @Nullable [] from, long limit, EntryConsumer consumer) throws IOException {
        long entries = 0;
        try (Cursor cursor = keys.scan(from == null ? KeyRange.all() : KeyRange.of(from, null))) {
            for (; entries < limit && cursor.next(); entries++) {
                consumer.accept(cursor.key(), cursor.value());
            }
        }
        return entries;
    }

    @Override
    public Map<String, Long> stats() {
        return Subject.of(keys.client()).stats();
    }

    /** Keeps the connection, which outlives each run. */
    @Override
    public void close() {}
}
