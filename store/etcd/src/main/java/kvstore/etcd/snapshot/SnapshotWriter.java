package kvstore.etcd.snapshot;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.SortedMap;
import java.util.TreeMap;
import kvstore.etcd.mvcc.BulkReader;
import kvstore.etcd.mvcc.MvccKeys;
import kvstore.etcd.v3.KeyValue;
import kvstore.etcd.v3.SnapshotLease;

/** Streams a key space as the snapshot of an etcd that is compacted at its current revision, and has no users. */
public final class SnapshotWriter {
    private final BoltWriter database;

    /** Scans the key space to compute the file's layout. {@link #writeTo} scans it again, so it must not change. */
    public SnapshotWriter(MvccKeys keys) throws IOException {
        SortedMap<String, BoltWriter.Bucket> buckets = new TreeMap<>();
        SnapshotFormat.OTHER_BUCKETS.forEach(name -> buckets.put(name, empty -> {}));
        buckets.put(SnapshotFormat.KEYS, entries -> new Versions(entries).addAll(keys));
        buckets.put(SnapshotFormat.LEASES, entries -> BulkReader.leases(keys, (id, ttl) -> addLease(id, ttl, entries)));
        buckets.put(SnapshotFormat.META, entries -> {
            entries.add(SnapshotFormat.MEMBERSHIP_KEY, SnapshotFormat.NO_MEMBERS);
            for (ByteString name : SnapshotFormat.COMPACTION_KEYS) {
                entries.add(name, SnapshotFormat.revision(keys.revision(), 0));
            }
        });
        this.database = new BoltWriter(buckets);
    }

    private static void addLease(long id, long ttlSeconds, BoltWriter.Entries entries) throws IOException {
        SnapshotLease lease =
                SnapshotLease.newBuilder().setID(id).setTTL(ttlSeconds).build();
        entries.add(ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(0, id)), lease.toByteString());
    }

    /** Fills the bucket of the keys. */
    private static final class Versions {
        private final BoltWriter.Entries entries;
        private long revision;
        private long position;

        Versions(BoltWriter.Entries entries) {
            this.entries = entries;
        }

        void addAll(MvccKeys keys) throws IOException {
            BulkReader.versions(keys, this::add);
            if (revision < keys.revision()) {
                // The first revision after an import or a restore has no change, but etcdutl's status and
                // --bump-revision read the revision only from this bucket. No client can see the empty key.
                add(KeyValue.newBuilder().setModRevision(keys.revision()).build());
            }
        }

        private void add(KeyValue pair) throws IOException {
            position = pair.getModRevision() == revision ? position + 1 : 0;
            revision = pair.getModRevision();
            ByteString key = SnapshotFormat.revision(revision, position);
            entries.add(pair.getVersion() > 0 ? key : key.concat(SnapshotFormat.TOMBSTONE), pair.toByteString());
        }
    }

    /** Returns the size of the file without its checksum. */
    public long databaseBytes() {
        return database.size();
    }

    /** Writes the database, flushes the stream, and then writes the checksum. */
    public void writeTo(OutputStream out) throws IOException {
        MessageDigest digest = SnapshotFormat.newDigest();
        database.writeTo(new DigestOutputStream(out, digest));
        out.flush();
        out.write(digest.digest());
    }
}
