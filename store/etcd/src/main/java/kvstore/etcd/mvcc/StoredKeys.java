package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;
import kvstore.cluster.state.Extension;
import kvstore.etcd.v1.KeyVersion;

/**
 * The keys of the records in the store. Numbers are big-endian, so that records sort by them.
 *
 * <pre>
 * 02 's'                                KeySpaceState
 * 02 'h' key                            KeyVersion: the head, which is the key's latest version
 * 02 't' key                            KeyVersion: the head instead, if it is a tombstone
 * 02 'i' size(4) key rev(8) position(4) KeyVersion: an entry of the version index
 * 02 'v' revision(8) position(4)        KeyChange: a put or deletion, with the previous version
 * 02 'l' lease(8)                       LeaseRecord
 * 02 'a' lease(8) key                   empty: the key is attached to the lease
 * 02 'd' deadline(8) lease(8)           empty: the expiry index
 * </pre>
 */
final class StoredKeys {
    static final byte HEAD = 'h';
    static final byte TOMBSTONE = 't';
    static final byte INDEX = 'i';
    static final byte CHANGE = 'v';
    static final byte LEASE = 'l';
    static final byte ATTACHMENT = 'a';
    static final byte DEADLINE = 'd';

    private static final int PREFIX_BYTES = 2;

    private StoredKeys() {}

    private static ByteBuffer start(int kind, int bytes) {
        return ByteBuffer.allocate(PREFIX_BYTES + bytes).put(Extension.PREFIX).put((byte) kind);
    }

    /** Returns the inclusive lower bound of all records of a kind. */
    static byte[] first(byte kind) {
        return start(kind, 0).array();
    }

    /** Returns the exclusive upper bound of all records of a kind. */
    static byte[] end(byte kind) {
        return start(kind + 1, 0).array();
    }

    static byte[] state() {
        return start('s', 0).array();
    }

    static byte[] head(ByteString key) {
        return head(HEAD, key);
    }

    /**
     * Truncates a key that is too long to exist, but not so far that it compares differently with any stored key.
     *
     * @param kind {@link #HEAD} or {@link #TOMBSTONE}
     */
    static byte[] head(byte kind, ByteString key) {
        int length = Math.min(key.size(), EtcdLimits.MAX_KEY_BYTES + 1);
        return endingWith(start(kind, length).array(), key.substring(0, length));
    }

    /** Returns the exclusive upper bound of the heads of a span, which must be a range. */
    static byte[] endOfHeads(byte kind, KeySpan span) {
        return span.isUnbounded() ? end(kind) : head(kind, span.end());
    }

    /** The size keeps the entries of a key apart from those of the keys that start with it. */
    static byte[] index(ByteString key, long revision, int position) {
        return start(INDEX, 2 * Integer.BYTES + key.size() + Long.BYTES)
                .putInt(key.size())
                .put(key.asReadOnlyByteBuffer())
                .putLong(revision)
                .putInt(position)
                .array();
    }

    static byte[] change(long revision, int position) {
        return start(CHANGE, Long.BYTES + Integer.BYTES)
                .putLong(revision)
                .putInt(position)
                .array();
    }

    static byte[] change(KeyVersion version) {
        return change(version.getModRevision(), version.getPosition());
    }

    static byte[] lease(long id) {
        return start(LEASE, Long.BYTES).putLong(id).array();
    }

    static byte[] attachment(long lease, ByteString key) {
        return endingWith(
                start(ATTACHMENT, Long.BYTES + key.size()).putLong(lease).array(), key);
    }

    private static byte[] endingWith(byte[] stored, ByteString key) {
        key.copyTo(stored, stored.length - key.size());
        return stored;
    }

    static byte[] deadline(long millis, long lease) {
        return start(DEADLINE, 2 * Long.BYTES).putLong(millis).putLong(lease).array();
    }

    /** Returns the eight-byte number at an index, counted from 0, of a stored key. */
    static long number(byte[] stored, int index) {
        return ByteBuffer.wrap(stored).getLong(PREFIX_BYTES + index * Long.BYTES);
    }

    /** Returns the user's key at the end of a stored key, after the given count of eight-byte numbers. */
    static ByteString userKey(byte[] stored, int numbers) {
        int offset = PREFIX_BYTES + numbers * Long.BYTES;
        return UnsafeByteOperations.unsafeWrap(stored, offset, stored.length - offset);
    }
}
