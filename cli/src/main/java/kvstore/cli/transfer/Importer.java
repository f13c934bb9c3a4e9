package kvstore.cli.transfer;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.internal.Decorators;
import kvstore.internal.OptionalFlush;
import org.jspecify.annotations.Nullable;

/**
 * Writes entries to a store in batches, in file order, so that a crash leaves a prefix of the file. Malformed input
 * stops the import after all earlier entries have been written.
 *
 * <p>A second thread writes each batch while the next one is parsed. Only one batch is in flight, so none is written after
 * a failure.
 */
public final class Importer {
    private static final int BATCH_ENTRIES = 1000;
    private static final long BATCH_BYTES = 1 << 20;

    /** Replaying a shorter log takes a small part of a command's start. */
    private static final long FLUSHED_BYTES = 4 << 20;

    static final String NOTHING = "nothing was imported";

    private final KeyValueStore store;
    private final Progress progress;
    private final List<ImportEntry> batch = new ArrayList<>();
    private final RepeatedKeys repeated = new RepeatedKeys(Runtime.getRuntime().maxMemory());
    private long batchBytes;
    private long imported;
    private long expired;

    /** The write in flight, which completes with its number of entries. */
    private CompletableFuture<Integer> writing = CompletableFuture.completedFuture(0);

    /** The line near which the write in flight ends. */
    private long writingLine;

    public Importer(KeyValueStore store, Progress progress) {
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
            throw refusal(entries, e, NOTHING);
        }
    }

    /**
     * Writes all entries to the store and returns their number.
     *
     * @throws IllegalArgumentException if a line is malformed; the message has the line number and the number imported
     * @throws IOException if the store or the file fails; the message has the same details
     */
    public long run(EntrySource entries) throws IOException {
        try (ExecutorService writer = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name("kv-import").factory())) {
            for (ImportEntry entry = read(entries, writer); entry != null; entry = read(entries, writer)) {
                add(entry, entries, writer);
                if (batch.size() >= BATCH_ENTRIES || batchBytes >= BATCH_BYTES) {
                    startBatch(entries, writer);
                    progress.at(imported, entries.bytesRead());
                }
            }
            startBatch(entries, writer);
            awaitBatch();
            progress.at(imported, entries.bytesRead());
            return imported;
        } catch (IllegalArgumentException e) {
            throw refusal(failedLine(entries), e, summary());
        } catch (IOException e) {
            throw new IOException(
                    "the import failed near line " + failedLine(entries) + ": " + e.getMessage() + "; " + summary(), e);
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

    private long failedLine(EntrySource entries) {
        return writing.isCompletedExceptionally() ? writingLine : entries.lineNumber();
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
    static IllegalArgumentException refusal(EntrySource entries, IllegalArgumentException cause, String summary) {
        return refusal(entries.lineNumber(), cause, summary);
    }

    private static IllegalArgumentException refusal(long line, IllegalArgumentException cause, String summary) {
        return new IllegalArgumentException("line " + line + ": " + cause.getMessage() + "; " + summary, cause);
    }

    /** Reads the next entry. On failure, first writes the pending batch, whose entries are valid. */
    private @Nullable ImportEntry read(EntrySource entries, Executor writer) throws IOException {
        try {
            return entries.next();
        } catch (IOException | IllegalArgumentException | OutOfMemoryError e) {
            startBatch(entries, writer);
            awaitBatch();
            throw e;
        }
    }

    private void add(ImportEntry entry, EntrySource entries, Executor writer) throws IOException {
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
        batch.add(entry);
        repeated.add(entry.key());
        batchBytes += bytes;
    }

    private void startBatch(EntrySource entries, Executor writer) throws IOException {
        WriteBatch write = encodedBatch();
        int count = batch.size();
        boolean isLarge = batchBytes > BATCH_BYTES;
        awaitBatch();
        writingLine = entries.lineNumber();
        writing = CompletableFuture.supplyAsync(
                () -> {
                    try {
                        store.write(write);
                        return count;
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                writer);
        batch.clear();
        batchBytes = 0;
        if (isLarge) {
            awaitBatch(); // the heap need not hold two large values
        }
    }

    private void awaitBatch() throws IOException {
        try {
            imported += writing.join();
            writing = CompletableFuture.completedFuture(0);
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case IOException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                case Error failure -> throw failure;
                case null, default -> throw e;
            }
        }
    }

    private WriteBatch encodedBatch() {
        WriteBatch write = new WriteBatch();
        for (ImportEntry entry : batch) {
            Optional<Duration> left = entry.timeToLive();
            Optional<Instant> deadline = entry.deadline();
            if (left.isPresent()) {
                write.put(entry.key(), entry.value(), left.get());
            } else if (deadline.isPresent()) {
                write.put(entry.key(), entry.value(), deadline.get());
            } else {
                write.put(entry.key(), entry.value());
            }
        }
        return write;
    }

    private String summary() {
        return switch ((int) Math.min(imported, 2)) {
            case 0 -> NOTHING;
            case 1 -> "the one entry before it is imported";
            default -> "the " + imported + " entries before it are imported";
        };
    }
}
