package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kvstore.net.link.WriteLimits;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Found;
import kvstore.net.v1.Write;

/**
 * The write buffer of an optimistic transaction. Commands see the entries as read, overlaid with the changes of earlier
 * commands. The changes are committed together later, if the entries that they depend on are unchanged.
 */
final class WriteBuffer {
    /** For {@link #put}: keep the current TTL. */
    static final long KEEP = -1;

    /** For {@link #put}: no TTL. */
    static final long FOR_EVER = 0;

    private final BatchReads read;

    /** The keys that must be unchanged at the commit. */
    private final Set<ByteString> validated = new LinkedHashSet<>();

    /** The keys whose stored entries the current command has used. */
    private final List<ByteString> used = new ArrayList<>();

    /** The keys whose stamps a transaction has compared. */
    private final Set<ByteString> stamped = new HashSet<>();

    /** The keys whose stored expiry a command has used. A touch changes the expiry without changing the version. */
    private final Set<ByteString> expiryReads = new HashSet<>();

    /** Only the last change of each key, because the earlier ones are never visible. */
    private final Map<ByteString, Change> changes = new LinkedHashMap<>();

    private int changeCount;

    WriteBuffer(BatchReads read) {
        this.read = read;
    }

    /**
     * Returns an entry, including buffered changes. Use {@link #getWithExpiry} if the result depends on its TTL.
     *
     * @param key a key that the command declared as read
     */
    Found get(ByteString key) {
        Change change = changes.get(key);
        if (change == null || change.getKeepTtl() || change.getKind() == Change.Kind.TOUCH) {
            used.add(key);
        }
        if (change == null) {
            return read.get(key);
        }
        return switch (change.getKind()) {
            case PUT -> {
                Found.Builder entry = Found.newBuilder().setValue(change.getValue());
                yield change.getKeepTtl()
                        ? withExpiry(
                                entry,
                                read.get(key).getTtlMillis(),
                                read.get(key).getDeadlineMillis())
                        : withExpiry(entry, change.getTtlMillis(), change.getDeadlineMillis());
            }
            case TOUCH -> withExpiry(read.get(key).toBuilder(), change.getTtlMillis(), change.getDeadlineMillis());
            default -> Found.getDefaultInstance();
        };
    }

    /** Like {@link #get}, but {@link #endCommand} then also requires the key's expiry to be unchanged. */
    Found getWithExpiry(ByteString key) {
        Change change = changes.get(key);
        if (change == null || change.getKeepTtl()) {
            expiryReads.add(key);
        }
        return get(key);
    }

    /** Returns a watched key's stamp, including buffered changes. */
    KeyStamp stamp(ByteString key) {
        return changes.containsKey(key) ? KeyStamp.CHANGED : KeyStamp.of(read.stamped(key));
    }

    /** Makes the current command depend on a watched key, which has no buffered change. */
    void dependOnStamp(ByteString key) {
        stamped.add(key);
        var _ = getWithExpiry(key);
    }

    private static Found withExpiry(Found.Builder entry, long ttlMillis, long deadlineMillis) {
        return entry.setTtlMillis(ttlMillis).setDeadlineMillis(deadlineMillis).build();
    }

    /** Fails a command before it changes anything if one of its keys could not be read. */
    void checkWasRead(List<ByteString> keys) {
        for (ByteString key : keys) {
            var _ = read.get(key);
        }
    }

    /** @param ttlMillis a TTL, {@link #KEEP} or {@link #FOR_EVER} */
    void put(ByteString key, ByteString value, long ttlMillis) {
        Change earlier = changes.get(key);
        if (ttlMillis == KEEP && earlier != null && !earlier.getKeepTtl()) {
            add(earlier.toBuilder().setKind(Change.Kind.PUT).setValue(value));
            return;
        }
        Change.Builder change = Change.newBuilder().setKey(key).setValue(value);
        if (ttlMillis == KEEP) {
            change.setKeepTtl(true);
        } else {
            change.setTtlMillis(ttlMillis);
        }
        add(change);
    }

    /**
     * Stores the value and the expiry of an existing entry under another key. A store that reports deadlines keeps the
     * exact deadline.
     */
    void copy(ByteString source, ByteString target) {
        Found entry = getWithExpiry(source);
        add(Change.newBuilder()
                .setKey(target)
                .setValue(entry.getValue())
                .setTtlMillis(entry.getTtlMillis())
                .setDeadlineMillis(entry.getDeadlineMillis()));
    }

    private void add(Change.Builder change) {
        Change replaced = changes.put(change.getKey(), change.build());
        if (replaced != null && replaced.getKind() == Change.Kind.TOUCH) {
            used.add(change.getKey()); // the touch would have validated that the key exists
        }
        changeCount++;
    }

    /** Puts a value with a TTL, or deletes the key if the TTL is not positive. */
    void putFor(ByteString key, ByteString value, long ttlMillis) {
        if (ttlMillis > 0) {
            put(key, value, ttlMillis);
        } else {
            delete(key);
        }
    }

    void delete(ByteString key) {
        add(Change.newBuilder().setKind(Change.Kind.DELETE).setKey(key));
    }

    /** Changes only the TTL of an existing key. */
    void touch(ByteString key, long ttlMillis) {
        Change earlier = changes.get(key);
        if (earlier != null && earlier.getKind() == Change.Kind.PUT) {
            // The store checks a touch against the state before the write, so fold it into the buffered put.
            put(key, earlier.getValue(), ttlMillis);
        } else {
            add(Change.newBuilder().setKind(Change.Kind.TOUCH).setKey(key).setTtlMillis(ttlMillis));
        }
    }

    /**
     * Like {@link #touch} if the key exists, and returns whether it does. The store refuses the touch of a missing key, so
     * the commit needs no condition, and does not conflict with a change of the value.
     */
    boolean touchIfPresent(ByteString key, long ttlMillis) {
        boolean isPresent = (!changes.containsKey(key) && read.get(key).hasValue()) || get(key).hasValue();
        if (isPresent) {
            touch(key, ttlMillis);
        }
        return isPresent;
    }

    /** Returns the size of the changes, as it counts toward the limit of a write. */
    long changedBytes() {
        long bytes = 0;
        for (Change change : changes.values()) {
            bytes += WriteLimits.bytes(change.getKey().size(), change.getValue().size());
        }
        return bytes;
    }

    int changeCount() {
        return changeCount;
    }

    /**
     * Ends a command.
     *
     * @param validate whether to make the commit conditional on the entries that the command has used
     */
    void endCommand(boolean validate) {
        for (int i = 0; validate && i < used.size(); i++) {
            if (!used.get(i).isEmpty()) {
                validated.add(used.get(i));
            }
        }
        used.clear();
    }

    boolean hasConditions() {
        return !validated.isEmpty();
    }

    Write write() {
        Write.Builder write = Write.newBuilder().addAllChanges(changes.values());
        for (ByteString key : validated) {
            Found entry = read.get(key);
            long stamp = stamped.contains(key) ? read.stamped(key).getStamp() : 0;
            write.addConditions(Condition.newBuilder()
                    .setKey(key)
                    .setVersion(entry.getVersion())
                    .setStamp(stamp));
            if (entry.hasValue() && expiryReads.contains(key)) {
                long deadline = Math.max(entry.getDeadlineMillis(), entry.getLogicalDeadlineMillis());
                write.addConditions(Condition.newBuilder().setKey(key).setDeadlineMillis(deadline));
            }
        }
        return write.build();
    }
}
