package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import kvstore.net.store.VersionedValue;
import kvstore.net.v1.Found;

/**
 * The storage encoding of a user key and its value.
 *
 * <pre>
 * key    [1 u8][key]
 * value  [1 u8][version varint][value]                      no TTL
 *        [2 u8][version varint][deadline varint][value]     expires when the group's clock passes the deadline
 * </pre>
 *
 * <p>Keys with prefix 0 are the group's metadata.
 */
final class StoredEntry implements VersionedValue {
    /** The prefix byte of every user key. */
    static final byte ENTRY = 1;

    private static final byte LASTING = 1;
    private static final byte EXPIRING = 2;

    private final long version;
    private final long deadlineMillis;
    private final byte[] stored;
    private final int valueOffset;

    /** @param valueOffset the offset of the user value in {@code stored} */
    private StoredEntry(long version, long deadlineMillis, byte[] stored, int valueOffset) {
        this.version = version;
        this.deadlineMillis = deadlineMillis;
        this.stored = stored;
        this.valueOffset = valueOffset;
    }

    static byte[] key(ByteString key) {
        byte[] stored = new byte[key.size() + 1];
        stored[0] = ENTRY;
        key.copyTo(stored, 1);
        return stored;
    }

    static byte[] key(byte[] key) {
        byte[] stored = new byte[key.length + 1];
        stored[0] = ENTRY;
        System.arraycopy(key, 0, stored, 1, key.length);
        return stored;
    }

    /** Returns the exclusive upper bound of all stored user keys. */
    static byte[] afterAllKeys() {
        return new byte[] {ENTRY + 1};
    }

    /** The inverse of {@link #key}. */
    static byte[] userKey(byte[] stored) {
        return Arrays.copyOfRange(stored, 1, stored.length);
    }

    static byte[] value(long version, long deadlineMillis, ByteString value) {
        boolean expires = deadlineMillis != NEVER;
        int header = 1 + varintSize(version) + (expires ? varintSize(deadlineMillis) : 0);
        byte[] stored = new byte[header + value.size()];
        stored[0] = expires ? EXPIRING : LASTING;
        int at = putVarint(stored, 1, version);
        if (expires) {
            at = putVarint(stored, at, deadlineMillis);
        }
        value.copyTo(stored, at);
        return stored;
    }

    /** @throws IOException if a newer version of this program has written it */
    static StoredEntry of(byte[] stored) throws IOException {
        int form = stored.length == 0 ? 0 : stored[0];
        if (form != LASTING && form != EXPIRING) {
            throw new IOException("an entry has form " + form + ", which this version does not know; use a newer one");
        }
        int afterVersion = endOfVarint(stored, 1);
        long version = varint(stored, 1, afterVersion);
        if (form == LASTING) {
            return new StoredEntry(version, NEVER, stored, afterVersion);
        }
        int afterDeadline = endOfVarint(stored, afterVersion);
        return new StoredEntry(version, varint(stored, afterVersion, afterDeadline), stored, afterDeadline);
    }

    /** Returns this entry with a version of at least {@link kvstore.cluster.v1.Progress#getFirstRevision}. */
    StoredEntry since(long firstRevision) {
        return version >= firstRevision ? this : new StoredEntry(firstRevision, deadlineMillis, stored, valueOffset);
    }

    @Override
    public long version() {
        return version;
    }

    @Override
    public long deadlineMillis() {
        return deadlineMillis;
    }

    /** Like {@link #found}, for a get, whose caller may make a write conditional on the deadline. */
    Found foundWithDeadline(long clockMillis) {
        Found found = found(clockMillis);
        return deadlineMillis == NEVER
                ? found
                : found.toBuilder().setLogicalDeadlineMillis(deadlineMillis).build();
    }

    /** Returns the TTL that remains at a time, which is at least 1; or 0 if the entry does not expire. */
    long ttlMillis(long clockMillis) {
        return deadlineMillis == NEVER ? 0 : Math.max(1, deadlineMillis - clockMillis);
    }

    /** Like {@link #ttlMillis}, but empty if the entry does not expire. */
    Optional<Duration> timeToLive(long clockMillis) {
        return deadlineMillis == NEVER ? Optional.empty() : Optional.of(Duration.ofMillis(ttlMillis(clockMillis)));
    }

    byte[] copyOfValue() {
        return Arrays.copyOfRange(stored, valueOffset, stored.length);
    }

    @Override
    public ByteString value() {
        return UnsafeByteOperations.unsafeWrap(stored, valueOffset, stored.length - valueOffset);
    }

    private static int varintSize(long value) {
        return Math.max(1, (70 - Long.numberOfLeadingZeros(value)) / 7);
    }

    private static int putVarint(byte[] bytes, int offset, long value) {
        long rest = value;
        int at = offset;
        while ((rest & ~0x7FL) != 0) {
            bytes[at++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[at++] = (byte) rest;
        return at;
    }

    private static int endOfVarint(byte[] bytes, int offset) throws IOException {
        int at = offset;
        while (at < bytes.length && bytes[at] < 0) {
            at++;
        }
        if (at >= bytes.length) {
            throw new IOException("an entry of the group's store ends in the middle of a number");
        }
        return at + 1;
    }

    private static long varint(byte[] bytes, int offset, int end) {
        long value = 0;
        for (int at = end - 1; at >= offset; at--) {
            value = (value << 7) | (bytes[at] & 0x7F);
        }
        return value;
    }
}
