package kvstore.net.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.internal.ExpiryClock;
import kvstore.internal.WriteBatchInternal;
import kvstore.net.v1.Event;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Write;
import kvstore.net.watches.RecentChanges;
import kvstore.net.watches.RecentChanges.Made;
import kvstore.net.watches.VersionedEntries;
import kvstore.net.watches.WatchedEntries;
import kvstore.net.watches.WatchedKeys;
import kvstore.txn.CommitTracker;
import kvstore.txn.Lagged;
import org.jspecify.annotations.Nullable;

/**
 * Orders the changes made to a store through its server. Each change gets a revision, which becomes the version of its
 * keys.
 *
 * <p>Revisions are not persisted. They start at the server's start time in microseconds, so they exceed those of
 * earlier runs. After a restart, conditions on old versions always fail, and watches are reset.
 *
 * <p><b>Threads.</b> Any; writes are serialized.
 */
public final class ServedChanges implements WatchedEntries {
    /** How long changes are retained after the last watcher disconnects, so that it can resume. */
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final int EXACT_VERSIONS_BYTES = 4 << 20;

    private final KeyValueStore store;
    private final String group;
    private final EntryVersions versions;
    private final ChangeStamps stamps = new ChangeStamps();
    private final Expirations expirations = new Expirations();
    private final CommitTracker commits = new CommitTracker();

    /** The validated transactions that are queued, by the identity of their writes. */
    private final Map<Write, CommitTracker.Commit> queued = Collections.synchronizedMap(new IdentityHashMap<>());

    /**
     * Held during writes, so that a scan corresponds to one revision. Fair, because back-to-back writes could starve
     * scans.
     */
    private final ReentrantLock order = new ReentrantLock(true);

    /** Reused, because a new one would be copied each time it doubles. Guarded by order. */
    private final WriteBatch batch = new WriteBatch();

    /** Guarded by order. */
    private long revision;

    /** {@code null} if there has been no watcher for a while. Written under order. */
    private volatile @Nullable RecentChanges recent;

    private volatile long lastWatchNanos;

    /** Completes with the next change. */
    private final AtomicReference<@Nullable CompletableFuture<@Nullable Void>> next = new AtomicReference<>();

    public ServedChanges(KeyValueStore store) {
        this.store = store;
        this.revision = TimeUnit.MILLISECONDS.toMicros(
                ExpiryClock.of(store).monotonicTime().toEpochMilli());
        this.group = "server-" + revision;
        this.versions = new EntryVersions(revision, EXACT_VERSIONS_BYTES);
    }

    private long now() {
        return Lagged.steadyNow(store);
    }

    KeyValueStore store() {
        return store;
    }

    public EntryVersions versions() {
        return versions;
    }

    public ChangeStamps stamps() {
        return stamps;
    }

    CommitTracker commits() {
        return commits;
    }

    /** Makes a write conditional on a validated transaction. The group that takes the write closes the commit. */
    void expect(Write write, CommitTracker.Commit commit) {
        queued.put(write, commit);
    }

    private CommitTracker.@Nullable Commit take(Write write) {
        return queued.isEmpty() ? null : queued.remove(write); // spares plain writes the identity hash
    }

    /**
     * Writes a group while holding the write lock.
     *
     * @param write fills the group and writes it
     * @return the result of {@code write}
     */
    <T> T write(Function<WriteGroup, T> write) {
        order.lock();
        try {
            WriteGroup group = new WriteGroup(store, versions, stamps, expirations, revision, this::take, batch);
            try {
                return write.apply(group);
            } finally {
                batch.clear();
                group.release();
                note(group);
            }
        } finally {
            order.unlock();
        }
    }

    private void note(WriteGroup group) {
        revision = group.revision();
        group.publishVersions();
        commits.written(group::sortedKeys);
        if (group.isWritten()) {
            tell(group.made());
        } else {
            resetWatches();
        }
    }

    private void resetWatches() {
        if (recent != null) {
            recent = new RecentChanges(++revision, RecentChanges.MAX_BYTES);
            wake();
        }
    }

    /** As {@link kvstore.net.StoreService#clear}. Versions need no update, because an absent key has none. */
    public boolean clear() throws IOException {
        order.lock();
        try {
            stamps.begin(existing(stamps.keys()));
            boolean isCleared = Clearing.clear(store);
            if (isCleared) {
                expirations.settledAll();
            }
            return isCleared;
        } finally { // a batch that has failed may be visible too
            stamps.end();
            commits.written(WriteBatchInternal.operations(Clearing.rangeDeletion()));
            resetWatches();
            order.unlock();
        }
    }

    private List<ByteString> existing(List<ByteString> keys) throws IOException {
        List<ByteString> existing = new ArrayList<>();
        for (ByteString key : keys) {
            if (store.get(key.toByteArray()) != null) {
                existing.add(key);
            }
        }
        return existing;
    }

    /** Notifies watchers of keys that have expired, and stops tracking ranges that have been unwatched for too long. */
    void lookAtClock() {
        if (expirations.isEmpty()) {
            return;
        }
        order.lock();
        try {
            List<Made> expired = new ArrayList<>();
            for (ByteString key : expirations.take(now())) {
                expired.add(Made.byExpiry(++revision, key));
            }
            tell(expired);
            expirations.forgetUnwatched(System.nanoTime() - KEPT_NANOS);
        } finally {
            order.unlock();
        }
    }

    private void tell(List<Made> made) {
        RecentChanges known = recent;
        if (known != null && !made.isEmpty()) {
            if (expirations.isFollowing() || System.nanoTime() - lastWatchNanos < KEPT_NANOS) {
                known.add(made, now());
                wake();
            } else {
                recent = null;
                wake(); // releases any waiter
            }
        }
    }

    private void wake() {
        CompletableFuture<@Nullable Void> awaited = next.getAndSet(null);
        if (awaited != null) {
            awaited.complete(null);
        }
    }

    /**
     * Starts retaining changes for a new watcher of these keys.
     *
     * @return a cursor over the current entries, for {@link Expirations#found}
     */
    Cursor follow(WatchedKeys keys) throws IOException {
        order.lock();
        try {
            Cursor current = store.scan(keys.range());
            expirations.follow(keys, revision);
            if (recent == null) {
                recent = new RecentChanges(revision, RecentChanges.MAX_BYTES);
            }
            return current;
        } finally {
            order.unlock();
        }
    }

    void unfollow(WatchedKeys keys) {
        long now = System.nanoTime();
        lastWatchNanos = now;
        expirations.unfollow(keys, now);
    }

    Expirations expirations() {
        return expirations;
    }

    @Override
    public String group() {
        return group;
    }

    @Override
    public RecentChanges changes() {
        RecentChanges known = recent;
        if (known == null) {
            throw new IllegalStateException("there are no watches, so no changes are retained");
        }
        return known;
    }

    @Override
    public CompletableFuture<?> next() {
        CompletableFuture<@Nullable Void> awaited = new CompletableFuture<>();
        CompletableFuture<@Nullable Void> before = next.compareAndExchange(null, awaited);
        return before == null ? awaited : before;
    }

    @Override
    public VersionedEntries read(KeyRange range) throws IOException {
        order.lock();
        try {
            return new Entries(store.scan(range), versions, revision);
        } finally {
            order.unlock();
        }
    }

    private record Entries(Cursor cursor, EntryVersions versions, long revision) implements VersionedEntries {
        @Override
        public @Nullable Event next() throws IOException {
            if (!cursor.next()) {
                return null;
            }
            ByteString key = ByteString.copyFrom(cursor.key());
            return Event.newBuilder()
                    .setKey(key)
                    .setValue(UnsafeByteOperations.unsafeWrap(cursor.value()))
                    .setVersion(Math.min(versions.of(key), revision)) // the key may have a newer version by now
                    .build();
        }

        @Override
        public void close() throws IOException {
            cursor.close();
        }
    }

    @Override
    public @Nullable Failure refusal(int slots) {
        return null;
    }

    @Override
    public boolean hasAllFrom(long ageNanos) {
        return true;
    }
}
