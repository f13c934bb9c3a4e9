package kvstore.cluster.peers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import kvstore.cluster.v1.StateChunk;
import kvstore.io.Disk;
import kvstore.io.DiskSpace;

/**
 * The free-space check of one incoming snapshot. A snapshot that does not fit is rejected at its first chunk. The check
 * is repeated for every chunk, because other replicas write to the same disk.
 *
 * <p>Not thread-safe.
 */
public final class SnapshotSpace {
    /** A twentieth of the disk stays free for the node's logs and flushes, up to this size. */
    private static final long MAX_RESERVE_BYTES = 256L << 20;

    private static final int RESERVE_DIVISOR = 20;
    private static final long MEGABYTE = 1 << 20;

    private final Path target;
    private final Disk disk;

    /** The announced size of the snapshot. */
    private long totalBytes;

    private long receivedBytes;

    SnapshotSpace(Path target, Disk disk) {
        this.target = target;
        this.disk = disk;
    }

    /** Returns the space that a snapshot transfer leaves free on a disk of this size. */
    public static long reserveBytes(long diskSizeBytes) {
        return Math.min(diskSizeBytes / RESERVE_DIVISOR, MAX_RESERVE_BYTES);
    }

    /** Returns whether only the reserve is free, so that not even the smallest snapshot fits. */
    public static boolean isExhausted(Path directory, Disk disk) {
        try {
            return disk.space(directory)
                    .filter(space -> space.freeBytes() < reserveBytes(space.sizeBytes()))
                    .isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Accounts for a chunk. Call before writing it.
     *
     * @throws InsufficientSpaceException if the rest of the snapshot does not fit
     */
    void admit(StateChunk chunk) throws IOException {
        totalBytes = Math.max(totalBytes, chunk.getTotalBytes());
        int chunkBytes = chunk.getContent().size();
        Optional<DiskSpace> space = disk.space(target);
        if (space.isPresent()) {
            long neededBytes = Math.max(totalBytes, receivedBytes + chunkBytes)
                    + reserveBytes(space.get().sizeBytes());
            long freeBytes = space.get().freeBytes() + receivedBytes; // once the partial snapshot is deleted
            if (freeBytes < neededBytes) {
                throw shortage(neededBytes, freeBytes);
            }
        }
        receivedBytes += chunkBytes;
    }

    private static InsufficientSpaceException shortage(long neededBytes, long freeBytes) {
        return new InsufficientSpaceException(
                "a snapshot transfer needs " + megabytes(neededBytes) + " of free disk space; free up "
                        + megabytes(neededBytes - freeBytes) + ", and it resumes automatically",
                neededBytes);
    }

    private static String megabytes(long bytes) {
        return String.format(Locale.ROOT, "%,d MiB", (bytes + MEGABYTE - 1) / MEGABYTE);
    }
}
