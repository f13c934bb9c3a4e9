package kvstore;

import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The key ranges that a transaction has read from its snapshot: the condition of {@link KeyValueStore#writeIf}.
 *
 * @param snapshot stays open until the write returns
 * @param reads the ranges, which may overlap
 */
public record ReadSet(Snapshot snapshot, List<Read> reads) {
    /**
     * A range that was read completely. A get reads the range of {@linkplain KeyRange#only one key}.
     *
     * @param entries the number of entries that the snapshot has in the range
     */
    public record Read(KeyRange range, int entries) {
        /** Returns how much the read counts towards {@link Limits#MAX_TRANSACTION_READS}. */
        public int cost() {
            return Math.max(1, entries);
        }
    }

    /** @throws IllegalArgumentException if the reads exceed {@link Limits#MAX_TRANSACTION_READS} */
    public ReadSet {
        reads = List.copyOf(reads);
        long cost = 0;
        for (Read read : reads) {
            cost += read.cost();
        }
        Limits.checkTransactionReads(cost);
    }

    /**
     * Reads every range again, and compares keys, values and expiry times with the snapshot. The caller must detect or
     * exclude writes that run concurrently.
     *
     * @return the earliest expiry time of the entries, after which the result no longer holds, or {@link Instant#MAX}
     * @throws ConflictException if a range has changed
     */
    public Instant validate(Reader current) throws IOException {
        Instant validUntil = Instant.MAX;
        for (Read read : reads) {
            byte[] key = read.range().onlyKey();
            Instant expiry = key == null ? compareScans(read, current) : compareEntries(read, key, current);
            if (expiry == null) {
                throw new ConflictException(read.range());
            }
            validUntil = earlier(validUntil, expiry);
        }
        return validUntil;
    }

    /** Returns the entry's expiry time, or {@code null} if the entry has changed. */
    private @Nullable Instant compareEntries(Read read, byte[] key, Reader current) throws IOException {
        Entry before = read.entries() == 0 ? null : snapshot.find(key);
        Entry now = current.find(key);
        if (before == null || now == null) {
            return before == null && now == null ? Instant.MAX : null;
        }
        return expiryIfEqual(before.value(), before.expiry(), now.value(), now.expiry());
    }

    /** Returns the earliest expiry time in the range, or {@code null} if the range has changed. */
    private @Nullable Instant compareScans(Read read, Reader current) throws IOException {
        try (Cursor before = snapshot.scan(read.range());
                Cursor now = current.scan(read.range())) {
            Instant earliest = Instant.MAX;
            while (before.next()) {
                Instant expiry = now.next() && Arrays.equals(before.key(), now.key())
                        ? expiryIfEqual(before.value(), before.expiry(), now.value(), now.expiry())
                        : null;
                if (expiry == null) {
                    return null;
                }
                earliest = earlier(earliest, expiry);
            }
            return now.next() ? null : earliest;
        }
    }

    private static @Nullable Instant expiryIfEqual(
            byte[] value, Optional<Instant> expiry, byte[] otherValue, Optional<Instant> otherExpiry) {
        return Arrays.equals(value, otherValue) && expiry.equals(otherExpiry) ? expiry.orElse(Instant.MAX) : null;
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
