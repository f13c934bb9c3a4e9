package kvstore.simple.lsm;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.SimpleStore;
import kvstore.simple.log.WriteAheadLog;
import kvstore.watch.StorePicture;
import kvstore.watch.StorePicture.LogPart;
import kvstore.watch.StorePicture.MemtablePart;
import org.jspecify.annotations.Nullable;

/**
 * A log-structured merge tree. A write goes to the {@link WriteAheadLog} and the {@link MemTable}, and a full memtable
 * becomes an {@link SSTable}. A read searches the memtable and then the tables, from newest to oldest.
 *
 * <p>Invariant: replaying the log rebuilds the memtable, and all older writes are in durable tables.
 */
public final class SimpleLsm implements SimpleStore {
    private final WriteAheadLog log;
    private final Tables tables;
    private final long memtableLimit;
    private MemTable memtable = new MemTable();

    public SimpleLsm(WriteAheadLog log, Tables tables, long memtableLimit) {
        this.log = log;
        this.tables = tables;
        this.memtableLimit = memtableLimit;
    }

    /** Logs and applies a batch. Flushes a full memtable first, so that a failed flush leaves the batch unwritten. */
    @Override
    public void write(List<KeyValue> batch, boolean sync) throws IOException {
        // exercise week2/simple-flush
        if (memtable.bytes() >= memtableLimit) {
            flush();
        }
        log.append(batch);
        if (sync) {
            log.sync();
        }
        batch.forEach(memtable::put);
        // exercise ends
    }

    /** Moves the memtable into a new table, and empties the log. Does nothing if the memtable is empty. */
    @Override
    public void flush() throws IOException {
        // exercise week2/simple-flush
        if (memtable.bytes() == 0) {
            return;
        }
        // A crash may leave both the new table and this log. Replaying the whole log is harmless, but replaying only
        // its beginning would hide the table's values with older ones.
        log.sync();
        tables.add(memtable.scan(Bytes.EMPTY));
        memtable = new MemTable();
        log.rewrite(EntryIterator.of(List.of()));
        // exercise ends
    }

    /** Rebuilds the memtable from the log, opens the tables, and starts a new log with the memtable's entries. */
    @Override
    public void recover() throws IOException {
        // exercise week2/simple-flush
        log.replay(memtable::put);
        tables.recover();
        log.rewrite(memtable.scan(Bytes.EMPTY));
        // exercise ends
    }

    /** Returns the value of the key's newest entry, or {@code null} if that is a tombstone or there is none. */
    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        // exercise week2/simple-reads
        KeyValue entry = memtable.get(key);
        if (entry == null) {
            entry = tables.get(key);
        }
        return entry == null ? null : entry.value();
        // exercise ends
    }

    /** Merges the memtable and the tables from a key on, without tombstones. */
    @Override
    public EntryIterator scan(byte[] from) throws IOException {
        // exercise week2/simple-reads
        List<EntryIterator> sources = new ArrayList<>();
        sources.add(memtable.scan(from));
        sources.addAll(tables.scans(from));
        return new MergeIterator(sources).withoutTombstones();
        // exercise ends
    }

    @Override
    public Optional<Change> fullCompaction() {
        return tables.fullCompaction();
    }

    @Override
    public StorePicture describe() {
        LogPart part = log.describe();
        MemtablePart memory = new MemtablePart(part.number(), part.lastOperation(), memtable.bytes(), memtableLimit);
        return new StorePicture(part, List.of(memory), tables.describe());
    }

    @Override
    public void close() throws IOException {
        try (tables) {
            log.close();
        }
    }
}
