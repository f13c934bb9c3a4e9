package kvstore.simple.map;

import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.SimpleStore;
import kvstore.simple.log.WriteAheadLog;
import kvstore.watch.StorePicture;
import kvstore.watch.StorePicture.LogPart;
import kvstore.watch.StorePicture.MemtablePart;
import org.jspecify.annotations.Nullable;

/** A sorted map in memory that logs each change before applying it. */
final class SimpleMap implements SimpleStore {
    /** The latest put of each key. It has no tombstones. */
    private final NavigableMap<byte[], KeyValue> map = new TreeMap<>(Bytes::compare);

    private final WriteAheadLog log;

    SimpleMap(WriteAheadLog log) {
        this.log = log;
    }

    /** Rebuilds the map from the log, and starts a new log. */
    @Override
    public void recover() throws IOException {
        // exercise week1/simple-store
        log.replay(this::apply);
        flush();
        // exercise ends
    }

    /** Logs the batch, fsyncs if {@code sync} is set, and only then changes the map. */
    @Override
    public void write(List<KeyValue> batch, boolean sync) throws IOException {
        // exercise week1/simple-store
        log.append(batch);
        if (sync) {
            log.sync();
        }
        batch.forEach(this::apply);
        // exercise ends
    }

    /** Applies a put or a delete to the map. */
    private void apply(KeyValue entry) {
        // exercise week1/simple-store
        if (entry.isTombstone()) {
            map.remove(entry.key());
        } else {
            map.put(entry.key(), entry);
        }
        // exercise ends
    }

    /** Returns the value, or {@code null} if the key is absent. */
    @Override
    public byte @Nullable [] get(byte[] key) {
        // exercise week1/simple-store
        KeyValue entry = map.get(key);
        return entry == null ? null : entry.value();
        // exercise ends
    }

    /** Iterates over the entries whose key is at least {@code from}. */
    @Override
    public EntryIterator scan(byte[] from) {
        // exercise week1/simple-store
        return EntryIterator.of(map.tailMap(from, true).values());
        // exercise ends
    }

    /** Rewrites the log from the map, which drops overwritten and deleted values. */
    @Override
    public void flush() throws IOException {
        // exercise week1/simple-store
        log.rewrite(scan(Bytes.EMPTY));
        // exercise ends
    }

    @Override
    public StorePicture describe() {
        LogPart part = log.describe();
        long bytes = map.values().stream().mapToLong(KeyValue::size).sum();
        return new StorePicture(part, List.of(new MemtablePart(part.number(), map.size(), bytes, 0)), List.of());
    }

    @Override
    public void close() throws IOException {
        log.close();
    }
}
