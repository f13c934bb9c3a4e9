package kvstore.net.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import kvstore.Entry;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.codec.ExpiringValue;
import kvstore.codec.Operations;
import kvstore.internal.ExpiryClock;
import kvstore.internal.WriteBatchInternal;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;
import kvstore.net.watches.RecentChanges.Made;
import kvstore.txn.Lagged;
import org.jspecify.annotations.Nullable;

/**
 * The {@link WriteTarget} of a single server: its store, overlaid with the batch that a {@link WriteGroup} is building.
 *
 * <p>Its clock and deadlines are in {@linkplain Lagged steady time}.
 *
 * <p><b>Threads.</b> One.
 */
final class PendingBatch implements WriteTarget<PendingBatch.Value> {
    record Value(ByteString value, long version, long deadlineMillis) implements VersionedValue {}

    /**
     * One operation of the batch.
     *
     * @param value {@code null} for a delete
     * @param onCondition whether the write had a condition on this key
     */
    private record Operation(ByteString key, @Nullable Value value, long version, boolean onCondition) {}

    /** The cache of a write's reads exceeds this by one value at most. */
    private static final int MAX_CACHED_BYTES = 4 << 20;

    private static final int CACHED_ENTRY_BYTES = 128;
    private static final Value ABSENT = new Value(ByteString.EMPTY, -1, VersionedValue.NEVER);

    private final KeyValueStore store;
    private final EntryVersions versions;
    private final Expirations expirations;
    private final boolean watched;
    private final WriteBatch batch;
    private final List<Made> made = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();

    /**
     * The last operation on each key, among the first {@link #indexed}. Filled on demand, because blind writes never
     * read it.
     */
    private final Map<ByteString, Operation> latest = new HashMap<>();

    private int indexed;

    /** The keys of the first {@link #sorted} operations. Filled on demand, because only transactions read it. */
    private final NavigableSet<byte[]> sortedKeys = new TreeSet<>(Arrays::compareUnsigned);

    private int sorted;
    private long revision;

    /** The earliest deadline of the stored entries that the writes have found live. */
    private long validUntil = Long.MAX_VALUE;

    // State of the current write.
    private @Nullable Snapshot snapshot;
    private long clockMillis;
    private Set<ByteString> conditionKeys = Set.of();

    /** What the current write has read from the snapshot. Its conditions, checks and changes each look up the same keys. */
    private final Map<ByteString, Value> cached = new HashMap<>();

    private long cachedBytes;

    /** @param revision the last revision before this batch */
    PendingBatch(
            KeyValueStore store, EntryVersions versions, Expirations expirations, long revision, WriteBatch empty) {
        this.batch = empty;
        this.store = store;
        this.versions = versions;
        this.expirations = expirations;
        this.watched = !expirations.isEmpty();
        this.revision = revision;
    }

    /**
     * Starts a write and reads the clock for it. Watched keys that have expired by then get their revisions first, so
     * watchers receive an expiry before the write that replaces the key.
     *
     * @param view a snapshot taken before this call, which hides no key that expires later; {@code null} for a blind
     *     write
     */
    void begin(Write write, @Nullable Snapshot view) {
        snapshot = view;
        clearCache();
        conditionKeys = write.getConditionsCount() == 0 ? Set.of() : new HashSet<>();
        for (int i = 0; i < write.getConditionsCount(); i++) {
            conditionKeys.add(write.getConditions(i).getKey());
        }
        if (view != null || watched) {
            clockMillis = Lagged.steadyNow(store);
        }
        if (watched) {
            for (ByteString key : expirations.take(clockMillis)) {
                made.add(Made.byExpiry(++revision, key));
            }
        }
    }

    @Override
    public long clockMillis() {
        return clockMillis;
    }

    @Override
    public @Nullable Value find(ByteString key) throws IOException {
        for (; indexed < operations.size(); indexed++) {
            latest.put(operations.get(indexed).key, operations.get(indexed));
        }
        Operation pending = latest.get(key);
        Value current = pending == null ? stored(key) : pending.value;
        return current == null || current.isExpired(clockMillis) ? null : current;
    }

    private @Nullable Value stored(ByteString key) throws IOException {
        Value value = cached.get(key);
        if (value == null) {
            if (cachedBytes > MAX_CACHED_BYTES) {
                clearCache();
            }
            value = Objects.requireNonNullElse(read(key), ABSENT);
            cached.put(key, value);
            cachedBytes += CACHED_ENTRY_BYTES + value.value.size();
        }
        return value.version == ABSENT.version ? null : value;
    }

    private void clearCache() {
        cached.clear();
        cachedBytes = 0;
    }

    private @Nullable Value read(ByteString key) throws IOException {
        if (key.isEmpty()) {
            return null;
        }
        Snapshot view = Objects.requireNonNull(snapshot);
        Lagged<Optional<Entry>> found = Lagged.read(store, () -> Optional.ofNullable(view.find(key.toByteArray())));
        Entry entry = found.value().orElse(null);
        if (entry == null) {
            return null;
        }
        long deadline = entry.expiry().map(found::steady).orElse(VersionedValue.NEVER);
        Value stored = new Value(UnsafeByteOperations.unsafeWrap(entry.value()), versions.of(key), deadline);
        if (stored.isExpired(clockMillis)) {
            // Expired just after the snapshot. The store has to observe that too, or the key could return after a
            // crash.
            var _ = store.find(key.toByteArray());
        } else if (deadline != VersionedValue.NEVER) {
            dependOn(deadline);
        }
        return stored;
    }

    void dependOn(long deadlineMillis) {
        validUntil = Math.min(validUntil, deadlineMillis);
    }

    long validUntil() {
        return validUntil;
    }

    @Override
    public long nextRevision(Write write) {
        return revision + 1;
    }

    /** Ends a write that was applied completely. If its version is the next revision, the revision is now taken. */
    void end(Write write, long version) {
        if (version > revision) {
            revision = version;
            made.add(Made.by(version, write));
        }
    }

    @Override
    public long absoluteDeadline(Change change) {
        long deadline = change.getDeadlineMillis();
        return deadline == VersionedValue.NEVER
                ? deadline
                : Math.max(1, Math.min(deadline, ExpiringValue.MAX_MILLIS) - lagMillis());
    }

    @Override
    public long visibleDeadline(Value value) {
        return value.deadlineMillis == VersionedValue.NEVER ? VersionedValue.NEVER : value.deadlineMillis + lagMillis();
    }

    /** Returns the clock's lag, which is read once for the whole batch. */
    private long lagMillis() {
        Operations encoded = WriteBatchInternal.operations(batch);
        if (encoded.assumedLag().isEmpty()) {
            encoded.assumeLag(OptionalLong.of(ExpiryClock.of(store).clockLag().toMillis()));
        }
        return encoded.assumedLag().getAsLong();
    }

    @Override
    public void put(ByteString key, long version, ByteString value, long deadlineMillis) {
        if (deadlineMillis == VersionedValue.NEVER) {
            batch.put(key.toByteArray(), value.toByteArray());
        } else {
            batch.put(
                    key.toByteArray(),
                    value.toByteArray(),
                    Instant.ofEpochMilli(deadlineMillis).plusMillis(lagMillis()));
        }
        add(key, new Value(value, version, deadlineMillis), version);
    }

    @Override
    public void replace(ByteString key, Value before, long version, ByteString value, long deadlineMillis) {
        put(key, version, value, deadlineMillis);
    }

    @Override
    public void remove(ByteString key) {
        batch.delete(key.toByteArray());
        add(key, null, revision + 1);
    }

    private void add(ByteString key, @Nullable Value value, long version) {
        // Only keys with a condition of their own get exact versions. Every write of a sharded store has a condition
        // on another key, and must not evict the versions of locks.
        operations.add(new Operation(key, value, version, !conditionKeys.isEmpty() && conditionKeys.contains(key)));
        if (!watched) {
            return;
        }
        if (value == null || value.deadlineMillis == VersionedValue.NEVER) {
            expirations.settled(key);
        } else {
            expirations.written(key, value.deadlineMillis);
        }
    }

    @Override
    public IOException unknown(String what) {
        return new IOException("this server is older than the client and does not know " + what);
    }

    /** Returns the keys that the batch changes so far. */
    NavigableSet<byte[]> sortedKeys() {
        for (; sorted < operations.size(); sorted++) {
            sortedKeys.add(operations.get(sorted).key.toByteArray());
        }
        return sortedKeys;
    }

    WriteBatch batch() {
        return batch;
    }

    /** Returns the last revision that was assigned. */
    long revision() {
        return revision;
    }

    /** Returns the writes and expiries that have revisions, in order. */
    List<Made> made() {
        return made;
    }

    /** Publishes the new versions of the changed keys. */
    void publishVersions() {
        operations.forEach(each -> versions.changed(each.key, each.version, each.onCondition));
    }
}
