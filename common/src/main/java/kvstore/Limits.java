package kvstore;

import java.time.Duration;
import kvstore.codec.ExpiringValue;

/** Size limits of keys, values, batches and transactions. They are checked before anything is written. */
public final class Limits {
    /** The maximum key size: 64 KiB. The minimum is 1 byte. */
    public static final int MAX_KEY_BYTES = 64 << 10;

    /** The maximum value size: 64 MiB. Values may be empty. */
    public static final int MAX_VALUE_BYTES = 64 << 20;

    /** The maximum encoded size of a batch: 256 MiB. */
    public static final int MAX_BATCH_BYTES = 256 << 20;

    /**
     * The maximum size of a value with a TTL: 24 bytes less than {@link #MAX_VALUE_BYTES}, because its deadline is
     * stored with it.
     */
    public static final int MAX_EXPIRING_VALUE_BYTES = MAX_VALUE_BYTES - ExpiringValue.HEADER_BYTES;

    /** The maximum number of distinct entries that a transaction reads. A get or scan that finds nothing counts as one. */
    public static final int MAX_TRANSACTION_READS = 10_000;

    private static final Duration LONGEST = Duration.ofMillis(ExpiringValue.MAX_MILLIS);

    private Limits() {}

    /** Rejects a key that is empty or too long. */
    public static void checkKey(byte[] key) {
        if (key.length == 0) {
            throw new IllegalArgumentException("a key has at least one byte: keyBytes=0");
        }
        if (key.length > MAX_KEY_BYTES) {
            throw new IllegalArgumentException(
                    "a key has at most " + MAX_KEY_BYTES + " bytes (64 KiB): keyBytes=" + key.length);
        }
    }

    /** Rejects a value that is too long. */
    public static void checkValue(byte[] value) {
        if (value.length > MAX_VALUE_BYTES) {
            throw new IllegalArgumentException(
                    "a value has at most " + MAX_VALUE_BYTES + " bytes (64 MiB): valueBytes=" + value.length);
        }
    }

    /** Rejects a value that is too long to be stored with a TTL. */
    public static void checkExpiringValue(byte[] value) {
        checkValue(value);
        if (value.length > MAX_EXPIRING_VALUE_BYTES) {
            throw new IllegalArgumentException("a value that expires has at most " + MAX_EXPIRING_VALUE_BYTES
                    + " bytes: valueBytes=" + value.length);
        }
    }

    /** Rejects a transaction that reads too many entries. */
    public static void checkTransactionReads(long entries) {
        if (entries > MAX_TRANSACTION_READS) {
            throw new IllegalArgumentException("a transaction reads at most " + MAX_TRANSACTION_READS
                    + " entries; split it, or read through unchecked() or a snapshot: entries=" + entries);
        }
    }

    /** Converts a TTL to milliseconds, capping it at millions of years. Rejects a TTL of less than one millisecond. */
    public static long timeToLiveMillis(Duration timeToLive) {
        if (timeToLive.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException(
                    "a time to live must be at least one millisecond; to remove an entry, delete it: timeToLive="
                            + timeToLive);
        }
        return timeToLive.compareTo(LONGEST) > 0 ? ExpiringValue.MAX_MILLIS : timeToLive.toMillis();
    }
}
