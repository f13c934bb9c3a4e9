package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kvstore.CheckpointMode;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.LocalStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.StoreStats;
import kvstore.WriteBatch;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.OwnedSlots;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.cluster.v1.Progress;
import kvstore.cluster.v1.RestoreState;
import kvstore.cluster.v1.RestoreStep;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Found;
import kvstore.net.v1.Write;
import kvstore.net.watches.RecentChanges;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of a Raft group on one node. Log entries are applied in order, each as one batch that also
 * records the entry's index, so the store always knows where to resume.
 *
 * <p><b>Format.</b> A store of the {@code leveled} engine. Keys with prefix 1 are user data ({@link StoredEntry}). Keys
 * with prefix 0 are metadata: {@code p}, the {@link Progress}; {@code c} with an eight-byte ID, a client session;
 * {@code t}, the {@link ExpiryIndex}; {@code s} and {@code g}, the {@link SlotOwnership}; {@code o}, the
 * {@link Settings}; {@code x} and {@code d}, the {@link LockTable}; {@code r}, the {@link RestoreApplier}.
 * Keys with prefix 2 belong to the {@link Extension}.
 *
 * <p><b>Durability.</b> The store has no WAL, because the Raft log serves as one. After a restart, unflushed entries
 * are replayed from {@link #progress}.
 *
 * <p><b>Threads.</b> One thread applies; any thread may read.
 */
public final class GroupStore implements Closeable {
    static final byte[] PROGRESS = {0, 'p'};

    /** The number of expired keys that one log entry removes at most. */
    public static final int EXPIRED_RECORDS_AT_ONCE = 500;

    private static final long MAX_LATE_MILLIS = 1_000;

    /**
     * The term and index of a shard's initial data. The data counts as entry 1 of term 1, because members whose logs
     * have no entry from any term cannot elect a leader.
     */
    static final long FIRST = 1;

    private final MonitoredStore store;
    private final SlotOwnership division;
    private final Settings settings;
    private final WriteBatch batch = new WriteBatch();
    private final ClientSessions clients;
    private final ExpiryIndex deadlines;
    private final PendingEntries entries;
    private final WriteApplier writes;
    private final LockTable locks;
    private final StepApplier steps;
    private final KeyHistory history;
    private final RestoreApplier restore;
    private final ExtensionState extension;
    private volatile Position position;

    /** Replaced by a restore or a flush, after which no watch can resume. */
    private volatile RecentChanges changes;

    /** The expiry time of the newest log entry, set before its batch is written. */
    private volatile long applyingMillis;

    private GroupStore(
            MonitoredStore store,
            SlotOwnership division,
            ClientSessions clients,
            ExpiryIndex deadlines,
            Progress progress)
            throws IOException {
        this.settings = Settings.load(store);
        this.store = store;
        this.division = division;
        this.clients = clients;
        this.deadlines = deadlines;
        this.entries = new PendingEntries(store, division, deadlines, batch);
        this.locks = LockTable.load(store, batch);
        this.writes = new WriteApplier(division, clients, entries, locks);
        this.steps = new StepApplier(writes, clients, entries, locks);
        this.history = new KeyHistory(progress.getIndex(), locks);
        this.changes = RecentChanges.sharingMemory(progress.getRevision());
        this.position = new Position(progress, store.lastOperation());
        this.extension = new ExtensionState(store);
        this.restore = new RestoreApplier(store, entries, settings, batch);
        entries.raiseVersionsTo(progress.getFirstRevision());
        extension.follow(settings, progress.getRestoring());
    }

    /** The result of applying a log entry: the outcome of each write, and the first client ID that it allocated. */
    public record Applied(List<Outcome> outcomes, long firstClient) {
        public Applied {
            outcomes = List.copyOf(outcomes);
        }
    }

    /**
     * The store's position in the log.
     *
     * @param operation the store's sequence number for the last operation of that log entry
     */
    public record Position(Progress progress, long operation) {}

    /** Opens the store in a directory, or creates an empty one. */
    public static GroupStore open(Path directory, StoreOptions options) throws IOException {
        return open(directory, options, ExpiryIndex.Step.DEFAULT);
    }

    /**
     * Opens a store from files that must not be modified, such as those of a backup.
     *
     * @param files the paths, by file name in the store
     * @param scratch a new directory for everything that the store writes; the caller deletes it after closing the
     *     store
     */
    public static GroupStore open(Map<String, Path> files, Path scratch, StoreOptions options) throws IOException {
        Directories.overlay(options.disk(), files, scratch);
        return open(scratch, options.withoutCompaction());
    }

    /** @param expiredAtOnce must be the same on every node */
    static GroupStore open(Path directory, StoreOptions options, ExpiryIndex.Step expiredAtOnce) throws IOException {
        SlotOwnership division = new SlotOwnership();
        StoreOptions own = options.withDurability(Durability.NONE).withKeyFilter(division);
        LocalStore store = (LocalStore) StorageEngine.named("leveled").open(directory, own);
        try {
            division.load(store);
            Progress progress = progress(store.get(PROGRESS));
            MonitoredStore monitored = new MonitoredStore(store, directory, options.disk());
            return new GroupStore(
                    monitored,
                    division,
                    ClientSessions.load(store, division, progress),
                    ExpiryIndex.load(monitored, expiredAtOnce),
                    progress);
        } catch (IOException | RuntimeException | Error e) {
            try (store) {
                throw e;
            }
        }
    }

    private static Progress progress(byte @Nullable [] stored) throws IOException {
        return stored == null ? Progress.getDefaultInstance() : Progress.parseFrom(stored);
    }

    /**
     * Applies a log entry atomically. Deterministic: the result depends only on this entry and the preceding ones.
     *
     * @throws IOException if the store fails; it must then apply no more entries, because it would diverge
     */
    public Applied apply(long term, long index, LogEntry entry) throws IOException {
        Progress before = position.progress;
        long clock = clockAt(before, entry);
        batch.clear();
        entries.begin(
                clock, locks.expiryLimit(), before.getRevision(), WriteApplier.needEntries(entry), !isDividedBy(entry));
        applyingMillis = entries.expiryMillis();
        extension.begin(clock);
        List<Outcome> outcomes = new ArrayList<>(entry.getWritesCount());
        for (Write write : entry.getWritesList()) {
            if (Settings.areIn(write)) {
                settings.apply(write, batch);
                extension.configure(settings);
                outcomes.add(Outcome.done(0));
            } else if (before.getRestoring()) {
                outcomes.add(Outcome.LOCKED);
            } else if (ExtensionState.isCommand(write)) {
                outcomes.add(extension.apply(write, index));
            } else if (Steps.isStep(write)) {
                outcomes.add(steps.apply(write, term, index));
            } else {
                outcomes.add(writes.apply(write));
            }
        }
        for (int i = 1; i <= entry.getNewClients(); i++) {
            clients.add(before.getClients() + i, clock);
        }
        if (entry.hasRestore()) {
            restore.apply(entry.getRestore(), mayBegin(entry.getRestore()));
            clients.forgetUpTo(restore.pending().getPlan().getClients()); // the backup may have their writes
        }
        clients.save(clock, batch);
        extension.addTo(batch);
        boolean placed = isPlacedBy(entry);
        if (placed) {
            division.save(entry.getPlacement(), batch);
        }
        history.begin(batch, entries.isCleared());
        Progress after = writeBatch(term, index, before.getClients() + entry.getNewClients());
        // Keys that are due but not yet removed disappear without a change, as do those of a new shard.
        boolean changesAll = division.slots().isAll() || isDividedBy(entry) || entries.hasExpired();
        history.add(index, changesAll || entry.hasRestore() || entries.isCleared());
        locks.end();
        entries.end();
        extension.end();
        settings.use();
        restore.use();
        extension.follow(settings, after.getRestoring());
        if (entries.isCleared() || (before.getRestoring() && !after.getRestoring())) {
            changes = RecentChanges.sharingMemory(after.getRevision());
        }
        if (placed) {
            division.use(entry.getPlacement());
        }
        position = new Position(after, store.lastOperation());
        changes.add(entries.revisions(), clock);
        return new Applied(outcomes, before.getClients() + 1);
    }

    /** Returns the logical time at which a log entry is applied. */
    private static long clockAt(Progress before, LogEntry entry) {
        return Math.max(before.getClockMillis(), entry.getClockMillis());
    }

    /**
     * Writes the pending batch of a log entry atomically with the new progress, and returns that progress.
     *
     * @param allocatedClients the number of client IDs allocated up to and including this entry
     */
    private Progress writeBatch(long term, long index, long allocatedClients) throws IOException {
        Progress.Builder progress = Progress.newBuilder()
                .setClients(
                        Math.max(allocatedClients, restore.pending().getPlan().getClients()))
                .setRestoring(RestoreApplier.isClosed(restore.pending()))
                .setFirstRevision(entries.firstRevision())
                .setPrepared(locks.pendingCount())
                .setExpiryLagMillis(entries.clockMillis() - entries.expiryMillis())
                .setForgottenClients(clients.isFirst() ? 0 : clients.forgotten());
        Progress after = progress.setTerm(term)
                .setIndex(index)
                .setRevision(entries.revision())
                .setClockMillis(entries.clockMillis())
                .build();
        batch.put(PROGRESS, after.toByteArray());
        store.write(batch);
        return after;
    }

    /** Returns the cluster's settings, if this is its first group. Each change produces a new map instance. */
    public Map<String, ByteString> settings() {
        return settings.all();
    }

    /** Returns the extension, which is active only in the cluster's first group. */
    public ExtensionState extension() {
        return extension;
    }

    /** Returns the shard placement; version 0 if the data is not sharded. */
    public Placement placement() {
        return division.placement();
    }

    /** Returns the slots that this group currently owns. */
    public OwnedSlots slots() {
        SlotRange slots = division.slots();
        return OwnedSlots.newBuilder()
                .setFirstSlot(slots.first())
                .setSlots(slots.count())
                .build();
    }

    /** Returns the number of slots that this group currently owns. */
    public int slotCount() {
        return division.slots().count();
    }

    /**
     * Returns whether a log entry starts new shards. They start from a {@link #copyTo checkpoint} taken before the
     * entry is applied.
     */
    public boolean isDividedBy(LogEntry entry) {
        return isPlacedBy(entry) && Bootstrap.areIn(entry.getPlacement());
    }

    /** A restore keeps the slots in place. Replicas may still move. */
    private boolean isPlacedBy(LogEntry entry) {
        return entry.hasPlacement()
                && division.isNext(entry.getPlacement())
                && !(RestorePhase.of(restore()) == RestorePhase.RESTORING && Bootstrap.areIn(entry.getPlacement()));
    }

    /** Returns the group's restore, which has no plan if none has begun. */
    public RestoreState restore() {
        return restore.state();
    }

    /** Returns whether the group has ever had a key, or has other data of the extension. */
    public boolean hasBeenWritten() throws IOException {
        return progress().getRevision() > 0 || extension.hasHadKeys() || extension.hasKeylessData();
    }

    private boolean mayBegin(RestoreStep step) throws IOException {
        boolean hadKeys = progress().getRevision() > 0 || extension.hasHadKeys(); // all that 0.7.0 checked
        return !(step.getBegin().getAttempt() == 0 ? hadKeys : hasBeenWritten())
                && locks.isEmpty()
                && !division.isDividing();
    }

    /** Turns such a checkpoint into the initial data of a new shard. The store must then be closed and reopened. */
    public void become(PlacedGroup group) throws IOException {
        Progress before = position.progress;
        Progress first = before.toBuilder()
                .setTerm(FIRST)
                .setIndex(FIRST)
                .setForgottenClients(before.getClients())
                .build();
        WriteBatch begun = new WriteBatch();
        SlotOwnership.begin(group, begun);
        settings().keySet().forEach(name -> begun.delete(Settings.record(name)));
        if (extension.isActive()) {
            begun.deleteRange(ExtensionState.KEYS); // it stays in the first group
        }
        store.write(begun.put(PROGRESS, first.toByteArray()));
    }

    /**
     * Returns a test for the stored keys that the group owned at the time of a snapshot. The other keys are left over
     * from the split and are dropped gradually.
     *
     * @param everything a snapshot of the whole store
     */
    public static Predicate<byte[]> ownKeys(Snapshot everything) throws IOException {
        return SlotOwnership.slotsIn(everything::get)::hasStored;
    }

    /** Returns the progress as of the last applied log entry. */
    public Progress progress() {
        return position.progress;
    }

    public Position position() {
        return position;
    }

    /** Returns whether everything up to a position has been flushed to SSTables and no longer needs the log. */
    public boolean hasInTables(Position earlier) {
        return earlier.operation <= store.flushedOperation();
    }

    /**
     * Reads a key from the locally applied state.
     *
     * @throws RefusedException if another shard owns the key
     * @param clockMillis the leader's current logical time, used to compute the remaining TTL
     */
    public Found get(ByteString key, long clockMillis) throws IOException {
        RestoreApplier.requireComplete(position.progress);
        // Read the clock first: a later log entry cannot extend a deadline that has passed by this time.
        long appliedMillis = ExpiryIndex.expiryMillis(position.progress);
        StoredEntry entry = stored(key);
        if (entry != null && entry.isExpired(applyingMillis)) {
            // Other readers see a log entry before its position is published, so only the stored clock is exact.
            appliedMillis = ExpiryIndex.expiryMillis(progress(store.get(PROGRESS)));
            entry = stored(key);
        }
        return entry == null || entry.isExpired(appliedMillis)
                ? Found.getDefaultInstance()
                : entry.foundWithDeadline(Math.max(clockMillis, appliedMillis));
    }

    /** Reads a key from the locally applied state. */
    public Found get(ByteString key) throws IOException {
        return get(key, 0);
    }

    private @Nullable StoredEntry stored(ByteString key) throws IOException {
        byte[] stored = store.get(StoredEntry.key(key));
        if (!division.slots().has(key)) { // checked last, because the key may be dropped as soon as it has moved
            throw moved();
        }
        return stored == null ? null : StoredEntry.of(stored).since(progress().getFirstRevision());
    }

    /** Returns the error for a request whose keys are moving to other shards. */
    public static RefusedException moved() {
        return new RefusedException(
                Reason.UNAVAILABLE, "the keys are being sharded across the nodes; try again in a moment");
    }

    LockTable locks() {
        return locks;
    }

    KeyHistory history() {
        return history;
    }

    /** Returns the changes since the store was opened that are still retained in memory. */
    public RecentChanges changes() {
        return changes;
    }

    /**
     * Returns a snapshot of the group's key-value pairs.
     *
     * @throws RefusedException if all slots have moved to other shards
     */
    public GroupSnapshot snapshot() throws IOException {
        Snapshot stored = store.snapshot();
        try {
            SlotRange slots = SlotOwnership.slotsIn(stored::get);
            if (slots.count() == 0) {
                throw moved();
            }
            Progress progress = progress(stored.get(PROGRESS));
            RestoreApplier.requireComplete(progress);
            return new GroupSnapshot(stored, slots, progress);
        } catch (IOException | RuntimeException | Error e) {
            try (stored) {
                throw e;
            }
        }
    }

    /**
     * Like {@link #snapshot}, but never reads from disk. Returns {@code null} if a log entry is just being applied, or
     * if all slots have moved.
     */
    public @Nullable GroupSnapshot trySnapshot() throws IOException {
        Position applied = position; // read first: the slots are published before the position
        RestoreApplier.requireComplete(applied.progress);
        SlotRange slots = division.slots();
        Snapshot stored = store.snapshot();
        if (store.lastOperation() == applied.operation && slots.count() > 0) {
            return new GroupSnapshot(stored, slots, applied.progress);
        }
        stored.close();
        return null;
    }

    /**
     * Returns whether the leader should propose the current time even without writes: either keys have expired, or so
     * much time is unrecorded that a failover would lose it and make keys expire late.
     *
     * @param clockMillis the group's current logical time
     */
    public boolean needsTime(long clockMillis) {
        boolean wouldBeLate = clockMillis - position.progress.getClockMillis() >= MAX_LATE_MILLIS;
        long dueMillis = Math.min(deadlines.nextMillis(), extension.dueMillis());
        return dueMillis < Math.min(clockMillis, locks.expiryLimit()) || (wouldBeLate && dueMillis != ExpiryIndex.NONE);
    }

    /** Returns a snapshot of the whole store, including metadata records. */
    public Snapshot everything() throws IOException {
        return store.snapshot();
    }

    /** Flushes the memtables. Entries may be applied concurrently. */
    public void flush() throws IOException {
        store.flush();
    }

    public void compact(KeyRange range) throws IOException {
        store.compact(GroupSnapshot.stored(range));
    }

    /** Creates a checkpoint for another node. SSTables are hard-linked, so it takes little time and space. */
    public void copyTo(Path directory) throws IOException {
        store.checkpoint(directory, CheckpointMode.HARD_LINK);
    }

    StoreIntegrity integrity() {
        return store.integrity();
    }

    public StoreStats stats() {
        return store.stats();
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
