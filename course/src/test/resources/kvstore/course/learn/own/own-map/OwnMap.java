package kvstore.own.map;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kvstore.io.Disk;
import kvstore.own.Frames;
import kvstore.own.Journal;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.SimpleStore;

/** A hash map that sorts for each scan. A flush is a checkpoint of the whole map. */
public final class OwnMap implements SimpleStore {
    private final Map<ByteBuffer, KeyValue> entries = new HashMap<>();
    private final Journal journal;

    private OwnMap(Journal journal) {
        this.journal = journal;
    }

    public static SimpleStore create(Disk disk, Path directory) {
        return new OwnMap(new Journal(disk, directory));
    }

    @Override
    public void recover() throws IOException {
        journal.recover((isCheckpoint, record) -> {
            if (isCheckpoint) {
                entries.clear();
            }
            apply(Frames.decode(record));
        });
    }

    @Override
    public void write(List<KeyValue> batch, boolean sync) throws IOException {
        journal.append(Frames.encode(batch), sync);
        apply(batch);
    }

    private void apply(List<KeyValue> batch) {
        for (KeyValue entry : batch) {
            entries.compute(ByteBuffer.wrap(entry.key()), (key, old) -> entry.isTombstone() ? null : entry);
        }
    }

    @Override
    public byte[] get(byte[] key) {
        return entries.getOrDefault(ByteBuffer.wrap(key), new KeyValue(key, null)).value();
    }

    @Override
    public EntryIterator scan(byte[] from) {
        return EntryIterator.of(entries.values().stream()
                .filter(entry -> Bytes.compare(entry.key(), from) >= 0)
                .sorted(Comparator.comparing(KeyValue::key, Bytes::compare))
                .toList());
    }

    @Override
    public void flush() throws IOException {
        journal.checkpoint(Frames.encode(entries.values()));
    }

    @Override
    public void close() throws IOException {
        journal.close();
    }
}
