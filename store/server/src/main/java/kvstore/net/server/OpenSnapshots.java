package kvstore.net.server;

import java.io.Closeable;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import kvstore.Snapshot;
import kvstore.net.Caller;
import kvstore.net.RefusedException;
import kvstore.net.VersionedSnapshot;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.SnapshotLease;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The registry of client snapshots. Each has a lease, renewed by every use, so that a client that disappears does not
 * pin old data on disk forever. A snapshot belongs to the user who opened it: {@link #ownedBy} hides it from all
 * others. A snapshot that the {@link ReaderBudget} evicts is closed early.
 *
 * <p><b>Threads.</b> Any. Closing a snapshot may wait for the disk.
 */
public final class OpenSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger(OpenSnapshots.class);
    private static final SecureRandom RANDOM = new SecureRandom();

    /** The estimated heap usage of a snapshot and its registration. */
    private static final int SNAPSHOT_BYTES = 1 << 10;

    /** The number of evicted snapshots whose error still names that cause. */
    private static final int MAX_EVICTED = 10_000;

    private static final class Held implements Closeable {
        private final AtomicInteger references = new AtomicInteger(1);
        private final Snapshot snapshot;
        private final String owner;
        private volatile ReaderBudget.@Nullable Reader reader;
        // Changed by every thread that uses the snapshot.
        private volatile long usedNanos;

        private Held(Snapshot snapshot, String owner, long usedNanos) {
            this.snapshot = snapshot;
            this.owner = owner;
            this.usedNanos = usedNanos;
        }

        /** Releases one reference. */
        @Override
        public void close() throws IOException {
            if (references.decrementAndGet() == 0) {
                snapshot.close();
            }
        }
    }

    private final Duration lease;
    private final LongSupplier nanoTime;
    private final ReaderBudget budget;
    private final Map<Long, Held> held;

    /** The IDs of the most recently evicted snapshots, oldest first. Guarded by itself. */
    private final Set<Long> evicted;

    private final String owner;
    private final ReaderBudget.Connection connection;

    /** @param nanoTime the clock, such as {@link System#nanoTime} */
    public OpenSnapshots(Duration lease, LongSupplier nanoTime, ReaderBudget budget) {
        this.lease = lease;
        this.nanoTime = nanoTime;
        this.budget = budget;
        this.held = new ConcurrentHashMap<>();
        this.evicted = new LinkedHashSet<>();
        this.owner = "";
        this.connection = new ReaderBudget.Connection("", false);
    }

    private OpenSnapshots(OpenSnapshots all, String owner, ReaderBudget.Connection connection) {
        this.lease = all.lease;
        this.nanoTime = all.nanoTime;
        this.budget = all.budget;
        this.held = all.held;
        this.evicted = all.evicted;
        this.owner = owner;
        this.connection = connection;
    }

    /**
     * Returns a view that uses, renews and closes only the snapshots of the caller's user, on whichever connection they
     * were opened.
     *
     * @param address identifies the connection to which the budget attributes new readers
     */
    OpenSnapshots ownedBy(Caller caller, Object address) {
        String name = caller.claim().name();
        return new OpenSnapshots(
                this, caller.isUser() ? "user/" + name : name, new ReaderBudget.Connection(address, caller.isNode()));
    }

    ReaderBudget budget() {
        return budget;
    }

    /** Registers a reader of this view's connection; see {@link ReaderBudget#open}. */
    ReaderBudget.Reader openReader(long bytes, Runnable eviction) {
        return budget.open(connection, bytes, eviction);
    }

    SnapshotLease add(Snapshot snapshot) {
        Held added = new Held(snapshot, owner, nanoTime.getAsLong());
        long id = register(added);
        SnapshotLease reply = lease(id).toBuilder()
                .addAllReadPoints(VersionedSnapshot.readPointsOf(snapshot))
                .build();
        added.reader = openReader(SNAPSHOT_BYTES, () -> evict(id));
        budget.check();
        return reply;
    }

    /** IDs are random, so that one from before a restart never matches a new snapshot, and users cannot guess them. */
    private long register(Held added) {
        long id;
        do {
            id = RANDOM.nextLong(1, Long.MAX_VALUE);
        } while (held.putIfAbsent(id, added) != null);
        return id;
    }

    private void evict(long id) {
        synchronized (evicted) {
            evicted.add(id);
            if (evicted.size() > MAX_EVICTED) {
                evicted.remove(evicted.iterator().next());
            }
        }
        try {
            release(id);
        } catch (IOException | RuntimeException e) {
            LOG.warn("a snapshot was not closed properly; the store may keep old files until it is opened again", e);
        }
    }

    /**
     * Finds a snapshot, and renews its lease.
     *
     * @throws RefusedException if it was closed or evicted, was not renewed in time, or belongs to another user
     */
    Snapshot use(long id) throws RefusedException {
        Held found = extendLease(id);
        ReaderBudget.Reader reader = found.reader;
        if (reader != null) {
            reader.touch();
        }
        return found.snapshot;
    }

    /**
     * Keeps a snapshot open for a scan, which may outlive the snapshot's lease. Close the result once.
     *
     * @return {@code null} if the snapshot is closed
     */
    @Nullable
    Closeable retain(long id) {
        Held found = findOwn(id);
        return found != null && found.references.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0 ? found : null;
    }

    private Held extendLease(long id) throws RefusedException {
        Held found = findOwn(id);
        if (found == null) {
            synchronized (evicted) {
                if (evicted.contains(id)) {
                    throw budget.evicted();
                }
            }
            throw new RefusedException(
                    Reason.SNAPSHOT_GONE,
                    "the snapshot no longer exists: it was closed, or its lease was not renewed for "
                            + lease.toSeconds() + " s; take another one");
        }
        found.usedNanos = nanoTime.getAsLong();
        return found;
    }

    /** Renews a lease. This is no read for the budget, because clients also renew the snapshots that they have leaked. */
    SnapshotLease renew(long id) throws RefusedException {
        extendLease(id);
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
            ReaderBudget.Reader reader = found.reader;
            if (reader != null) {
                reader.close();
            }
            found.close();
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
