package kvstore.etcd.snapshot;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/**
 * The buckets in which etcd stores its key space. Numbers in keys are big-endian.
 *
 * <pre>
 * key     revision(8) '_' position(8)        KeyValue: a put
 *         revision(8) '_' position(8) 't'    KeyValue with only the key: a tombstone
 * lease   ID(8)                              SnapshotLease
 * meta    "confState"                        the Raft membership, as JSON
 *         "finishedCompactRev"               revision(8) '_' 0(8)
 *         "scheduledCompactRev"              likewise
 * </pre>
 *
 * <p>The current revision is not stored. It is the highest one in the buckets {@code key} and {@code meta}.
 */
final class SnapshotFormat {
    static final String KEYS = "key";
    static final String LEASES = "lease";
    static final String META = "meta";

    static final List<String> OTHER_BUCKETS =
            List.of("alarm", "auth", "authRoles", "authUsers", "cluster", "members", "members_removed");

    static final List<ByteString> COMPACTION_KEYS =
            List.of(ByteString.copyFromUtf8("finishedCompactRev"), ByteString.copyFromUtf8("scheduledCompactRev"));

    /** etcd 3.6.0 to 3.6.4 cannot detect the storage version without this key. A restore defines the real members. */
    static final ByteString MEMBERSHIP_KEY = ByteString.copyFromUtf8("confState");

    static final ByteString NO_MEMBERS = ByteString.copyFromUtf8("{}");

    static final int REVISION_BYTES = 2 * Long.BYTES + 1;
    static final ByteString TOMBSTONE = ByteString.copyFromUtf8("t");

    private SnapshotFormat() {}

    static ByteString revision(long revision, long position) {
        return ByteString.copyFrom(ByteBuffer.allocate(REVISION_BYTES)
                .putLong(revision)
                .put((byte) '_')
                .putLong(position)
                .array());
    }

    /** Returns the algorithm of the checksum that follows the database. */
    static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
