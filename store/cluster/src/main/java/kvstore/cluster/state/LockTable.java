package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Reader;
import kvstore.WriteBatch;
import kvstore.cluster.v1.Attempt;
import kvstore.cluster.v1.Decision;
import kvstore.cluster.v1.Prepared;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * A shard's unfinished two-phase commits: the prepared parts, which lock their keys, and the decisions that
 * participants may still need.
 *
 * <p><b>Invariants.</b>
 *
 * <ol>
 *   <li>Between its prepare and its resolve, no other write changes a key that a part reads or writes, and no key on
 *       which the part depends expires.
 *   <li>Readers see a lock until the batch that resolves it has been written. A reader that finds no lock on a key and
 *       then reads the key therefore sees every commit that was decided before.
 * </ol>
 *
 * <p><b>Format.</b> A {@link Prepared} record has the key {@code 0 x} and the {@link Attempt}; a {@link Decision} has
 * {@code 0 d} and the attempt.
 *
 * <p><b>Threads.</b> One thread applies; any thread may call the public methods.
 */
public final class LockTable {

    private static final byte PREPARED = 'x';
    private static final byte DECISION = 'd';

    private static final Comparator<Attempt> ORDER = Comparator.comparingLong(Attempt::getNumber)
            .thenComparingLong(Attempt::getTerm)
            .thenComparing(Attempt::getHome);

    /**
     * Bounds the heap of the prepared parts, and the batch of a log entry that resolves all of them. The last part may
     * exceed it, so that a large one does not starve.
     */
    private static final long MAX_PREPARED_BYTES = 32 << 20;

    /** A touch rewrites its value, which may have this size. */
    private static final long TOUCH_BYTES = 1 << 20;

    private record Held(Prepared prepared, Footprint footprint, long bytes) {}

    private final WriteBatch batch;
    private final Map<Attempt, Held> locks = new ConcurrentSkipListMap<>(ORDER);
    private final Map<Attempt, Decision> decisions = new ConcurrentSkipListMap<>(ORDER);
    /** The locks that the current log entry has released, and that readers still see. */
    private final Set<Attempt> released = new TreeSet<>(ORDER);

    private LockTable(WriteBatch batch) {
        this.batch = batch;
    }

    /** Returns a store's table. It is not a method of the store, because that class is part of the supported API. */
    public static LockTable of(GroupStore store) {
        return store.locks();
    }

    /** @param batch receives the changes of the records; the caller writes it */
    static LockTable load(Reader store, WriteBatch batch) throws IOException {
        LockTable table = new LockTable(batch);
        try (Cursor cursor = store.scan(KeyRange.prefix(new byte[] {0, PREPARED}))) {
            while (cursor.next()) {
                table.hold(Prepared.parseFrom(cursor.value()));
            }
        }
        try (Cursor cursor = store.scan(KeyRange.prefix(new byte[] {0, DECISION}))) {
            while (cursor.next()) {
                Decision decision = Decision.parseFrom(cursor.value());
                table.decisions.put(decision.getAttempt(), decision);
            }
        }
        return table;
    }

    private static byte[] record(byte kind, Attempt attempt) {
        return ByteString.copyFrom(new byte[] {0, kind})
                .concat(attempt.toByteString())
                .toByteArray();
    }

    public boolean isEmpty() {
        return locks.isEmpty();
    }

    /** Returns the prepared parts. */
    public List<Prepared> prepared() {
        return locks.values().stream().map(Held::prepared).toList();
    }

    /** Returns the prepared part of an attempt, or {@code null} if it has none. */
    public @Nullable Prepared prepared(Attempt attempt) {
        Held held = locks.get(attempt);
        return held == null ? null : held.prepared;
    }

    /** Returns the decisions that have not been forgotten. */
    public List<Decision> decisions() {
        return List.copyOf(decisions.values());
    }

    /** Returns the decision to commit an attempt, or {@code null} if there is none. */
    public @Nullable Decision decision(Attempt attempt) {
        return decisions.get(attempt);
    }

    /** Returns the attempts that may write a key. */
    public List<Attempt> writersOf(ByteString key) {
        return locks.isEmpty() ? List.of() : writersOf(KeyRange.only(key.toByteArray()));
    }

    /** Returns the attempts that may write a key of a range. */
    public List<Attempt> writersOf(KeyRange range) {
        return locks.values().stream()
                .filter(held -> held.footprint.writes(range))
                .map(held -> held.prepared.getAttempt())
                .toList();
    }

    /** Returns the attempts whose locks conflict with a write. */
    public List<Attempt> blockersOf(Write write) {
        if (locks.isEmpty()) {
            return List.of();
        }
        Footprint footprint = Footprint.of(write);
        return locks.values().stream()
                .filter(held -> held.footprint.conflictsWith(footprint))
                .map(held -> held.prepared.getAttempt())
                .toList();
    }

    /** Returns whether a lock conflicts with a write of the current log entry. */
    boolean blocksApply(Write write) {
        return !locks.isEmpty() && !released.containsAll(blockersOf(write));
    }

    /**
     * Returns the latest time by which keys may expire. A key on which a prepared part depends must outlive the
     * decision, or a reader could see the key expire and only then see a commit that relied on it. Later deadlines wait
     * too, which keeps all expiry in deadline order.
     */
    long expiryLimit() {
        long limit = ExpiryIndex.NONE;
        for (Held held : locks.values()) {
            long deadline = held.prepared.getDeadlineMillis();
            limit = deadline == StoredEntry.NEVER ? limit : Math.min(limit, deadline);
        }
        return limit;
    }

    /** Like {@link #prepared(Attempt)}, but sees the resolves of the current log entry. */
    @Nullable
    Prepared pending(Attempt attempt) {
        return released.contains(attempt) ? null : prepared(attempt);
    }

    /** Returns the number of prepared parts after the current log entry. */
    int pendingCount() {
        return locks.size() - released.size();
    }

    void lock(Prepared prepared) {
        batch.put(record(PREPARED, prepared.getAttempt()), prepared.toByteArray());
        hold(prepared);
    }

    private void hold(Prepared prepared) {
        locks.put(
                prepared.getAttempt(), new Held(prepared, Footprint.of(prepared.getPart()), bytes(prepared.getPart())));
    }

    private static long bytes(Write part) {
        return part.getSerializedSize()
                + TOUCH_BYTES
                        * part.getChangesList().stream()
                                .filter(change -> change.getKind() == Change.Kind.TOUCH)
                                .count();
    }

    /** Returns whether another part may be prepared. The parts that the current log entry has resolved still count. */
    boolean hasSpace() {
        return locks.values().stream().mapToLong(Held::bytes).sum() < MAX_PREPARED_BYTES;
    }

    void unlock(Attempt attempt) {
        batch.delete(record(PREPARED, attempt));
        released.add(attempt);
    }

    void decide(Decision decision) {
        batch.put(record(DECISION, decision.getAttempt()), decision.toByteArray());
        decisions.put(decision.getAttempt(), decision);
    }

    void forget(Attempt attempt) {
        batch.delete(record(DECISION, attempt));
        decisions.remove(attempt);
    }

    /** Ends the current log entry. Call after its batch has been written. */
    void end() {
        released.forEach(locks::remove);
        released.clear();
    }
}
