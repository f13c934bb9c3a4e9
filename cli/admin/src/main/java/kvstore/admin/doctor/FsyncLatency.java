package kvstore.admin.doctor;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import org.HdrHistogram.Histogram;

/**
 * Fsync latency, measured with the write pattern of the WAL: append a small record to a preallocated file, then fsync.
 *
 * @param forces the number of samples
 */
record FsyncLatency(long forces, Duration median, Duration p99) {
    private static final int MAX_FORCES = 300;
    private static final int WARM_UP = 5;
    private static final int RECORD_BYTES = 128;

    /** The initial size of the log. Smaller logs are not preallocated. */
    private static final int BEGIN_BYTES = 64 << 10;

    private static final int DIGITS = 3;

    /**
     * Measures the latency with a temporary file.
     *
     * @param most the time limit; the last fsync may exceed it
     */
    static FsyncLatency measure(Disk disk, Path directory, Duration most) throws IOException {
        Path file = directory.resolve(".kv-doctor-" + ProcessHandle.current().pid());
        disk.create(file).close();
        file.toFile().deleteOnExit(); // in case the program is interrupted
        try (AppendFile log = disk.openLog(file, 0)) {
            return measure(log, most.toNanos());
        } finally {
            disk.delete(file);
        }
    }

    private static FsyncLatency measure(AppendFile log, long maxNanos) throws IOException {
        Histogram histogram = new Histogram(DIGITS);
        byte[] record = new byte[RECORD_BYTES];
        log.append(new byte[BEGIN_BYTES], 0, BEGIN_BYTES);
        long started = System.nanoTime();
        for (int i = -WARM_UP; i < MAX_FORCES; i++) {
            log.append(record, 0, record.length);
            long before = System.nanoTime();
            log.force();
            long after = System.nanoTime();
            if (i >= 0 || after - started > maxNanos) {
                histogram.recordValue(after - before);
            }
            if (after - started > maxNanos) {
                break;
            }
        }
        return new FsyncLatency(
                histogram.getTotalCount(),
                Duration.ofNanos(histogram.getValueAtPercentile(50)),
                Duration.ofNanos(histogram.getValueAtPercentile(99)));
    }
}
