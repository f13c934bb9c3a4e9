package kvstore.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.internal.WriteBuffer.Write;
import org.jspecify.annotations.Nullable;

/**
 * A transaction's cursor: merges the snapshot with the buffered writes, and records which part of the snapshot the
 * caller has seen. Ranges that the transaction has deleted are not read from the snapshot at all.
 */
final class TransactionCursor implements Cursor {
    private final BufferedTransaction transaction;
    private final Snapshot snapshot;
    private final WriteBuffer writes;
    private final KeyRange range;
    private final boolean descending;
    private final @Nullable TransactionReads reads;
    private final int sequence;

    /** The parts of the range to read from the snapshot, in scan order. */
    private final List<KeyRange> parts;

    /** For each part, whether it has an entry up to {@link #reached}. */
    private final boolean[] hasEntries;

    private int part = -1;
    private @Nullable Cursor stored;

    /** The snapshot's last key in the current part; {@code null} between parts. */
    private byte @Nullable [] lastStored;

    /** The key of {@link #stored}, if that entry has not been consumed yet. */
    private byte @Nullable [] nextStored;

    private @Nullable Write nextWrite;

    /** The last key that was returned or skipped. */
    private byte @Nullable [] reached;

    /** The current entry if it is buffered; {@code null} if it is the entry of {@link #stored}. */
    private @Nullable Write current;

    private boolean onEntry;
    private boolean exhausted;
    private boolean closed;

    /** @param reads receives the reads; {@code null} if they are not validated */
    TransactionCursor(
            BufferedTransaction transaction,
            Snapshot snapshot,
            WriteBuffer writes,
            KeyRange range,
            boolean descending,
            @Nullable TransactionReads reads) {
        this.transaction = transaction;
        this.snapshot = snapshot;
        this.writes = writes;
        this.range = range;
        this.descending = descending;
        this.reads = reads;
        this.sequence = writes.sequence();
        this.parts = writes.undeletedParts(range);
        this.hasEntries = new boolean[parts.size()];
        this.nextWrite = writes.next(range, descending, null, sequence);
        if (descending) {
            Collections.reverse(parts);
        }
        if (descending && reads != null) {
            reads.addReverseScan(range);
        }
    }

    @Override
    public boolean next() throws IOException {
        transaction.checkActive();
        if (closed) {
            throw new IllegalStateException("the cursor is closed");
        }
        onEntry = false;
        while (!onEntry && !exhausted) {
            advance();
        }
        return onEntry;
    }

    /** Consumes the next key from the snapshot, the buffer or both. A buffered write hides the snapshot's entry. */
    private void advance() throws IOException {
        byte[] key = peekStored();
        Write write = nextWrite;
        if (key == null && write == null) {
            recordEmptyParts();
            exhausted = true;
            return;
        }
        int order = key == null ? 1 : write == null ? -1 : compareInScanOrder(key, write.key);
        if (order <= 0 && key != null) {
            if (reads != null) {
                reads.addKey(key, true);
            }
            hasEntries[part] = true;
            nextStored = null;
            reached = key;
            current = null;
            onEntry = true;
        }
        if (order >= 0 && write != null) {
            nextWrite = writes.next(range, descending, write.key, sequence);
            reached = write.key;
            current = write;
            onEntry = write.value != null;
        }
    }

    private int compareInScanOrder(byte[] one, byte[] other) {
        return descending ? Arrays.compareUnsigned(other, one) : Arrays.compareUnsigned(one, other);
    }

    /** Returns the snapshot's next key without consuming it, or {@code null} after the last part. */
    private byte @Nullable [] peekStored() throws IOException {
        while (nextStored == null && (stored != null || lastStored != null || part + 1 < parts.size())) {
            if (stored == null && lastStored != null) {
                stored = scan(
                        descending
                                ? parts.get(part).before(lastStored)
                                : parts.get(part).after(lastStored));
            } else if (stored == null) {
                stored = scan(parts.get(part + 1));
                part++;
            }
            nextStored = stored.next() ? stored.key() : null;
            lastStored = nextStored;
            if (nextStored == null) {
                closeStored();
            }
        }
        return nextStored;
    }

    private Cursor scan(KeyRange keys) throws IOException {
        return descending ? snapshot.scanReverse(keys) : snapshot.scan(keys);
    }

    /** Closes the snapshot's cursor. A later call opens another at the same position. */
    void suspend() throws IOException {
        if (lastStored != null) {
            closeStored();
        }
    }

    private void recordEmptyParts() {
        for (int i = 0; i < parts.size() && reads != null; i++) {
            if (!hasEntries[i]) {
                reads.addEmpty(parts.get(i));
            }
        }
    }

    /** Records the ranges of the snapshot that the results so far depend on. */
    void recordSeen() {
        if (reads != null) {
            KeyRange seen = seen();
            for (KeyRange each : parts) {
                reads.addRange(each.intersection(seen));
            }
        }
    }

    private KeyRange seen() {
        if (exhausted) {
            return KeyRange.all();
        }
        if (reached == null) {
            return KeyRanges.NONE;
        }
        return descending
                ? KeyRange.of(reached, null)
                : KeyRange.of(null, KeyRange.only(reached).to());
    }

    @Override
    public byte[] key() {
        checkOnEntry();
        return current == null ? storedEntry().key() : current.key.clone();
    }

    @Override
    public byte[] value() {
        checkOnEntry();
        return current == null || current.value == null ? storedEntry().value() : current.value.clone();
    }

    @Override
    public Optional<Duration> timeToLive() {
        checkOnEntry();
        return current == null ? storedEntry().timeToLive() : entryOf(current).timeToLive();
    }

    @Override
    public Optional<Instant> expiry() {
        checkOnEntry();
        return current == null ? storedEntry().expiry() : entryOf(current).expiry();
    }

    private Entry entryOf(Write put) {
        try {
            return transaction.entryOf(put, reads);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    private Cursor storedEntry() {
        try {
            if (stored == null) {
                KeyRange rest = descending
                        ? KeyRange.of(
                                null,
                                KeyRange.only(Objects.requireNonNull(lastStored))
                                        .to())
                        : KeyRange.of(lastStored, null);
                stored = scan(parts.get(part).intersection(rest));
                stored.next();
            }
            return stored;
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    private void checkOnEntry() {
        transaction.checkOpen();
        if (!onEntry) {
            throw new IllegalStateException("the cursor is not on an entry: call next() first");
        }
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            transaction.closing(this);
            recordSeen();
            closed = true;
            onEntry = false;
            closeStored();
        }
    }

    private void closeStored() throws IOException {
        Cursor open = stored;
        stored = null;
        if (open != null) {
            open.close();
        }
    }
}
