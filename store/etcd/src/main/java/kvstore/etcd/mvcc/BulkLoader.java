package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Optional;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.codec.Printable;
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
    private static final int SHOWN_KEY_BYTES = 100;

    /** The size of a compare-and-set, apart from its value and the three occurrences of its key. */
    private static final int UPDATE_OVERHEAD_BYTES = 100;

    private final KeyValueStore store;
    private final MvccKeys keySpace;
    private final Records records;
    private final Leases leases;
    private final long clockMillis;
    private final WriteBatch batch = new WriteBatch();
    private int keys;
    private ByteString largestKey = ByteString.EMPTY;
    private long largestUpdateBytes;

    /** @param store has no records of the etcd API yet */
    public BulkLoader(KeyValueStore store) throws IOException {
        this(store, 0);
    }

    /** @param clockMillis the logical time from which the TTLs of the leases count */
    BulkLoader(KeyValueStore store, long clockMillis) throws IOException {
        this.clockMillis = clockMillis;
        this.keySpace = new MvccKeys(store, Budget.UNLIMITED);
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
        long updateBytes = UPDATE_OVERHEAD_BYTES
                + 3L * pair.getKey().size()
                + pair.getValue().size();
        if (updateBytes > largestUpdateBytes) {
            largestUpdateBytes = updateBytes;
            largestKey = pair.getKey();
        }
        if (pair.getLease() != Leases.NONE && leases.find(pair.getLease()) == null) {
            addLease(pair.getLease(), 0);
        }
        leases.attach(pair.getKey(), version);
        RevisionWriter.write(keySpace, pair.getKey(), pair.getValue(), version, KeyVersion.getDefaultInstance());
        flushIfFull();
    }

    /** Adds a lease with its full TTL, because its owner needs time to find the new cluster. */
    public void addLease(long id, long ttlSeconds) throws IOException {
        var _ = leases.renew(id, ttlSeconds, clockMillis);
        flushIfFull();
    }

    /** Returns advice for the operator if a key that was added is too large to be updated with the default limits. */
    public Optional<String> warning() {
        if (largestUpdateBytes <= RequestLimits.DEFAULT.bytes()) {
            return Optional.empty();
        }
        String key = Printable.of(largestKey.toByteArray(), 0, Math.min(largestKey.size(), SHOWN_KEY_BYTES));
        String advice = largestUpdateBytes <= RequestLimits.HIGHEST.bytes()
                ? "the default limit is 1.5 MiB; run 'kv cluster set etcd-request-size 3MB' before the clients start"
                : "etcd-request-size is at most 3 MiB; the key can be read and deleted, but a new value must be smaller";
        return Optional.of("an update of the largest key, '" + key + "', needs a request of about " + largestUpdateBytes
                + " bytes, and " + advice);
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
        return finish(revision, true);
    }

    long finish(long revision, boolean hasShortRevisions) throws IOException {
        records.put(StoredKeys.state(), stateAt(revision, hasShortRevisions).toByteArray());
        flush();
        return keys;
    }

    /** Returns the state of a key space that is compacted at its first revision. */
    static KeySpaceState stateAt(long revision, boolean hasShortRevisions) {
        return KeySpaceState.newBuilder()
                .setRevision(revision)
                .setCompactRevision(revision)
                .setGcRevision(revision)
                .setShortRevisions(hasShortRevisions)
                .build();
    }
}
