package kvstore.simple.versions;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kvstore.KeyRange;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.ManagedStore;
import org.jspecify.annotations.Nullable;

/**
 * Multi-version concurrency control on a simple engine. Each write is a numbered {@link Revision}, which is stored twice:
 * by key in {@link Versions}, and by number in the {@link ChangeLog}.
 *
 * <ol>
 *   <li>A revision's versions, its entries in the log and its number are written in one batch.
 *   <li>Exactly the revisions from {@code oldest} to {@code current} are available, and their contents never change.
 * </ol>
 *
 * <p>Threads: one lock guards the engine. Keys and values are shared with the caller, and must not be modified.
 */
public class VersionedStore implements Closeable {
    /** Leaves space for an encoding that triples a key, within the 64 KiB of the table format. */
    public static final int MAX_KEY_BYTES = 16 << 10;

    /** Bounds the memory for a page of revisions. */
    public static final int MAX_REVISION_BYTES = 1 << 20;

    // The prefixes of the namespaces.
    static final char CURRENT = 'c';
    static final char LOG = 'l';
    static final char OLDEST = 'o';
    static final char VERSIONS = 'v';

    private final ManagedStore engine;
    private final StoredNumber current;
    private final StoredNumber oldest;
    private final Versions versions;
    private final ChangeLog log;
    private final Compactor compactor;

    /** @param engine must fsync each write, or a power cut could undo a revision that a client has seen */
    public VersionedStore(ManagedStore engine) {
        this.engine = engine;
        Namespace byKey = new Namespace(engine, VERSIONS);
        current = new StoredNumber(new Namespace(engine, CURRENT));
        oldest = new StoredNumber(new Namespace(engine, OLDEST));
        versions = new Versions(byKey);
        log = new ChangeLog(new Namespace(engine, LOG));
        compactor = new Compactor(engine, byKey, log, oldest);
    }

    /** Returns the number of the last write, or 0 for a new store. */
    public synchronized long revision() throws IOException {
        return current.get();
    }

    /**
     * Applies puts and deletions atomically and durably, and returns their revision. The last change of a key wins. An
     * empty list changes nothing, and returns the current revision.
     */
    public synchronized long write(List<KeyValue> changes) throws IOException {
        checkSize(changes);
        long revision = commit(changes);
        notifyAll();
        return revision;
    }

    private static void checkSize(List<KeyValue> changes) {
        long bytes = changes.stream().mapToLong(KeyValue::size).sum();
        if (bytes > MAX_REVISION_BYTES || changes.stream().anyMatch(change -> change.key().length > MAX_KEY_BYTES)) {
            throw new IllegalArgumentException("a key may have " + MAX_KEY_BYTES + " bytes, and a whole write "
                    + MAX_REVISION_BYTES + ": bytes=" + bytes);
        }
    }

    /** Does the work of {@link #write}, under the lock. */
    private long commit(List<KeyValue> changes) throws IOException {
        // exercise week12/simple-revisions
        if (changes.isEmpty()) {
            return current.get();
        }
        Map<byte[], KeyValue> byKey = new TreeMap<>(Bytes::compare);
        changes.forEach(change -> byKey.put(change.key(), change));
        Revision revision = new Revision(current.get() + 1, List.copyOf(byKey.values()));

        List<KeyValue> batch = new ArrayList<>(log.add(revision));
        revision.changes().forEach(change -> batch.add(versions.add(change, revision.number())));
        batch.add(current.put(revision.number()));
        engine.write(batch);
        return revision.number();
        // exercise ends
    }

    /** Returns the value that a key had at a revision, or {@code null} if it had none. */
    public synchronized byte @Nullable [] get(byte[] key, long revision) throws IOException {
        requireAvailable(revision);
        return versions.get(key, revision);
    }

    /** Returns the first {@code limit} pairs that a range had at a revision. */
    public synchronized List<KeyValue> range(KeyRange range, long revision, int limit) throws IOException {
        requireAvailable(revision);
        return versions.range(range, revision, limit);
    }

    /** Returns the first {@code limit} revisions that follow an available one. */
    public synchronized List<Revision> changesAfter(long revision, int limit) throws IOException {
        requireAvailable(revision);
        return log.read(revision, limit);
    }

    /** Waits until a revision after the given one exists. Returns false after the timeout. */
    public synchronized boolean awaitAfter(long revision, Duration timeout) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (current.get() <= revision) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                return false;
            }
            NANOSECONDS.timedWait(this, left);
        }
        return true;
    }

    /** Discards the history before a revision, for good. Repeating the call completes an interrupted compaction. */
    public synchronized void compact(long revision) throws IOException {
        requireAvailable(revision);
        compactor.compact(revision);
    }

    /** Throws a {@link CompactedRevisionException} or {@link FutureRevisionException} for an unavailable revision. */
    private void requireAvailable(long revision) throws IOException {
        // exercise week12/simple-revisions
        if (revision < oldest.get()) {
            throw new CompactedRevisionException(revision, oldest.get());
        }
        if (revision > current.get()) {
            throw new FutureRevisionException(revision, current.get());
        }
        // exercise ends
    }

    @Override
    public synchronized void close() throws IOException {
        notifyAll(); // a waiting thread then fails, because the engine is closed
        engine.close();
    }
}
