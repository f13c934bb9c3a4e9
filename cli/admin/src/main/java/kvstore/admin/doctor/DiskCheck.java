package kvstore.admin.doctor;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.Failures;
import kvstore.io.Disk;
import kvstore.io.internal.OverwritingFileSystems;
import kvstore.io.internal.RemoteFileSystems;

/**
 * Checks the file system type, free space and fsync latency of a store's disk.
 *
 * @param type the file system type
 * @param overwrites whether the file system is known to overwrite blocks in place
 */
record DiskCheck(String type, boolean overwrites, long freeBytes, long totalBytes) {
    private static final Duration LONGEST = Duration.ofSeconds(3);

    /** No disk that honours fsync has been observed to be faster than this; tmpfs always is. */
    private static final Duration TOO_FAST = Duration.ofNanos(10_000);

    private static final Duration SLOW = Duration.ofMillis(20);
    private static final Duration VERY_UNEVEN = Duration.ofMillis(200);

    private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");

    private static final long LEAST_FREE = 64L << 20;
    private static final long LITTLE_FREE = 1L << 30;

    static DiskCheck look(Path directory) throws IOException {
        FileStore store = Files.getFileStore(directory);
        return new DiskCheck(
                store.type(), OverwritingFileSystems.hold(directory), store.getUsableSpace(), store.getTotalSpace());
    }

    Finding fileSystem() {
        if (IN_MEMORY.contains(type)) {
            return Finding.warning(
                    "files",
                    type + " keeps files in memory: they are lost when the machine is switched off",
                    "choose a directory on a disk: --data DIR");
        }
        if (RemoteFileSystems.include(type)) {
            return Finding.warning(
                    "files",
                    type + " may be a network file system, where locks and fsync were never tested",
                    "choose a directory on a local disk: --data DIR");
        }
        if (type.startsWith("overlay")) {
            return Finding.note(
                    "files",
                    "overlay is a container's own file system: its files are deleted with the container",
                    "mount a volume for the data, and name it: --data DIR");
        }
        return overwrites
                ? Finding.fine("files", type + " overwrites blocks in place: the log is mapped into memory")
                : Finding.note(
                        "files",
                        type + " may not overwrite blocks in place, so the log is written with system calls",
                        "nothing to do; on ext4, writes that do not wait for an fsync are a little faster");
    }

    /** @param storeBytes the current size of the store's files */
    Finding space(long storeBytes) {
        String found = ByteSize.rounded(freeBytes) + " of " + ByteSize.rounded(totalBytes) + " are free";
        String store = storeBytes == 0 ? "" : "; the store takes " + ByteSize.rounded(storeBytes);
        Finding finding;
        if (freeBytes < LEAST_FREE) {
            finding = Finding.problem("space", found + store, "free some space before you write; reading needs none");
        } else if (freeBytes < Math.max(LITTLE_FREE, storeBytes)) {
            finding = Finding.warning(
                    "space",
                    found + store,
                    "free some space: recovery and compaction write new files before they delete old ones");
        } else {
            finding = Finding.fine("space", found + store);
        }
        return finding.with("free_bytes", freeBytes).with("store_bytes", storeBytes);
    }

    /**
     * Measures the fsync latency of a test file, then fsyncs the directory as a store does. The directory must be
     * writable.
     */
    Finding force(Disk disk, Path directory) {
        try {
            FsyncLatency latency = FsyncLatency.measure(disk, directory, LONGEST);
            disk.forceDirectory(directory);
            return judge(latency);
        } catch (IOException e) {
            return Finding.problem(
                    "force",
                    "a store cannot write there: " + Failures.message(e),
                    "correct that, or choose another directory: --data DIR");
        }
    }

    Finding judge(FsyncLatency latency) {
        String found = String.format(
                Locale.ROOT,
                "%,d fsyncs: p50 %s, p99 %s; one thread can write %,d times a second",
                latency.forces(),
                time(latency.median()),
                time(latency.p99()),
                Duration.ofSeconds(1).toNanos() / Math.max(1, latency.median().toNanos()));
        return severity(latency, found)
                .with("force_p50_nanos", latency.median().toNanos())
                .with("force_p99_nanos", latency.p99().toNanos())
                .with("forces", latency.forces());
    }

    private Finding severity(FsyncLatency latency, String found) {
        if (latency.median().compareTo(TOO_FAST) < 0) {
            return Finding.warning(
                    "force",
                    found + "; that is too fast to be a disk, so fsync probably does nothing",
                    IN_MEMORY.contains(type)
                            ? "choose a directory on a disk: --data DIR"
                            : "check whether libeatmydata or a virtual disk ignores fsync; if so, a power loss may cost"
                                    + " acknowledged writes");
        }
        if (latency.median().compareTo(SLOW) > 0) {
            return Finding.warning(
                    "force",
                    found + "; that is slow",
                    "write with several threads or in batches, which share an fsync; or use --durability interval,"
                            + " if a power loss may cost the last second");
        }
        if (latency.p99().compareTo(VERY_UNEVEN) > 0) {
            return Finding.note(
                    "force",
                    found + "; some are slow",
                    "another program may be using the disk; run 'kv doctor' again later");
        }
        return Finding.fine("force", found);
    }

    private static String time(Duration time) {
        return time.toNanos() < 1_000_000
                ? String.format(Locale.ROOT, "%.1f µs", time.toNanos() / 1e3)
                : String.format(Locale.ROOT, "%.1f ms", time.toNanos() / 1e6);
    }
}
