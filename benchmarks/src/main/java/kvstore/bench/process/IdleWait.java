package kvstore.bench.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import kvstore.base.FileTree;

/**
 * Waits for a store to become idle after a write workload. Flushes and compactions are considered finished when the
 * size of its files has been stable for a while.
 *
 * @param stillMillis how long the size must be stable
 * @param mostMillis the timeout, since some stores never become idle
 */
public record IdleWait(long stillMillis, long mostMillis) {
    private static final long LOOKS = 10;
    private static final long LONGEST_STILL_MILLIS = 1_500;
    private static final long BYTES_PER_MILLI = 70_000;
    private static final long LONGEST_MILLIS = 10_000;

    /**
     * Creates a wait that ends once the store's size has been stable for 1.5 s, or times out after 10 s. Some stores
     * start cleanup only after one second without writes. Both durations are scaled down for less than 100 MB of keys
     * and values.
     */
    public static IdleWait after(long bytes) {
        long still = Math.min(LONGEST_STILL_MILLIS, bytes / BYTES_PER_MILLI);
        return new IdleWait(still, still * LONGEST_MILLIS / LONGEST_STILL_MILLIS);
    }

    /** Waits until the store is idle and returns the size of its files. */
    public long await(Path store) throws IOException, InterruptedException {
        long started = System.nanoTime();
        long changed = started;
        long bytes = FileTree.bytes(store);
        while (millisSince(changed) < stillMillis && millisSince(started) < mostMillis) {
            Thread.sleep(Math.max(1, stillMillis / LOOKS));
            long now = FileTree.bytes(store);
            if (now != bytes) {
                bytes = now;
                changed = System.nanoTime();
            }
        }
        return bytes;
    }

    /**
     * Runs {@code sync} to write back all dirty pages, including those of earlier processes. Otherwise the writeback
     * would compete with the fsync workloads and make a store look slow. Does nothing if the command is unavailable.
     */
    public static void ofDisk() throws InterruptedException {
        try {
            Program.of("sync").runSilently();
        } catch (IOException e) {
            // no sync command on this system
        }
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }
}
