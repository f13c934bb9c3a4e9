package kvstore.etcd.snapshot;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import kvstore.base.MemoryPlan;
import kvstore.etcd.mvcc.BulkReader.LeaseConsumer;
import kvstore.etcd.mvcc.BulkReader.VersionConsumer;
import kvstore.etcd.v3.KeyValue;
import kvstore.etcd.v3.SnapshotLease;
import kvstore.io.Closing;
import kvstore.io.Disk;
import kvstore.io.ReadFile;

/** Reads the current keys and the leases from a file of {@code etcdctl snapshot save}, in bounded memory. */
public final class SnapshotReader implements Closeable {
    private static final int CHUNK_BYTES = 64 << 10;

    /** Far above any real revision, and far below an overflow. */
    private static final long MAX_REVISION = 1L << 62;

    private final ReadFile file;
    private final BoltReader database;
    private long revision = 1;
    private long keys;
    private long leases;

    private SnapshotReader(ReadFile file, Path path) throws IOException {
        this.file = file;
        this.database = new BoltReader(file, path);
    }

    /** Opens a file, and validates its checksum and all records that the other methods read. */
    public static SnapshotReader open(Path path, Disk disk) throws IOException {
        ReadFile file = disk.openRead(path);
        try {
            SnapshotReader reader = new SnapshotReader(file, path);
            reader.verifyChecksum();
            reader.summarize();
            return reader;
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, file);
            throw e;
        }
    }

    private void verifyChecksum() throws IOException {
        MessageDigest digest = SnapshotFormat.newDigest();
        long end = database.size();
        database.check(
                end > 0 && file.size() == end + digest.getDigestLength(),
                "it does not end with a checksum, which a copy of etcd's member/snap/db also lacks");
        for (long offset = 0; offset < end; offset += CHUNK_BYTES) {
            digest.update(database.read(offset, (int) Math.min(CHUNK_BYTES, end - offset)));
        }
        byte[] stored = database.read(end, digest.getDigestLength()).array();
        database.check(MessageDigest.isEqual(stored, digest.digest()), "its checksum does not match");
    }

    private void summarize() throws IOException {
        // A compaction may have removed every trace of the last revisions from the keys.
        database.scanBackwards(SnapshotFormat.META, (name, value) -> {
            if (SnapshotFormat.COMPACTION_KEYS.contains(name)) {
                revision = Math.max(revision, parseRevision(ByteString.copyFrom(value)));
            }
        });
        readKeys(pair -> keys++);
        readLeases((id, ttlSeconds) -> leases++);
    }

    /** Returns etcd's revision at the time of the snapshot. */
    public long revision() {
        return revision;
    }

    public long keyCount() {
        return keys;
    }

    public long leaseCount() {
        return leases;
    }

    /** Reads the latest version of each key that is not deleted, in no particular order. */
    public void readKeys(VersionConsumer consumer) throws IOException {
        LatestVersions.select(this::readHistory, MemoryPlan.OF_PROCESS.importBytes(), consumer);
    }

    private void readHistory(VersionConsumer consumer) throws IOException {
        database.scanBackwards(SnapshotFormat.KEYS, (key, value) -> {
            boolean isTombstone = key.size() > SnapshotFormat.REVISION_BYTES && key.endsWith(SnapshotFormat.TOMBSTONE);
            long changed = parseRevision(isTombstone ? key.substring(0, key.size() - 1) : key);
            revision = Math.max(revision, changed);
            if (!value.hasRemaining()) {
                return; // the marker of etcdutl's --bump-revision
            }
            KeyValue pair = parse(KeyValue.parser(), value);
            database.check(
                    isTombstone ? pair.getVersion() == 0 : isPutAt(changed, pair), "a key has invalid revisions");
            consumer.accept(pair);
        });
    }

    private static boolean isPutAt(long revision, KeyValue pair) {
        return !pair.getKey().isEmpty()
                && pair.getVersion() > 0
                && pair.getCreateRevision() > 0
                && pair.getCreateRevision() <= revision
                && pair.getModRevision() == revision;
    }

    public void readLeases(LeaseConsumer consumer) throws IOException {
        database.scanBackwards(SnapshotFormat.LEASES, (key, value) -> {
            SnapshotLease lease = parse(SnapshotLease.parser(), value);
            database.check(
                    key.size() == Long.BYTES && key.asReadOnlyByteBuffer().getLong() == lease.getID(),
                    "a lease has the wrong ID");
            consumer.accept(lease.getID(), lease.getTTL());
        });
    }

    private long parseRevision(ByteString bytes) throws IOException {
        long parsed = bytes.size() == SnapshotFormat.REVISION_BYTES
                ? bytes.asReadOnlyByteBuffer().getLong()
                : -1;
        database.check(parsed >= 0 && parsed < MAX_REVISION, "a revision is invalid");
        return parsed;
    }

    private <T> T parse(Parser<T> parser, ByteBuffer value) throws IOException {
        try {
            return parser.parseFrom(value);
        } catch (InvalidProtocolBufferException e) {
            throw database.corrupt("a record cannot be parsed", e);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
