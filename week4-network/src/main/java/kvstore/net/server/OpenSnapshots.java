package kvstore.net.server;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import kvstore.Snapshot;
import kvstore.net.Caller;
import kvstore.net.RefusedException;
import kvstore.net.VersionedSnapshot;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.SnapshotLease;
import org.jspecify.annotations.Nullable;

/**
 * The registry of client snapshots. Each has a lease, renewed by every use, so that a client that disappears does not
 * pin old data on disk forever. A snapshot belongs to the user who opened it: {@link #ownedBy} hides it from all
 * others.
 *
 * <p><b>Threads.</b> Any. Closing a snapshot may wait for the disk.
 */
public final class OpenSnapshots {
    private static final SecureRandom RANDOM = new SecureRandom();

    private static final class Held {
        private final Snapshot snapshot;
        private final String owner;
        // Changed by every thread that uses the snapshot.
        private volatile long usedNanos;

        private Held(Snapshot snapshot, String owner, long usedNanos) {
            this.snapshot = snapshot;
            this.owner = owner;
            this.usedNanos = usedNanos;
        }
    }

    private final Duration lease;
    private final LongSupplier nanoTime;
    private final Map<Long, Held> held;
    private final String owner;

    /** @param nanoTime the clock, such as {@link System#nanoTime} */
    public OpenSnapshots(Duration lease, LongSupplier nanoTime) {
        this(lease, nanoTime, new ConcurrentHashMap<>(), "");
    }

    private OpenSnapshots(Duration lease, LongSupplier nanoTime, Map<Long, Held> held, String owner) {
        this.lease = lease;
        this.nanoTime = nanoTime;
        this.held = held;
        this.owner = owner;
    }

    /**
     * Returns a view that uses, renews and closes only the snapshots of the caller's user, on whichever connection they
     * were opened.
     */
    OpenSnapshots ownedBy(Caller caller) {
        String name = caller.claim().name();
        return new OpenSnapshots(lease, nanoTime, held, caller.isUser() ? "user/" + name : name);
    }

    SnapshotLease add(Snapshot snapshot) {
        Held added = new Held(snapshot, owner, nanoTime.getAsLong());
        // Random, so that an ID from before a restart never matches a new snapshot, and other users cannot guess it.
        long id;
        do {
            id = RANDOM.nextLong(1, Long.MAX_VALUE);
        } while (held.putIfAbsent(id, added) != null);
        return lease(id).toBuilder()
                .addAllReadPoints(VersionedSnapshot.readPointsOf(snapshot))
                .build();
    }

    /**
     * Finds a snapshot, and renews its lease.
     *
     * @throws RefusedException if it was closed, was not renewed in time, or belongs to another user
     */
    Snapshot use(long id) throws RefusedException {
        Held found = findOwn(id);
        if (found == null) {
            throw new RefusedException(
                    Reason.SNAPSHOT_GONE,
                    "the snapshot no longer exists: it was closed, or its lease was not renewed for "
                            + lease.toSeconds() + " s; take another one");
        }
        found.usedNanos = nanoTime.getAsLong();
        return found.snapshot;
    }

    SnapshotLease renew(long id) throws RefusedException {
        use(id);
        return lease(id);
    }

    private @Nullable Held findOwn(long id) {
        Held found = held.get(id);
        return found != null && found.owner.equals(owner) ? found : null;
    }

    /** Closes a snapshot, unless it is already closed or belongs to another user. */
    void close(long id) throws IOException {
        if (findOwn(id) != null) {
            release(id);
        }
    }

    private void release(long id) throws IOException {
        Held found = held.remove(id);
        if (found != null) {
            found.snapshot.close();
        }
    }

    /** Closes the snapshots whose lease has expired. */
    public void closeExpired() throws IOException {
        long now = nanoTime.getAsLong();
        close(held.entrySet().stream()
                .filter(entry -> now - entry.getValue().usedNanos > lease.toNanos())
                .map(Map.Entry::getKey)
                .toList());
    }

    public void closeAll() throws IOException {
        close(new ArrayList<>(held.keySet()));
    }

    int count() {
        return held.size();
    }

    private void close(List<Long> ids) throws IOException {
        IOException first = null;
        for (long id : ids) {
            try {
                release(id);
            } catch (IOException e) {
                first = first(first, e);
            }
        }
        if (first != null) {
            throw first;
        }
    }

    private static IOException first(@Nullable IOException first, IOException next) {
        if (first == null) {
            return next;
        }
        first.addSuppressed(next);
        return first;
    }

    private SnapshotLease lease(long id) {
        return SnapshotLease.newBuilder()
                .setSnapshot(id)
                .setLeaseMillis(lease.toMillis())
                .build();
    }
}
