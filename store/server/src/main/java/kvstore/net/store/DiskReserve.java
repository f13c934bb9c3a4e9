package kvstore.net.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import kvstore.StoreOptions;
import kvstore.io.DiskSpace;
import kvstore.net.link.Failures;
import kvstore.net.link.LimitLog;
import kvstore.net.v1.Change;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Keeps the last free space of a single server's disk for deletions, by refusing puts. A deletion must be logged, flushed
 * and compacted before it frees anything, and a store whose write has failed accepts none.
 *
 * <p>Thread-safe.
 */
public final class DiskReserve {
    /** For a store whose disk is unknown. */
    public static final DiskReserve NONE = new DiskReserve(Optional::empty, 0, () -> 0);

    /** For the output of a compaction. */
    private static final long COMPACTION_BYTES = 256 << 20;

    /** A put is written to the log, to a table, and perhaps to the change log for standbys. */
    private static final int COPIES = 3;

    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Gauge gauge;
    private final long wantedBytes;
    private final LongSupplier nanoTime;
    private final LimitLog log = new LimitLog(LoggerFactory.getLogger(DiskReserve.class)::warn);

    // Guarded by this.
    private long nextNanos;

    /** The free space above the reserve, less what the puts since the last measurement may take. */
    private long spareBytes;

    private @Nullable Failure refusal;

    interface Gauge {
        Optional<DiskSpace> read() throws IOException;
    }

    DiskReserve(Gauge gauge, long wantedBytes, LongSupplier nanoTime) {
        this.gauge = gauge;
        this.wantedBytes = wantedBytes;
        this.nanoTime = nanoTime;
        this.nextNanos = nanoTime.getAsLong();
    }

    /** Returns the reserve for the store in a directory, which also covers the flush of its memtables. */
    public static DiskReserve of(Path directory, StoreOptions options) {
        return new DiskReserve(
                () -> options.disk().space(directory),
                COMPACTION_BYTES + 2 * options.memtableBytes(),
                System::nanoTime);
    }

    /** Returns why a write is refused now, or {@code null} if it is accepted. */
    public @Nullable Failure refusalOf(Write write) {
        if (wantedBytes > 0) {
            for (int i = 0; i < write.getChangesCount(); i++) {
                if (write.getChanges(i).getKind() == Change.Kind.PUT) {
                    return take((long) COPIES * write.getSerializedSize());
                }
            }
        }
        return null;
    }

    private synchronized @Nullable Failure take(long bytes) {
        long now = nanoTime.getAsLong();
        if (now - nextNanos >= 0 || (refusal == null && spareBytes < bytes)) {
            nextNanos = now + INTERVAL_NANOS;
            try {
                measure();
            } catch (IOException e) {
                log.warn("the free disk space could not be measured: {}", e.getMessage());
            }
        }
        spareBytes -= refusal == null ? bytes : 0;
        return refusal;
    }

    private void measure() throws IOException {
        DiskSpace space = gauge.read().orElse(new DiskSpace(Long.MAX_VALUE, Long.MAX_VALUE));
        long reserveBytes = Math.min(wantedBytes, space.sizeBytes() / 3);
        spareBytes = space.freeBytes() - reserveBytes;
        refusal = null;
        if (spareBytes < 0) {
            String message = "only deletes are accepted, because the disk has less than " + (reserveBytes >> 20)
                    + " MiB free; free up space, or delete keys";
            log.warn("{}", message);
            refusal = Failures.of(Reason.DISK_FULL, message);
        }
    }
}
