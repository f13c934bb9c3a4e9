package kvstore.cluster.peers;

import static kvstore.cluster.contacts.TimingOption.REPAIR_STALL_TIMEOUT;
import static kvstore.cluster.contacts.TimingOption.SNAPSHOT_RETRY_DELAY;
import static kvstore.cluster.contacts.TimingOption.SNAPSHOT_STALL_TIMEOUT;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.group.SnapshotWriteException;
import kvstore.cluster.group.StateSource;
import kvstore.cluster.v1.Member;
import kvstore.io.Disk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches a replica's snapshots from the leader. If a snapshot does not fit on the disk, the fetch reports the shortage
 * and blocks until there is enough free space. Failing instead would make the leader take a checkpoint for a new
 * attempt several times a second.
 *
 * <p><b>Threads.</b> One fetch at a time; any thread may call {@link #shortage}.
 */
public final class SnapshotFetcher implements StateSource {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotFetcher.class);
    private static final long POLL_MILLIS = 100;

    private final String group;
    private final Contacts contacts;
    private final Disk disk;
    private final Supplier<Optional<String>> leader;

    /** Changed by the fetching thread. */
    private volatile String shortage = "";

    /** @param leader returns the ID of the group's leader, if one is known */
    public SnapshotFetcher(String group, Contacts contacts, Disk disk, Supplier<Optional<String>> leader) {
        this.group = group;
        this.contacts = contacts;
        this.disk = disk;
        this.leader = leader;
    }

    /** Returns a message with the missing disk space while a fetch waits for it; otherwise an empty string. */
    public String shortage() {
        return shortage;
    }

    @Override
    public void fetch(Member from, Path directory, CompletableFuture<?> cancelled) throws IOException {
        BooleanSupplier hasOtherLeader =
                () -> leader.get().filter(id -> !id.equals(from.getId())).isPresent();
        for (boolean isLogged = false; ; isLogged = true) {
            try {
                contacts.partitions().check(from.getId());
                SnapshotTransfer.fetch(
                        from,
                        contacts,
                        group,
                        directory,
                        disk,
                        cancelled,
                        contacts.timing().get(SNAPSHOT_STALL_TIMEOUT),
                        hasOtherLeader);
                return;
            } catch (InsufficientSpaceException e) {
                deletePartialSnapshot(directory);
                shortage = String.valueOf(e.getMessage());
                if (!isLogged) {
                    LOG.warn("the replica of group {} cannot catch up: {}", group, shortage);
                }
                awaitSpace(e, directory, () -> cancelled.isDone() || hasOtherLeader.getAsBoolean());
            } finally {
                shortage = "";
            }
        }
    }

    /**
     * Fetches a snapshot for a repair, from any replica. Fails instead of waiting for free space, because the log cannot
     * be compacted during a repair. Also fails if the source hangs, so that the caller can try another.
     */
    public void fetchOnce(Member from, Path directory, CompletableFuture<?> cancelled) throws IOException {
        contacts.partitions().check(from.getId());
        SnapshotTransfer.fetch(
                from,
                contacts,
                group,
                directory,
                disk,
                cancelled,
                contacts.timing().get(REPAIR_STALL_TIMEOUT),
                () -> true);
    }

    private void deletePartialSnapshot(Path directory) throws SnapshotWriteException {
        try {
            for (String name : disk.list(directory)) {
                disk.delete(directory.resolve(name));
            }
        } catch (IOException e) {
            throw new SnapshotWriteException(e);
        }
    }

    /**
     * Blocks until the space is free, or until the retry delay has passed, because the snapshot may have shrunk.
     *
     * @param isObsolete returns whether to give up; a new leader may still have the entries that the replica needs
     */
    private void awaitSpace(InsufficientSpaceException refusal, Path directory, BooleanSupplier isObsolete)
            throws IOException {
        long started = System.nanoTime();
        do {
            RetryDelay.millis(POLL_MILLIS, "there was space for a snapshot");
            if (isObsolete.getAsBoolean()) {
                throw refusal;
            }
        } while (!contacts.timing().hasElapsed(SNAPSHOT_RETRY_DELAY, started)
                && disk.space(directory)
                        .filter(space -> space.freeBytes() < refusal.neededBytes())
                        .isPresent());
    }
}
