package kvstore.replication;

import java.time.Duration;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * Replication options for a leader. Start with {@link #defaults}.
 *
 * @param keepBytes the approximate number of bytes of changes to retain for standbys
 * @param confirmations the number of standbys that must persist a write before it is acknowledged
 * @param patience the timeout for those confirmations
 * @param ids the source of random IDs; simulations supply a deterministic one
 */
public record LeaderOptions(long keepBytes, int confirmations, Duration patience, LongSupplier ids) {
    /** The minimum retention: 64 KiB. */
    public static final long MIN_KEEP_BYTES = 64 << 10;

    /** The maximum number of standbys that a write can wait for. */
    public static final int MOST_CONFIRMATIONS = 100;

    public LeaderOptions {
        if (keepBytes < MIN_KEEP_BYTES) {
            throw new IllegalArgumentException(
                    "at least " + MIN_KEEP_BYTES + " bytes (64 KiB) of changes are kept: keepBytes=" + keepBytes);
        }
        if (confirmations < 0 || confirmations > MOST_CONFIRMATIONS) {
            throw new IllegalArgumentException(
                    "a write waits for 0 to " + MOST_CONFIRMATIONS + " standbys: confirmations=" + confirmations);
        }
    }

    /** Returns options for asynchronous replication that retain 1 GiB of changes. */
    public static LeaderOptions defaults() {
        return new LeaderOptions(
                1L << 30, 0, Duration.ofSeconds(10), () -> UUID.randomUUID().getMostSignificantBits());
    }

    public LeaderOptions withKeepBytes(long bytes) {
        return new LeaderOptions(bytes, confirmations, patience, ids);
    }

    public LeaderOptions withConfirmations(int standbys) {
        return new LeaderOptions(keepBytes, standbys, patience, ids);
    }

    public LeaderOptions withPatience(Duration longest) {
        return new LeaderOptions(keepBytes, confirmations, longest, ids);
    }

    public LeaderOptions withIds(LongSupplier random) {
        return new LeaderOptions(keepBytes, confirmations, patience, random);
    }
}
