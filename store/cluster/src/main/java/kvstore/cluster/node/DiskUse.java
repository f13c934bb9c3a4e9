package kvstore.cluster.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.io.Disk;
import kvstore.io.FileIdentity;
import kvstore.io.internal.BackgroundThreads;

/**
 * Measures the size of a node's files. If the disk hangs, returns the last result instead of blocking.
 * Thread-safe.
 */
final class DiskUse {
    private static final Executor COUNTING = BackgroundThreads.named("kvstore-disk-use");
    private static final long TIMEOUT_MILLIS = 500;

    private final Path directory;
    private final Disk disk;
    private volatile Usage last = new Usage(0, Map.of());
    private CompletableFuture<Usage> counting = CompletableFuture.completedFuture(last);

    /**
     * Sizes in bytes, each of which counts the hard links to a file once.
     *
     * @param byName the size of each file and subdirectory of the node's directory. That of a replica omits the
     *     Raft log, which a move does not transfer
     */
    record Usage(long bytes, Map<String, Long> byName) {}

    DiskUse(Path directory, Disk disk) {
        this.directory = directory;
        this.disk = disk;
    }

    Usage usage() {
        return count().copy()
                .completeOnTimeout(last, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    /** Runs one measurement at a time, so that a hung disk ties up only one thread. */
    private synchronized CompletableFuture<Usage> count() {
        if (counting.isDone()) {
            counting = CompletableFuture.supplyAsync(this::measure, COUNTING);
        }
        return counting;
    }

    private Usage measure() {
        Map<String, Map<Object, Long>> files = new HashMap<>();
        collect(directory, files);
        Map<Object, Long> all = new HashMap<>();
        Map<String, Long> byName = new HashMap<>();
        files.forEach((name, sizes) -> {
            all.putAll(sizes);
            byName.put(name, sum(sizes));
        });
        last = new Usage(sum(all), byName); // even if the caller has timed out
        return last;
    }

    private static long sum(Map<Object, Long> sizes) {
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Records the size of each file by its identity, under the name of its top-level directory. */
    private void collect(Path place, Map<String, Map<Object, Long>> files) {
        try {
            if (disk.isDirectory(place)) {
                disk.list(place).forEach(name -> collect(place.resolve(name), files));
                return;
            }
            Object file = disk.identity(place)
                    .map(FileIdentity::file)
                    .filter(key -> !key.equals("")) // on Windows, all files have this key
                    .orElse(place);
            Path relative = directory.relativize(place);
            boolean isLog = relative.getNameCount() > 2
                    && !relative.getName(1).toString().equals(HostedGroup.STORE);
            files.computeIfAbsent(isLog ? "" : relative.getName(0).toString(), name -> new HashMap<>())
                    .put(file, disk.size(place));
        } catch (IOException gone) {
            // The file was deleted concurrently, and occupies no space.
        }
    }
}
