package kvstore.net.client;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.internal.ForwardingCursor;
import kvstore.net.ConnectionLostException;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot of a transaction on remote data. Reports the loss of the snapshot as a {@link ConflictException},
 * because nothing has been written yet and another attempt can take a new snapshot.
 */
public final class TransactionSnapshot implements Snapshot {
    private final Snapshot snapshot;
    private final Runnable onGone;

    // Set once, by the first read of a TTL.
    private volatile boolean ttlsRead;

    public TransactionSnapshot(Snapshot snapshot) {
        this(snapshot, () -> {});
    }

    /** @param onGone runs whenever a read fails with {@code SNAPSHOT_GONE} */
    TransactionSnapshot(Snapshot snapshot, Runnable onGone) {
        this.snapshot = snapshot;
        this.onGone = onGone;
    }

    /** Returns the snapshot that a transaction's snapshot reads from, or any other snapshot itself. */
    public static Snapshot unwrap(Snapshot snapshot) {
        return snapshot instanceof TransactionSnapshot wrapper ? wrapper.snapshot : snapshot;
    }

    /** Returns false only for a transaction's snapshot from which nothing but keys and values has been read. */
    static boolean mayHaveReadTtls(Snapshot snapshot) {
        return !(snapshot instanceof TransactionSnapshot wrapper) || wrapper.ttlsRead;
    }

    private IOException conflictIfLost(IOException failure) {
        if (failure instanceof RefusedException refused && refused.reason() == Reason.SNAPSHOT_GONE) {
            onGone.run();
        }
        boolean lost = failure instanceof RefusedException refused
                ? refused.reason() == Reason.SNAPSHOT_GONE || refused.reason() == Reason.UNAVAILABLE
                : failure instanceof ConnectionLostException;
        return lost ? new ConflictException(failure) : failure;
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        try {
            return snapshot.get(key);
        } catch (IOException e) {
            throw conflictIfLost(e);
        }
    }

    @Override
    public List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
        try {
            return snapshot.getAll(keys);
        } catch (IOException e) {
            throw conflictIfLost(e);
        }
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        ttlsRead = true;
        try {
            return snapshot.find(key);
        } catch (IOException e) {
            throw conflictIfLost(e);
        }
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        try {
            return new Scan(snapshot.scan(range));
        } catch (IOException e) {
            throw conflictIfLost(e);
        }
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        try {
            return new Scan(snapshot.scanReverse(range));
        } catch (IOException e) {
            throw conflictIfLost(e);
        }
    }

    @Override
    public void close() throws IOException {
        snapshot.close();
    }

    private final class Scan extends ForwardingCursor {
        Scan(Cursor cursor) {
            super(cursor);
        }

        @Override
        public boolean next() throws IOException {
            try {
                return cursor.next();
            } catch (IOException e) {
                throw conflictIfLost(e);
            }
        }

        @Override
        public Optional<Duration> timeToLive() {
            ttlsRead = true;
            return cursor.timeToLive();
        }

        @Override
        public Optional<Instant> expiry() {
            ttlsRead = true;
            return cursor.expiry();
        }
    }
}
