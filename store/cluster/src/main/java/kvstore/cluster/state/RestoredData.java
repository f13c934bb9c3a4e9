package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.cluster.v1.OwnedSlots;
import kvstore.cluster.v1.Progress;
import kvstore.cluster.v1.RestoreState;

/**
 * Builds the initial store of a restored or recovered cluster from the data of an earlier cluster.
 *
 * <p>Every key gets the {@linkplain InitialRevision initial revision} as its version, as if one batch had written all
 * keys. That revision and the new client ids are above those of the earlier cluster. A compare-and-set on an old
 * version therefore fails, a watch cannot resume, and a retried write is rejected.
 *
 * <p>Not thread-safe.
 */
public final class RestoredData implements Closeable {
    /**
     * The minimum jump in client IDs and revisions at a restore, larger than normal use could ever add. Clients detect
     * a restore by the jump in client IDs.
     */
    public static final long DISTANCE = 1L << 40;

    private static final int BATCH_BYTES = 1 << 20;

    private final KeyValueStore store;
    private final InitialRevision revision;
    private final WriteBatch batch = new WriteBatch();
    private long batchBytes;
    private long entries;
    private long clients;
    private boolean waits;

    private RestoredData(KeyValueStore store, InitialRevision revision) {
        this.store = store;
        this.revision = revision;
    }

    /**
     * Creates the store in a new or empty directory.
     *
     * @throws IOException also if the clock of {@link StoreOptions#timeSource} is implausible
     */
    public static RestoredData in(Path directory, StoreOptions options) throws IOException {
        InitialRevision revision =
                new InitialRevision(Instant.ofEpochMilli(options.timeSource().wallMillis()));
        return new RestoredData(
                StorageEngine.named("leveled").open(directory, options.withDurability(Durability.NONE)), revision);
    }

    /** Adds a group's users and limits, and its format. The new cluster finds its own {@link ClusterVersion}. */
    public void addSettings(GroupStore group) {
        group.settings().forEach((name, value) -> {
            if (name.equals(Settings.FORMAT) || !ClusterVersion.isSetting(name)) {
                batch.put(Settings.record(name), value.toByteArray());
            }
        });
    }

    /** Continues the revisions of the group's {@link Extension}, if it has one, and optionally adds its live data. */
    public void addExtension(GroupStore group, boolean withData) throws IOException {
        revision.raiseAbove(group.extension().revision());
        Extension.Restore restore = new Extension.Restore(group.settings(), revision.get(), revision.time(), withData);
        entries += copyExtension(group, store, restore);
    }

    /** As {@link Extension#restore}, from a group's store. */
    public static long copyExtension(GroupStore group, KeyValueStore target, Extension.Restore restore)
            throws IOException {
        return group.extension().restoreInto(target, restore);
    }

    /** Enables the {@link Extension}, and returns the store so that the caller can write its initial records. */
    public KeyValueStore enableExtension() {
        batch.put(
                Settings.record(Settings.FORMAT),
                Settings.formatValue(Settings.UPGRADED_EXTENSION).toByteArray());
        return store;
    }

    /**
     * Adds the keys in a range from a group of the earlier cluster, with their remaining TTLs.
     *
     * @param wanted the slots whose keys are added
     */
    public void add(GroupStore group, KeyRange range, OwnedSlots wanted) throws IOException {
        revision.raiseAbove(group.progress().getRevision());
        clients = Math.max(clients, group.progress().getClients());

        if (group.slotCount() == 0) {
            return; // all its slots have moved to shards
        }
        SlotRange slots = new SlotRange(wanted.getFirstSlot(), wanted.getSlots());
        try (GroupSnapshot all = group.snapshot();
                GroupCursor cursor = all.scan(range)) {
            while (cursor.next()) {
                if (slots.has(UnsafeByteOperations.unsafeWrap(cursor.key()))) {
                    add(cursor);
                }
            }
        }
    }

    /** Copies one key-value pair. The new cluster's clock starts at 0, so the remaining TTL becomes the deadline. */
    private void add(GroupCursor entry) throws IOException {
        ByteString key = UnsafeByteOperations.unsafeWrap(entry.key());
        ByteString value = UnsafeByteOperations.unsafeWrap(entry.value());
        long deadline = entry.timeToLive().map(left -> left.toMillis()).orElse(StoredEntry.NEVER);
        batch.put(StoredEntry.key(key), StoredEntry.value(revision.get(), deadline, value));
        if (deadline != StoredEntry.NEVER) {
            batch.put(ExpiryIndex.record(deadline, key), new byte[0]);
        }
        entries++;
        batchBytes += key.size() + value.size();
        if (batchBytes >= BATCH_BYTES) {
            write();
        }
    }

    private void write() throws IOException {
        store.write(batch);
        batch.clear();
        batchBytes = 0;
    }

    /** Makes the store that of an empty group in {@link RestorePhase#WAITING}, which no older release can join. */
    public void awaitRestore() {
        waits = true;
        batch.put(
                RestoreApplier.RECORD,
                RestoreState.newBuilder().setWaiting(true).build().toByteArray());
        batch.put(
                Settings.record(ClusterVersion.SETTING),
                Integer.toString(ClusterVersion.NEWEST).getBytes(StandardCharsets.UTF_8));
    }

    /** Flushes the store, as if the first entry of the new group's log had produced this state. */
    public void finish() throws IOException {
        Progress.Builder first = waits
                ? Progress.newBuilder().setRestoring(true)
                : Progress.newBuilder().setRevision(revision.get()).setClients(clients + DISTANCE);
        batch.put(
                GroupStore.PROGRESS,
                first.setTerm(GroupStore.FIRST)
                        .setIndex(GroupStore.FIRST)
                        .build()
                        .toByteArray());
        write();
        store.flush();
    }

    /** Returns the number of keys added. */
    public long entries() {
        return entries;
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
