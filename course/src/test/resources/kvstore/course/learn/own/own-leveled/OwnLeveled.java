package kvstore.own.leveled;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import kvstore.io.Disk;
import kvstore.own.Frames;
import kvstore.own.Journal;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.SimpleStore;

/** A tiered tree without levels. A flush merges the memtable with the newest runs, and a checkpoint lists all runs. */
public final class OwnLeveled implements SimpleStore {
    /** Each process begins a segment of the journal. */
    private static final int MAX_SEGMENTS = 8;

    private final Disk disk;
    private final Path directory;
    private final long limit;
    private final Journal journal;
    private final TreeMap<byte[], KeyValue> recent = new TreeMap<>(Bytes::compare);
    private long recentBytes;

    /** Newest first. */
    private List<FilteredRun> runs = List.of();

    private OwnLeveled(Disk disk, Path directory, long limit) {
        this.disk = disk;
        this.directory = directory;
        this.limit = limit;
        this.journal = new Journal(disk, directory);
    }

    public static SimpleStore create(Disk disk, Path directory, long memtableBytes) {
        return new OwnLeveled(disk, directory, memtableBytes);
    }

    @Override
    public void recover() throws IOException {
        journal.recover((isCheckpoint, record) -> {
            if (isCheckpoint) {
                List<FilteredRun> listed = new ArrayList<>();
                while (record.hasRemaining()) {
                    listed.add(new FilteredRun(disk, directory, record.getInt()));
                }
                advanceTo(listed);
            } else {
                apply(Frames.decode(record));
            }
        });
        deleteUnlisted();
        disk.forceDirectory(directory); // the next flush may reuse a deleted name
        if (journal.finishedSegments() > MAX_SEGMENTS) {
            flushAndMerge();
        }
    }

    private void advanceTo(List<FilteredRun> listed) {
        runs = listed;
        recent.clear();
        recentBytes = 0;
    }

    private void deleteUnlisted() throws IOException {
        for (String name : disk.list(directory)) {
            if (!name.endsWith(".seg") && runs.stream().noneMatch(run -> name.startsWith(run.number + "."))) {
                disk.delete(directory.resolve(name));
            }
        }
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
            flushAndMerge();
        }
    }

    @Override
    public Optional<Change> fullCompaction() {
        return Optional.of(() -> replaceNewest(runs.size()));
    }

    private void flushAndMerge() throws IOException {
        int merged = 0;
        long bytes = recentBytes;
        while (merged < runs.size() && 3 * bytes >= 2 * runs.get(merged).bytes()) {
            bytes += runs.get(merged++).bytes();
        }
        replaceNewest(merged);
    }

    /** Replaces the memtable and the newest runs with one run. */
    private void replaceNewest(int merged) throws IOException {
        EntryIterator entries = scan(Bytes.EMPTY, runs.subList(0, merged));
        FilteredRun output = new FilteredRun(disk, directory, runs.isEmpty() ? 0 : runs.getFirst().number + 1);
        output.write(merged == runs.size() ? live(entries) : entries);
        List<FilteredRun> next = new ArrayList<>(runs.subList(merged, runs.size()));
        next.addFirst(output);
        ByteBuffer numbers = ByteBuffer.allocate(4 * next.size());
        next.forEach(run -> numbers.putInt(run.number));
        journal.checkpoint(numbers.array());
        advanceTo(next);
        deleteUnlisted();
    }

    @Override
    public byte[] get(byte[] key) throws IOException {
        KeyValue found = recent.get(key);
        for (int i = 0; found == null && i < runs.size(); i++) {
            found = runs.get(i).get(key);
        }
        return found == null ? null : found.value();
    }

    @Override
    public EntryIterator scan(byte[] from) throws IOException {
        return live(scan(from, runs));
    }

    private EntryIterator scan(byte[] from, List<FilteredRun> sources) throws IOException {
        EntryIterator all = EntryIterator.of(recent.tailMap(from).values());
        for (FilteredRun run : sources) {
            all = merge(all, run.scan(from));
        }
        return all;
    }

    private static EntryIterator live(EntryIterator entries) {
        return () -> {
            KeyValue entry = entries.next();
            while (entry != null && entry.isTombstone()) {
                entry = entries.next();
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
