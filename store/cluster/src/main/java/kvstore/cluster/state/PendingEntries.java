package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import kvstore.KeyRange;
import kvstore.WriteBatch;
import kvstore.net.store.WriteTarget;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.ReadPoint;
import kvstore.net.v1.Write;
import kvstore.net.watches.RecentChanges;
import org.jspecify.annotations.Nullable;

/**
 * A read-your-writes view of the store while a log entry is applied: the stored data overlaid with the pending batch.
 *
 * <p>Unconditional puts and deletes are blind writes. A log entry that contains nothing else is applied without reads,
 * and its changes are not tracked in the overlay.
 *
 * <p>Not thread-safe.
 */
final class PendingEntries implements WriteTarget<StoredEntry> {
    static final Comparator<ByteString> KEY_ORDER = ByteString.unsignedLexicographicalComparator();

    /** The limit on the values that the refusals of one log entry return. It exceeds the largest value. */
    private static final int MAX_RETURNED_BYTES = 2 << 20;

    private final MonitoredStore store;
    private final SlotOwnership division;
    private final ExpiryIndex deadlines;
    private final WriteBatch batch;
    private final ReadValidator validator;

    /** The overlay of changed keys; empty for a deleted key. */
    private final Map<ByteString, Optional<StoredEntry>> changed = new HashMap<>();

    /** The keys that have a value in the overlay, in order; {@code null} until a condition on a range needs them. */
    private @Nullable NavigableSet<ByteString> putKeys;

    /** The revisions created by the current log entry. */
    private final List<RecentChanges.Made> revisions = new ArrayList<>();

    private boolean readable;

    /** Whether the current log entry has deleted all stored keys. */
    private boolean isCleared;

    private long clockMillis;
    /** The time by which keys have expired. See {@link LockTable#expiryLimit} for when it lags behind the clock. */
    private long expiryMillis;

    private long revision;
    private long firstRevision;
    private long returnedBytes;

    /** @param batch receives the changes; the caller writes and clears it */
    PendingEntries(MonitoredStore store, SlotOwnership division, ExpiryIndex deadlines, WriteBatch batch) {
        this.store = store;
        this.division = division;
        this.deadlines = deadlines;
        this.batch = batch;
        this.validator = new ReadValidator(store, division);
    }

    /**
     * Starts the next log entry, and removes a bounded number of expired keys.
     *
     * @param expiryLimit the latest time by which keys may expire
     * @param willRead whether {@link #find} will be called
     * @param mayExpire whether this group still owns the keys; otherwise they expire in their new shard, so that no
     *     expiry is reported twice
     */
    void begin(long nowMillis, long expiryLimit, long lastRevision, boolean willRead, boolean mayExpire)
            throws IOException {
        changed.clear();
        putKeys = null;
        revisions.clear();
        returnedBytes = 0;
        isCleared = false;
        clockMillis = nowMillis;
        expiryMillis = Math.min(nowMillis, expiryLimit);
        revision = lastRevision;
        readable = true;
        if (mayExpire) {
            deadlines.expire(this, batch);
        }
        readable = willRead || hasExpired();
    }

    /** Ends the current log entry. Call after its batch has been written. */
    void end() {
        validator.written(batch);
    }

    @Override
    public long clockMillis() {
        return clockMillis;
    }

    long expiryMillis() {
        return expiryMillis;
    }

    /** Counts a value that a refusal returns, and returns whether the current log entry has room for it. */
    boolean mayReturn(ByteString value) {
        returnedBytes += value.size();
        return value.isEmpty() || returnedBytes <= MAX_RETURNED_BYTES;
    }

    /** Returns the current revision. */
    long revision() {
        return revision;
    }

    /** Continues at the revision of a restore, without a change for each revision in between. */
    void skipTo(long restoredRevision) {
        revision = restoredRevision;
    }

    /** Sets the lowest version of any key, so that a restore need not rewrite its keys when it ends. */
    void raiseVersionsTo(long version) {
        firstRevision = version;
    }

    long firstRevision() {
        return firstRevision;
    }

    /**
     * Returns the revisions created by the current log entry, or none if it has deleted all keys, after which watches
     * start over. The list is reused for the next entry.
     */
    List<RecentChanges.Made> revisions() {
        return isCleared ? List.of() : revisions;
    }

    @Override
    public long nextRevision(Write write) {
        revisions.add(RecentChanges.Made.by(++revision, write));
        return revision;
    }

    /** Returns whether expired keys are still stored. Such a key must be removed before any other change to it. */
    boolean hasExpired() {
        return deadlines.isDue(expiryMillis);
    }

    @Override
    public @Nullable StoredEntry find(ByteString key) throws IOException {
        StoredEntry entry = stored(key);
        return entry == null || entry.isExpired(expiryMillis) ? null : entry;
    }

    private @Nullable StoredEntry stored(ByteString key) throws IOException {
        if (isCleared && !changed.containsKey(key)) {
            return null;
        }
        Optional<StoredEntry> pending = changed.get(key);
        if (pending != null) {
            return pending.orElse(null);
        }
        byte[] stored = store.get(StoredEntry.key(key));
        return stored == null ? null : StoredEntry.of(stored).since(firstRevision);
    }

    @Override
    public boolean isUnchanged(ReadPoint since, Condition condition) throws IOException {
        return compare(since, condition).matches();
    }

    ReadValidator.Comparison compare(ReadPoint since, Condition condition) throws IOException {
        return validator.compare(since, condition, this);
    }

    /** Returns whether the current log entry has put or removed a key. */
    boolean isChanged(ByteString key) {
        return changed.containsKey(key);
    }

    /** Returns the keys that the current log entry has put, in order, starting at a lower bound. */
    Iterable<ByteString> putKeysFrom(ByteString from) {
        if (putKeys == null) {
            NavigableSet<ByteString> sorted = new TreeSet<>(KEY_ORDER);
            changed.forEach((key, entry) -> entry.ifPresent(present -> sorted.add(key)));
            putKeys = sorted;
        }
        return putKeys.tailSet(from, true);
    }

    /** Removes a key if it has expired. */
    void expire(ByteString key) throws IOException {
        StoredEntry entry = stored(key);
        if (entry != null && entry.isExpired(expiryMillis)) {
            expire(key, entry);
        }
    }

    /** Removes a key if it still has the given deadline, which has passed. Returns the number of bytes read. */
    int expire(ByteString key, long deadlineMillis) throws IOException {
        if (!division.slots().has(key)) {
            return 0; // do not even read it: some replicas may have dropped it already
        }
        StoredEntry entry = stored(key);
        if (entry != null && entry.deadlineMillis() == deadlineMillis) {
            expire(key, entry);
        }
        return entry == null ? 0 : entry.value().size();
    }

    private void expire(ByteString key, StoredEntry entry) {
        assert entry.isExpired(expiryMillis);
        revisions.add(RecentChanges.Made.byExpiry(++revision, key));
        remove(key);
    }

    /** Ignores the change's absolute deadline, because a shard's clock is not a wall clock. */
    @Override
    public long absoluteDeadline(Change change) {
        return StoredEntry.NEVER;
    }

    /**
     * Reads the previous value only if the new one expires. Otherwise a harmless record may be left in
     * {@link ExpiryIndex}.
     */
    @Override
    public void put(ByteString key, long version, ByteString value, long deadlineMillis) throws IOException {
        if (deadlineMillis != StoredEntry.NEVER) {
            StoredEntry before = find(key);
            deadlines.change(key, before == null ? StoredEntry.NEVER : before.deadlineMillis(), deadlineMillis, batch);
        }
        put(key, StoredEntry.value(version, deadlineMillis, value));
    }

    @Override
    public void replace(ByteString key, StoredEntry before, long version, ByteString value, long deadlineMillis)
            throws IOException {
        deadlines.change(key, before.deadlineMillis(), deadlineMillis, batch);
        put(key, StoredEntry.value(version, deadlineMillis, value));
    }

    @Override
    public IOException unknown(String what) {
        return NewerLogError.has(what);
    }

    private void put(ByteString key, byte[] stored) throws IOException {
        batch.put(StoredEntry.key(key), stored);
        if (readable) {
            changed.put(key, Optional.of(StoredEntry.of(stored)));
        }
        if (putKeys != null) {
            putKeys.add(key);
        }
    }

    /** Deletes all keys, and returns the new revision. Their records in {@link ExpiryIndex} stay, and are harmless. */
    long clear() {
        batch.deleteRange(KeyRange.prefix(new byte[] {StoredEntry.ENTRY}));
        changed.clear();
        putKeys = null;
        isCleared = true;
        return ++revision;
    }

    boolean isCleared() {
        return isCleared;
    }

    @Override
    public void remove(ByteString key) {
        batch.delete(StoredEntry.key(key));
        if (readable) {
            changed.put(key, Optional.empty());
        }
        if (putKeys != null) {
            putKeys.remove(key);
        }
    }
}
