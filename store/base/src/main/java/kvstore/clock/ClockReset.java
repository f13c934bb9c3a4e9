package kvstore.clock;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TimeSource;
import kvstore.WriteBatch;
import kvstore.directory.ClockFile;
import kvstore.directory.ClockMarks;
import kvstore.directory.FileNames;
import kvstore.internal.WriteBatchInternal;
import kvstore.io.Disk;

/**
 * Sets the clock of a closed store to the machine's clock. A store's clock never runs backwards by itself, so it stays
 * ahead after the machine's clock was wrong and has been corrected. A clock that lags needs a reset only before an
 * earlier release opens the store.
 *
 * <p>The reset deletes the keys that have expired, and moves all other deadlines so that each key keeps its remaining
 * TTL. It removes the file {@code CLOCK} before it moves deadlines back, or after it has moved them forward. Each step
 * is durable before the next begins. After a crash, therefore, no expired key returns and no key expires early; some
 * keys may expire late.
 */
public final class ClockReset {
    /** A store's clock that is ahead of the machine's by more than this causes a warning. */
    public static final Duration TOLERANCE = Duration.ofMinutes(1);

    private static final int BATCH_BYTES = 1 << 20;

    /**
     * A store opened with this source ignores {@code CLOCK} and stays at time 0, so its scans return expired keys as
     * well.
     */
    static final TimeSource STOPPED = new TimeSource() {
        @Override
        public long wallMillis() {
            return 0;
        }

        @Override
        public long steadyNanos() {
            return 0;
        }

        @Override
        public void sleep(long millis) {
            SYSTEM.sleep(millis);
        }
    };

    /**
     * The result of a reset.
     *
     * @param ahead how far the clock was set back; negative if it was set forward
     * @param deleted the number of expired keys that were deleted
     * @param moved the number of keys whose deadline was moved
     */
    public record Result(Duration ahead, long deleted, long moved) {}

    private interface Rewrite {
        /** Adds an operation for the cursor's key to the batch, and returns whether it did. */
        boolean add(Cursor cursor, Instant deadline, WriteBatch batch) throws IOException;
    }

    private ClockReset() {}

    /** Returns how far the time recorded in a store is ahead of the machine's clock, or zero. Takes no lock. */
    public static Duration ahead(Path directory, StoreOptions options) throws IOException {
        return ahead(read(options.disk(), directory), options.timeSource().wallMillis());
    }

    private static ClockFile read(Disk disk, Path directory) throws IOException {
        List<String> marks = disk.isDirectory(directory) ? ClockMarks.names(disk, directory) : List.of();
        return ClockMarks.raise(ClockFile.read(disk, directory.resolve(FileNames.CLOCK)), marks);
    }

    /** Returns whether {@link #run} would change the store. Takes no lock. */
    public static boolean isNeeded(Path directory, StoreOptions options) throws IOException {
        return !ahead(directory, options).isZero()
                || ClockFile.read(options.disk(), directory.resolve(FileNames.CLOCK))
                        .hasStep();
    }

    private static Duration ahead(ClockFile file, long wallMillis) {
        return Duration.ofMillis(Math.max(0, file.millis() - file.aheadMillis() - wallMillis));
    }

    /**
     * Resets the clock of an existing store, if it is ahead or lags. The machine's clock must be correct. Scans all keys twice.
     *
     * @throws kvstore.StoreLockedException if the store is open
     */
    public static Result run(StorageEngine engine, Path directory, StoreOptions options) throws IOException {
        Disk disk = options.disk();
        Path path = directory.resolve(FileNames.CLOCK);
        try (KeyValueStore store =
                engine.open(directory, options.withTimeSource(STOPPED).withDurability(Durability.SYNC))) {
            ClockFile file = read(disk, directory);
            long wallMillis = options.timeSource().wallMillis();
            long lagMillis = Math.max(0, Math.min(file.lagMillis(), wallMillis - file.millis() + file.aheadMillis()));
            Duration ahead = ahead(file, wallMillis).minusMillis(lagMillis);
            if (ahead.isZero() && !file.hasStep()) {
                return new Result(ahead, 0, 0);
            }
            long deleted = rewrite(store, (cursor, deadline, batch) -> {
                boolean expired = deadline.toEpochMilli() < file.millis();
                if (expired) {
                    batch.delete(cursor.key());
                }
                return expired;
            });
            Rewrite move = (cursor, deadline, batch) -> {
                batch.put(cursor.key(), cursor.value(), deadline.minus(ahead));
                return true;
            };
            long moved = ahead.isNegative() ? rewrite(store, move) : 0;
            ClockMarks.delete(disk, directory, ClockMarks.names(disk, directory));
            if (disk.exists(path)) {
                disk.delete(path);
            }
            disk.forceDirectory(directory);
            moved += ahead.isNegative() ? 0 : rewrite(store, move);
            return new Result(ahead, deleted, moved);
        }
    }

    /** Calls {@code rewrite} for each key with a TTL, writes the operations that it adds, and returns their number. */
    private static long rewrite(KeyValueStore store, Rewrite rewrite) throws IOException {
        long count = 0;
        WriteBatch batch = new WriteBatch();
        try (Cursor cursor = store.scan(KeyRange.all())) {
            while (cursor.next()) {
                Optional<Instant> deadline = cursor.expiry();
                if (deadline.isPresent() && rewrite.add(cursor, deadline.get(), batch)) {
                    count++;
                }
                if (WriteBatchInternal.operations(batch).byteSize() >= BATCH_BYTES) {
                    store.write(batch);
                    batch.clear();
                }
            }
        }
        store.write(batch);
        return count;
    }
}
