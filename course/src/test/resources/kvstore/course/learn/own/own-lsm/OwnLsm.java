package kvstore.own.lsm;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import kvstore.io.Disk;
import kvstore.own.Frames;
import kvstore.own.Journal;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.SimpleStore;

/** An LSM tree whose journal is also its manifest: a checkpoint has the number of runs. It flushes after a write. */
public final class OwnLsm implements SimpleStore {
    private final Disk disk;
    private final Path directory;
    private final long limit;
    private final Journal journal;
    private final TreeMap<byte[], KeyValue> recent = new TreeMap<>(Bytes::compare);
    private long recentBytes;

    /** Newest first. */
    private final List<Run> runs = new ArrayList<>();

    private OwnLsm(Disk disk, Path directory, long limit) {
        this.disk = disk;
        this.directory = directory;
        this.limit = limit;
        this.journal = new Journal(disk, directory);
    }

    public static SimpleStore create(Disk disk, Path directory, long memtableBytes) {
        return new OwnLsm(disk, directory, memtableBytes);
    }

    @Override
    public void recover() throws IOException {
        journal.recover((isCheckpoint, record) -> {
            if (isCheckpoint) {
                advanceTo(record.getInt());
            } else {
                apply(Frames.decode(record));
            }
        });
    }

    private void advanceTo(int count) {
        while (runs.size() < count) {
            runs.add(0, new Run(disk, directory, runs.size()));
        }
        recent.clear();
        recentBytes = 0;
    }

    private void apply(List<KeyValue> batch) {
        for (KeyValue entry : batch) {
            recent.put(entry.key(), entry);
            recentBytes += entry.size();
        }
    }

    @Override
    public void write(List<KeyValue> batch, boolean sync) throws IOException {
        journal.append(Frames.encode(batch), sync);
        apply(batch);
        if (recentBytes >= limit) {
            flush();
        }
    }

    @Override
    public void flush() throws IOException {
        if (!recent.isEmpty()) {
            new Run(disk, directory, runs.size()).write(recent.values());
            journal.checkpoint(ByteBuffer.allocate(4).putInt(runs.size() + 1).array());
            advanceTo(runs.size() + 1);
        }
    }

    @Override
    public byte[] get(byte[] key) throws IOException {
        KeyValue found = recent.get(key);
        for (int i = 0; found == null && i < runs.size(); i++) {
            KeyValue first = runs.get(i).scan(key).next();
            found = first != null && Arrays.equals(first.key(), key) ? first : null;
        }
        return found == null ? null : found.value();
    }

    @Override
    public EntryIterator scan(byte[] from) throws IOException {
        EntryIterator all = EntryIterator.of(recent.tailMap(from).values());
        for (Run run : runs) {
            all = merge(all, run.scan(from));
        }
        EntryIterator merged = all;
        return () -> {
            KeyValue entry = merged.next();
            while (entry != null && entry.isTombstone()) {
                entry = merged.next();
            }
            return entry;
        };
    }

    private static EntryIterator merge(EntryIterator newer, EntryIterator older) throws IOException {
        KeyValue[] heads = {newer.next(), older.next()};
        return () -> {
            int order = heads[0] == null ? 1 : heads[1] == null ? -1 : Bytes.compare(heads[0].key(), heads[1].key());
            KeyValue entry = heads[order <= 0 ? 0 : 1];
            heads[0] = order <= 0 ? newer.next() : heads[0];
            heads[1] = order >= 0 ? older.next() : heads[1];
            return entry;
        };
    }

    @Override
    public void close() throws IOException {
        journal.close();
    }
}
