package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Arrays;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.cluster.v1.Progress;
import org.jspecify.annotations.Nullable;

/**
 * The expiry index: keys with a TTL, ordered by deadline.
 *
 * <p><b>Format.</b> An index record has an empty value. Its key is {@code 0}, {@code t}, the deadline as eight
 * big-endian bytes, and the user key. A record may be stale from an earlier put: it counts only if the key still has
 * that deadline.
 *
 * <p><b>Threads.</b> Confined to the apply thread, except for {@link #nextMillis}.
 */
final class ExpiryIndex {
    /** Second byte of a record's key. The first is 0, as for all metadata. */
    static final byte RECORD = 't';

    /** Sentinel value for "no deadline". */
    static final long NONE = Long.MAX_VALUE;

    private static final int HEADER_BYTES = 2 + Long.BYTES;
    private static final byte[] FIRST = {0, RECORD};
    private static final byte[] END = {0, RECORD + 1};

    /** Limits the expiry work per log entry, so that a million keys with the same deadline do not stall the group. */
    record Step(int records, long bytes) {
        private static final int MAX_BYTES = 4 << 20;

        /** Takes only a few milliseconds. */
        static final Step DEFAULT = new Step(GroupStore.EXPIRED_RECORDS_AT_ONCE, MAX_BYTES);
    }

    private final KeyValueStore store;
    private final Step step;

    /** Where the next scan starts. All earlier records are deleted, and this avoids scanning their tombstones. */
    private byte[] from = FIRST;

    /** A lower bound of the earliest deadline. Written by the apply thread. */
    private volatile long nextMillis;

    private ExpiryIndex(KeyValueStore store, Step step) {
        this.store = store;
        this.step = step;
    }

    static ExpiryIndex load(KeyValueStore store, Step step) throws IOException {
        ExpiryIndex deadlines = new ExpiryIndex(store, step);
        try (Cursor cursor = store.scan(KeyRange.of(FIRST, END))) {
            deadlines.nextMillis = cursor.next() ? deadline(cursor.key()) : NONE;
        }
        return deadlines;
    }

    static byte[] record(long deadlineMillis, ByteString key) {
        byte[] record = new byte[HEADER_BYTES + key.size()];
        record[1] = RECORD;
        for (int i = 2; i < HEADER_BYTES; i++) {
            record[i] = (byte) (deadlineMillis >>> (Byte.SIZE * (HEADER_BYTES - 1 - i)));
        }
        key.copyTo(record, HEADER_BYTES);
        return record;
    }

    private static long deadline(byte[] record) {
        long deadline = 0;
        for (int i = 2; i < HEADER_BYTES; i++) {
            deadline = (deadline << Byte.SIZE) | (record[i] & 0xFF);
        }
        return deadline;
    }

    private static ByteString key(byte[] record) {
        return ByteString.copyFrom(record, HEADER_BYTES, record.length - HEADER_BYTES);
    }

    /** Returns the earlier of a deadline, which may be {@link #NONE}, and that of an entry. */
    static long earlier(long deadlineMillis, @Nullable StoredEntry entry) {
        return entry == null || entry.deadlineMillis() == StoredEntry.NEVER
                ? deadlineMillis
                : Math.min(deadlineMillis, entry.deadlineMillis());
    }

    /** Returns the time by which the keys of a store have expired. */
    static long expiryMillis(Progress progress) {
        return progress.getClockMillis() - progress.getExpiryLagMillis();
    }

    /** Replaces a key's deadline; {@link StoredEntry#NEVER} means none. */
    void change(ByteString key, long beforeMillis, long deadlineMillis, WriteBatch batch) {
        if (beforeMillis == deadlineMillis) {
            return;
        }
        if (beforeMillis != StoredEntry.NEVER) {
            batch.delete(record(beforeMillis, key));
        }
        if (deadlineMillis != StoredEntry.NEVER) {
            batch.put(record(deadlineMillis, key), new byte[0]);
            nextMillis = Math.min(nextMillis, deadlineMillis);
        }
    }

    /** Adds the deletion of expired keys to the batch, at most one {@link Step}. The caller writes the batch. */
    void expire(PendingEntries entries, WriteBatch batch) throws IOException {
        if (!isDue(entries.expiryMillis())) {
            return;
        }
        long next = NONE;
        int records = 0;
        long bytes = 0;
        byte @Nullable [] last = null;
        try (Cursor cursor = store.scan(KeyRange.of(from, END))) {
            while (next == NONE && cursor.next()) {
                byte[] record = cursor.key();
                long deadline = deadline(record);
                if (deadline >= entries.expiryMillis() || records == step.records || bytes >= step.bytes) {
                    next = deadline;
                } else {
                    records++;
                    bytes += record.length + entries.expire(key(record), deadline);
                    batch.delete(record);
                    last = record;
                }
            }
        }
        nextMillis = next;
        // No record is ever inserted before this one, because a new deadline is never in the past.
        from = last == null ? from : Arrays.copyOf(last, last.length + 1);
    }

    /** Whether there are records whose deadline has passed. */
    boolean isDue(long clockMillis) {
        return nextMillis < clockMillis;
    }

    long nextMillis() {
        return nextMillis;
    }
}
