package kvstore.production.users;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.KeyRange;
import kvstore.net.RefusedException;
import kvstore.net.Slots;
import kvstore.net.link.ReadConditions;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Request;

/**
 * A user's permissions. Write access implies read access, because a failed condition returns the key's value.
 *
 * @param name the user's name, for messages
 * @param reads the key prefixes with read-only access; an empty prefix matches all keys
 * @param writes the key prefixes with read and write access
 * @param isAdmin whether the user has full access, including cluster administration
 * @param etcdReads like {@code reads}, for the separate key space of the etcd API
 * @param etcdWrites like {@code writes}, for that key space
 */
public record Rights(
        String name,
        List<ByteString> reads,
        List<ByteString> writes,
        boolean isAdmin,
        List<ByteString> etcdReads,
        List<ByteString> etcdWrites) {
    public Rights {
        reads = List.copyOf(reads);
        writes = List.copyOf(writes);
        etcdReads = List.copyOf(etcdReads);
        etcdWrites = List.copyOf(etcdWrites);
    }

    /** Creates rights without access to the keys of the etcd API. */
    public Rights(String name, List<ByteString> reads, List<ByteString> writes, boolean isAdmin) {
        this(name, reads, writes, isAdmin, List.of(), List.of());
    }

    /** Returns rights whose {@link #reads} and {@link #writes} are those for the keys of the etcd API. */
    public Rights forEtcd() {
        return new Rights(name, etcdReads, etcdWrites, isAdmin);
    }

    /** Returns administrator rights. */
    public static Rights all(String name) {
        return new Rights(name, List.of(), List.of(), true);
    }

    /** Checks all keys of a request before any part of it is executed. */
    public void check(Request request) throws RefusedException {
        switch (request.getOperationCase()) {
            case GET -> checkRead(request.getGet().getKey());
            case WRITE -> {
                if (!isAdmin && reads.isEmpty() && writes.isEmpty()) { // even an empty write takes log space
                    throw denied(may("write", writes));
                }
                for (Condition condition : request.getWrite().getConditionsList()) {
                    checkRead(condition);
                }
                for (Change change : request.getWrite().getChangesList()) {
                    checkWrite(change.getKey());
                }
            }
            case SYNC -> {} // only waits; changes nothing
            default -> checkAdmin();
        }
    }

    /** Checks the whole range of a condition, because its outcome reveals how many keys the range has. */
    private void checkRead(Condition condition) throws RefusedException {
        if (!condition.getUnchanged().hasTo()) {
            checkRead(condition.getKey());
            return;
        }
        KeyRange range;
        try {
            range = KeyRange.of(
                    condition.getKey().toByteArray(),
                    ReadConditions.range(condition).to());
        } catch (IllegalArgumentException e) {
            RefusedException invalid = new RefusedException(Reason.INVALID, String.valueOf(e.getMessage()));
            invalid.initCause(e);
            throw invalid;
        }
        checkRead(range);
    }

    /** Checks read access to a key, which implies access to all keys with that prefix. */
    void checkRead(ByteString key) throws RefusedException {
        if (!isAdmin && !covers(reads, key) && !covers(writes, key)) {
            throw denied(may("read", readable()) + ", not '" + Slots.text(key) + "'");
        }
    }

    /**
     * Checks that the user may read at least one key, which opening a snapshot requires. The snapshot's reads are then
     * checked individually.
     */
    void checkReadsAnyKey() throws RefusedException {
        if (!isAdmin && reads.isEmpty() && writes.isEmpty()) {
            throw denied(may("read", reads));
        }
    }

    private void checkWrite(ByteString key) throws RefusedException {
        if (!isAdmin && !covers(writes, key)) {
            throw denied(may("write", writes) + ", not '" + Slots.text(key) + "'");
        }
    }

    /**
     * Rejects a range unless the user may read all of it. Ranges are never filtered, because a filtered export would
     * look complete.
     */
    void checkRead(KeyRange range) throws RefusedException {
        if (!mayRead(range)) {
            throw denied(may("read", readable()) + ", not all that were asked for"
                    + (readable().isEmpty()
                            ? ""
                            : "; use the prefix " + text(readable().get(0))));
        }
    }

    /** Returns whether the user may scan a range, which depends on its bounds and not on the keys that exist. */
    public boolean mayRead(KeyRange range) {
        return isAdmin || readable().stream().anyMatch(prefix -> covers(prefix, range));
    }

    /** Returns whether the user may change every key in a range. */
    public boolean mayWrite(KeyRange range) {
        return isAdmin || writes.stream().anyMatch(prefix -> covers(prefix, range));
    }

    void checkAdmin() throws RefusedException {
        if (!isAdmin) {
            throw denied(name + " is not an administrator; log in with certs/admin, or as a user with --admin");
        }
    }

    private static boolean covers(List<ByteString> prefixes, ByteString key) {
        for (ByteString prefix : prefixes) {
            if (key.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    private static boolean covers(ByteString prefix, KeyRange range) {
        byte[] from = Objects.requireNonNullElse(range.from(), new byte[0]);
        byte[] to = range.to();
        byte[] end = KeyRange.prefix(prefix.toByteArray()).to();
        return Arrays.compareUnsigned(from, prefix.toByteArray()) >= 0
                && (end == null || (to != null && Arrays.compareUnsigned(to, end) <= 0));
    }

    private List<ByteString> readable() {
        return Stream.concat(writes.stream(), reads.stream()).toList();
    }

    private String may(String verb, List<ByteString> prefixes) {
        return name + " may " + verb + " " + keysOf(prefixes);
    }

    private static String keysOf(List<ByteString> prefixes) {
        if (prefixes.isEmpty() || prefixes.contains(ByteString.EMPTY)) {
            return prefixes.isEmpty() ? "no keys" : "all keys";
        }
        return "keys that begin with " + prefixes.stream().map(Rights::text).collect(Collectors.joining(" or "));
    }

    private static String text(ByteString prefix) {
        return prefix.toStringUtf8();
    }

    private static RefusedException denied(String why) {
        return new RefusedException(Reason.DENIED, why);
    }

    /** Returns a human-readable summary, such as "may read and write keys that begin with shop:; may read all keys". */
    public String describe() {
        if (isAdmin) {
            return "may do everything";
        }
        boolean hasEtcd = !etcdReads.isEmpty() || !etcdWrites.isEmpty();
        String ofEtcd = hasEtcd ? "through the etcd API " + forEtcd().describeKeys() : "";
        if (readable().isEmpty()) {
            return hasEtcd ? ofEtcd : "may only log in, and see metrics";
        }
        return describeKeys() + (hasEtcd ? "; " + ofEtcd : "");
    }

    private String describeKeys() {
        return (writes.isEmpty() ? "" : "may read and write " + keysOf(writes))
                + (writes.isEmpty() || reads.isEmpty() ? "" : "; ")
                + (reads.isEmpty() ? "" : "may read " + keysOf(reads));
    }
}
