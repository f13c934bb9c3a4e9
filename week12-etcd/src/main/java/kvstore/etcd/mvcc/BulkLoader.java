package kvstore.etcd.mvcc;

import java.io.IOException;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.etcd.v1.KeySpaceState;
import kvstore.etcd.v1.KeyVersion;
import kvstore.etcd.v3.KeyValue;

/**
 * Fills the key space of a new cluster with keys that keep their revisions, versions and leases, and no history.
 *
 * <p>Not thread-safe.
 */
public final class BulkLoader {
    private static final int BATCH_BYTES = 1 << 20;

    private final KeyValueStore store;
    private final Records records;
    private final Leases leases;
    private final WriteBatch batch = new WriteBatch();
    private int keys;

    /** @param store has no records of the etcd API yet */
    public BulkLoader(KeyValueStore store) throws IOException {
        MvccKeys keySpace = new MvccKeys(store, Budget.UNLIMITED);
        this.store = store;
        this.records = keySpace.records();
        this.leases = new Leases(keySpace);
    }

    /**
     * Adds a key. Unless {@link #addLease} is called for its lease, that lease expires as soon as possible.
     *
     * @throws EtcdException if the key or its lease exceeds a limit
     */
    public void add(KeyValue pair) throws IOException {
        if (pair.getKey().size() > EtcdLimits.MAX_KEY_BYTES) {
            throw EtcdError.TOO_LARGE.exception();
        }
        KeyVersion version = KeyVersion.newBuilder()
                .setCreateRevision(pair.getCreateRevision())
                .setModRevision(pair.getModRevision())
                .setPosition(keys) // only has to be unique
                .setVersion(pair.getVersion())
                .setLease(pair.getLease())
                .setValueBytes(pair.getValue().size())
                .build();
        keys = Math.incrementExact(keys);
        if (pair.getLease() != Leases.NONE && leases.find(pair.getLease()) == null) {
            addLease(pair.getLease(), 0);
        }
        leases.attach(pair.getKey(), version);
        RevisionWriter.write(records, pair.getKey(), pair.getValue(), version, KeyVersion.getDefaultInstance());
        flushIfFull();
    }

    /** Adds a lease with its full TTL, because its owner needs time to find the new cluster. */
    public void addLease(long id, long ttlSeconds) throws IOException {
        var unused = leases.renew(id, ttlSeconds, 0);
        flushIfFull();
    }

    private void flushIfFull() throws IOException {
        if (records.writtenBytes() >= BATCH_BYTES) {
            flush();
        }
    }

    /** Makes everything that was added readable in the store. */
    public void flush() throws IOException {
        records.moveTo(batch.clear());
        store.write(batch);
    }

    /**
     * Completes the key space, compacted at a revision without changes, and returns the number of keys.
     *
     * @param revision higher than the revisions of all keys
     */
    public long finish(long revision) throws IOException {
        KeySpaceState state = KeySpaceState.newBuilder()
                .setRevision(revision)
                .setCompactRevision(revision)
                .setGcRevision(revision)
                .build();
        records.put(StoredKeys.state(), state.toByteArray());
        flush();
        return keys;
    }
}
