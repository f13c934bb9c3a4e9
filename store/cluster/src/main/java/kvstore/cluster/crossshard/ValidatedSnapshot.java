package kvstore.cluster.crossshard;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.Snapshot;
import kvstore.cluster.scatter.SlotMap;
import kvstore.cluster.state.Footprint;
import kvstore.cluster.v1.ChangedKeys;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.net.RefusedException;
import kvstore.net.VersionedSnapshot;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.ReadPoint;
import org.jspecify.annotations.Nullable;

/**
 * One reader's view of the snapshots of several shards, whose successful reads all show the same instant.
 *
 * <p>A key that did not change before its shard was validated shows the instant between the two rounds. A reader that
 * stays within one shard may also read the changed keys, because that shard's snapshot is an instant by itself. That
 * does not hold if the shard had prepared transactions, which may have committed already. Any other read fails with
 * {@code SNAPSHOT_GONE}, so that a transaction is retried without ever seeing a mixed state.
 */
final class ValidatedSnapshot implements VersionedSnapshot {

    /**
     * The result of validating one shard.
     *
     * @param keys {@code null} if any key may have changed
     * @param prepared whether the shard's snapshot has prepared transactions
     */
    record Changes(@Nullable Footprint keys, boolean prepared) {

        static Changes of(ChangedKeys changed, ReadPoint since) {
            return new Changes(
                    changed.getAll() ? null : Footprint.ofWritten(changed.getKeysList()), since.getPrepared());
        }

        boolean overlap(KeyRange range) {
            return keys == null || keys.writes(range);
        }
    }

    /** Collects the results of the second round. */
    static final class Validation {
        private final Map<String, Changes> byShard = new ConcurrentHashMap<>();

        void add(String group, Changes changes) {
            byShard.put(group, changes);
        }

        /** Returns whether every shard could list its changed keys. */
        boolean listsKeys() {
            return byShard.values().stream().allMatch(changes -> changes.keys != null);
        }
    }

    private final Snapshot snapshot;
    private final SlotMap slots;
    private final Validation validation;
    /** The number of open views. The last one closes the snapshot. */
    private final AtomicInteger readers;

    private final AtomicBoolean closed = new AtomicBoolean();

    // Guarded by this.
    private final Set<String> shardsRead = new HashSet<>();
    private boolean hasReadChangedKey;

    ValidatedSnapshot(Snapshot snapshot, SlotMap slots, Validation validation, AtomicInteger readers) {
        this.snapshot = snapshot;
        this.slots = slots;
        this.validation = validation;
        this.readers = readers;
    }

    /** Records a read, and returns whether it shows the same instant as the earlier ones. */
    synchronized boolean admit(KeyRange range) {
        for (PlacedGroup shard : slots.groupsOf(range)) {
            Changes changes = validation.byShard.get(shard.getGroup());
            shardsRead.add(shard.getGroup());
            if (changes != null && changes.overlap(range)) {
                if (changes.prepared) {
                    return false;
                }
                hasReadChangedKey = true;
            }
        }
        return !hasReadChangedKey || shardsRead.size() == 1;
    }

    private Snapshot reading(KeyRange range) throws RefusedException {
        if (!admit(range)) {
            throw new RefusedException(
                    Reason.SNAPSHOT_GONE, "a key changed while the shards' snapshots were taken; take another one");
        }
        return snapshot;
    }

    private Snapshot reading(byte[] key) throws RefusedException {
        Limits.checkKey(key);
        return reading(KeyRange.only(key));
    }

    @Override
    public List<ReadPoint> readPoints() {
        return VersionedSnapshot.readPointsOf(snapshot).stream()
                .map(point -> point.toBuilder().setValidated(true).build())
                .toList();
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return reading(key).get(key);
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        return reading(key).find(key);
    }

    @Override
    public @Nullable CompletableFuture<@Nullable Entry> findRemote(byte[] key) throws IOException {
        return VersionedSnapshot.findRemote(reading(key), key);
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        return reading(range).scan(range);
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        return reading(range).scanReverse(range);
    }

    @Override
    public void close() throws IOException {
        if (closed.compareAndSet(false, true) && readers.decrementAndGet() == 0) {
            snapshot.close();
        }
    }
}
