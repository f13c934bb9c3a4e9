package kvstore.cli.transfer;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.base.MemoryPlan;
import kvstore.internal.Decorators;
import kvstore.internal.OptionalFlush;
import kvstore.io.internal.BackgroundThreads;
import org.jspecify.annotations.Nullable;

/**
 * Writes entries to a store in batches, in file order, so that a crash leaves a prefix of the file. Malformed input
 * stops the import after all earlier entries have been written.
 *
 * <p>While another thread writes one batch, the caller reads the next from a file. A batch starts only after the last has succeeded.
 */
public final class Importer {
    private static final int BATCH_ENTRIES = 1000;
    private static final long BATCH_BYTES = 1 << 20;

    /** Replaying a shorter log takes a small part of a command's start. */
    private static final long FLUSHED_BYTES = 4 << 20;

    static final String NOTHING = "nothing was imported";

    private final KeyValueStore store;
    private final Progress progress;
    private final Executor writer;
    private final RepeatedKeys repeated = new RepeatedKeys(MemoryPlan.OF_PROCESS.heapBytes());
    private WriteBatch batch = new WriteBatch();
    private long batchBytes;

    /** The write in progress, which returns its number of entries. */
    private @Nullable FutureTask<Integer> writing;

    /** The line to which a failure belongs: the last of the batch in progress, or one that cannot be read. */
    private long failedLine;

    private long imported;
    private long expired;

    /**
     * Creates an importer.
     *
     * @param readsAhead false for a pipe, whose next line may take so long that a failed write would go unreported
     */
    public Importer(KeyValueStore store, Progress progress, boolean readsAhead) {
        this.writer = readsAhead ? BackgroundThreads.named("kv-import") : Runnable::run;
        this.store = store;
        this.progress = progress;
    }

    /**
     * Reads all entries without writing any.
     *
     * @throws IllegalArgumentException if a line is malformed or ambiguous; the message has the line number
     */
    public static void check(EntrySource entries) throws IOException {
        try {
            while (entries.next() != null) {
                // Reading validates the entry.
            }
        } catch (IllegalArgumentException e) {
            throw refusal(entries.lineNumber(), e, NOTHING);
        }
    }

    /**
     * Writes all entries to the store and returns their number.
     *
     * @throws IllegalArgumentException if a line is malformed; the message has the line number and the number imported
     * @throws IOException if the store or the file fails; the message has the same details
     */
    public long run(EntrySource entries) throws IOException {
        try {
            writeAll(entries);
            progress.at(imported, entries.bytesRead());
            return imported;
        } catch (IllegalArgumentException e) {
            throw refusal(failedLine, e, summary());
        } catch (IOException e) {
            throw new IOException(
                    "the import failed near line " + failedLine + ": " + e.getMessage() + "; " + summary(), e);
        }
    }

    /** Flushes a local store after a large import, so that the next commands need not replay its log. */
    public void flushIfLarge() throws IOException {
        if (!(Decorators.innermost(store) instanceof OptionalFlush engine)
                || store.picture().log().bytes() < FLUSHED_BYTES) {
            return;
        }
        store.sync(); // so that the message below is true
        try {
            engine.flushBeyond(FLUSHED_BYTES);
        } catch (IOException e) {
            throw new IOException("all entries are imported, but the flush after them failed: " + e.getMessage(), e);
        }
    }

    /** Returns the number of entries that were skipped because their deadline had passed. */
    public long expired() {
        return expired;
    }

    /** Returns a note on the entries that repeated a key of the input, if there may be any. */
    public Optional<String> repeatedKeys() {
        return repeated.remark();
    }

    /** Adds the line number and the import summary to a parse error. */
    static IllegalArgumentException refusal(long line, IllegalArgumentException cause, String summary) {
        return new IllegalArgumentException("line " + line + ": " + cause.getMessage() + "; " + summary, cause);
    }

    private void writeAll(EntrySource entries) throws IOException {
        try {
            for (ImportEntry entry = entries.next(); entry != null; entry = entries.next()) {
                add(entry, entries);
            }
        } finally { // also after invalid input, because the pending entries are valid
            startBatch(entries, Runnable::run);
            awaitWrite();
        }
    }

    private void add(ImportEntry entry, EntrySource entries) throws IOException {
        if (entry.deadline()
                .filter(deadline -> deadline.isBefore(Instant.now()))
                .isPresent()) {
            expired++; // writing it would delete a newer value of the key
            return;
        }
        long bytes = (long) entry.key().length + entry.value().length;
        if (batch.size() > 0 && batchBytes + bytes > BATCH_BYTES) {
            startBatch(entries, writer);
        }
        if (entry.timeToLive().isPresent()) {
            batch.put(entry.key(), entry.value(), entry.timeToLive().get());
        } else if (entry.deadline().isPresent()) {
            batch.put(entry.key(), entry.value(), entry.deadline().get());
        } else {
            batch.put(entry.key(), entry.value());
        }
        repeated.add(entry.key());
        batchBytes += bytes;
        if (batch.size() >= BATCH_ENTRIES || batchBytes >= BATCH_BYTES) {
            // Two large values at once might not fit in the heap.
            startBatch(entries, batchBytes > BATCH_BYTES ? Runnable::run : writer);
            progress.at(imported, entries.bytesRead());
        }
    }

    private void startBatch(EntrySource entries, Executor thread) throws IOException {
        awaitWrite();
        WriteBatch full = batch;
        batch = new WriteBatch();
        batchBytes = 0;
        failedLine = entries.lineNumber();
        FutureTask<Integer> write = new FutureTask<>(() -> {
            store.write(full);
            return full.size();
        });
        thread.execute(write);
        writing = write;
        if (write.isDone()) {
            awaitWrite();
        }
    }

    /** After a failure, every call throws it again, so no further batch starts. */
    private void awaitWrite() throws IOException {
        FutureTask<Integer> write = writing;
        if (write != null) {
            imported += BackgroundThreads.ioResultOf(write);
            writing = null;
        }
    }

    private String summary() {
        return switch ((int) Math.min(imported, 2)) {
            case 0 -> NOTHING;
            case 1 -> "the one entry before it is imported";
            default -> "the " + imported + " entries before it are imported";
        };
    }
}
