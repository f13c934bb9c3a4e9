package kvstore.cli.transfer;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.base.MemoryPlan;
import kvstore.internal.Decorators;
import kvstore.internal.OptionalFlush;
import org.jspecify.annotations.Nullable;

/**
 * Writes entries to a store in batches, in file order, so that a crash leaves a prefix of the file. Malformed input
 * stops the import after all earlier entries have been written.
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
    private final RepeatedKeys repeated = new RepeatedKeys(MemoryPlan.OF_PROCESS.heapBytes());
    private long batchBytes;
    private long imported;
    private long expired;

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
        try {
            for (ImportEntry entry = read(entries); entry != null; entry = read(entries)) {
                add(entry);
                if (batch.size() >= BATCH_ENTRIES || batchBytes >= BATCH_BYTES) {
                    writeBatch();
                    progress.at(imported, entries.bytesRead());
                }
            }
            writeBatch();
            progress.at(imported, entries.bytesRead());
            return imported;
        } catch (IllegalArgumentException e) {
            throw refusal(entries, e, summary());
        } catch (IOException e) {
            throw new IOException(
                    "the import failed near line " + entries.lineNumber() + ": " + e.getMessage() + "; " + summary(),
                    e);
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
    static IllegalArgumentException refusal(EntrySource entries, IllegalArgumentException cause, String summary) {
        return new IllegalArgumentException(
                "line " + entries.lineNumber() + ": " + cause.getMessage() + "; " + summary, cause);
    }

    /** Reads the next entry. On failure, first writes the pending batch, whose entries are valid. */
    private @Nullable ImportEntry read(EntrySource entries) throws IOException {
        try {
            return entries.next();
        } catch (IOException | IllegalArgumentException | OutOfMemoryError e) {
            writeBatch();
            throw e;
        }
    }

    private void add(ImportEntry entry) throws IOException {
        if (entry.deadline()
                .filter(deadline -> deadline.isBefore(Instant.now()))
                .isPresent()) {
            expired++; // writing it would delete a newer value of the key
            return;
        }
        long bytes = (long) entry.key().length + entry.value().length;
        if (batch.size() > 0 && batchBytes + bytes > BATCH_BYTES) {
            writeBatch();
        }
        batch.add(entry);
        repeated.add(entry.key());
        batchBytes += bytes;
    }

    private void writeBatch() throws IOException {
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
        store.write(write);
        imported += batch.size();
        batch.clear();
        batchBytes = 0;
    }

    private String summary() {
        return switch ((int) Math.min(imported, 2)) {
            case 0 -> NOTHING;
            case 1 -> "the one entry before it is imported";
            default -> "the " + imported + " entries before it are imported";
        };
    }
}
