package kvstore.cluster.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import kvstore.io.BackgroundThreads;
import kvstore.io.Disk;
import kvstore.io.FileIdentity;

/**
 * Measures the total size of a node's files. If the disk hangs, returns the last result instead of blocking.
 * Thread-safe.
 */
final class DiskUse {
    private static final Executor COUNTING = BackgroundThreads.named("kvstore-disk-use");
    private static final long TIMEOUT_MILLIS = 500;

    private final Path directory;
    private final Disk disk;
    private CompletableFuture<Long> counting = CompletableFuture.completedFuture(0L);
    private volatile long last;

    DiskUse(Path directory, Disk disk) {
        this.directory = directory;
        this.disk = disk;
    }

    long bytes() {
        last = count().copy()
                .completeOnTimeout(last, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .join();
        return last;
    }

    /** Runs one measurement at a time, so that a hung disk ties up only one thread. */
    private synchronized CompletableFuture<Long> count() {
        if (counting.isDone()) {
            counting = CompletableFuture.supplyAsync(() -> bytesIn(directory, new HashSet<>()), COUNTING);
        }
        return counting;
    }

    /** Counts the hard links to a file once. Tolerates files that are deleted concurrently. */
    private long bytesIn(Path place, Set<Object> counted) {
        try {
            if (!disk.isDirectory(place)) {
                Object file = disk.identity(place)
                        .map(FileIdentity::file)
                        .filter(key -> !key.equals("")) // on Windows, all files have this key
                        .orElse(place);
                return counted.add(file) ? disk.size(place) : 0;
            }
            long bytes = 0;
            for (String name : disk.list(place)) {
                bytes += bytesIn(place.resolve(name), counted);
            }
            return bytes;
        } catch (IOException gone) {
            return 0;
        }
    }
}
