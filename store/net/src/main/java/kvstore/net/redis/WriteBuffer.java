package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
    private final Map<ByteString, Condition> conditions = new LinkedHashMap<>();

    /** The keys whose stored expiry a command has used. A touch changes the expiry without changing the version. */
    private final Set<ByteString> expiryReads = new LinkedHashSet<>();

    /** Only the last change of each key, because the earlier ones are never visible. */
    private final Map<ByteString, Change> changes = new LinkedHashMap<>();

    /** The keys of all changes, in order. */
    private final List<ByteString> changed = new ArrayList<>();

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

    /** Like {@link #get}, but {@link #require} then also requires the key's expiry to be unchanged. */
    Found getWithExpiry(ByteString key) {
        Change change = changes.get(key);
        if (change == null || change.getKeepTtl()) {
            expiryReads.add(key);
        }
        return get(key);
    }

    /** Returns a key's stamp, including buffered changes. Their versions and deadlines are assigned at the commit. */
    KeyStamp stamp(ByteString key) {
        Change change = changes.get(key);
        if (change == null) {
            expiryReads.add(key);
            return read.stamp(key);
        }
        return switch (change.getKind()) {
            case DELETE -> KeyStamp.ABSENT;
            case TOUCH -> change.getTtlMillis() == FOR_EVER ? read.stamp(key).withoutDeadline() : KeyStamp.CHANGED;
            default -> KeyStamp.CHANGED;
        };
    }

    private static Found withExpiry(Found.Builder entry, long ttlMillis, long deadlineMillis) {
        return entry.setTtlMillis(ttlMillis).setDeadlineMillis(deadlineMillis).build();
    }

    /** Fails a command before it changes anything if one of its keys could not be read. */
    void checkWasRead(List<ByteString> keys) {
        for (ByteString key : keys) {
            var unused = read.get(key);
        }
    }

    /** Rejects a command whose reply could use too much memory. Repeated keys count each time. */
    void checkSize(List<ByteString> keys) {
        long bytes = 0;
        for (int i = 0; i < keys.size() && keys.size() > 1; i++) {
            bytes += get(keys.get(i)).getValue().size();
            if (bytes > BatchReads.MAX_BYTES) {
                throw BatchReads.tooMuch();
            }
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
        changes.put(change.getKey(), change.build());
        changed.add(change.getKey());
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

    int changeCount() {
        return changed.size();
    }

    /** Returns the keys of the changes with indexes from {@code from} (inclusive) to {@code to} (exclusive). */
    List<ByteString> changed(int from, int to) {
        return changed.subList(from, to);
    }

    /** Makes the commit conditional on these keys being unchanged since they were read. */
    void require(List<ByteString> keys) {
        for (ByteString key : keys) {
            if (!key.isEmpty()) {
                conditions.computeIfAbsent(key, k -> unchanged(k, read.get(k)));
            }
        }
    }

    private static Condition unchanged(ByteString key, Found entry) {
        return Condition.newBuilder().setKey(key).setVersion(entry.getVersion()).build();
    }

    /** Whether nothing must be written or checked. */
    boolean isEmpty() {
        return changes.isEmpty() && conditions.isEmpty();
    }

    /**
     * @param apart whether the changes need not be atomic, because they come from separate commands
     * @param oneShard whether a cluster should reject an atomic write that spans shards
     */
    Write write(boolean apart, boolean oneShard) {
        return Write.newBuilder()
                .addAllConditions(conditions.values())
                .addAllConditions(deadlineConditions())
                .addAllChanges(changes.values())
                .setOneShard(oneShard)
                .setApart(apart && conditions.isEmpty() && changes.size() > 1)
                .build();
    }

    private List<Condition> deadlineConditions() {
        List<Condition> deadlines = new ArrayList<>();
        for (ByteString key : expiryReads) {
            KeyStamp stored = read.stamp(key);
            if (conditions.containsKey(key) && read.get(key).hasValue() && stored.isDeadlineKnown()) {
                deadlines.add(Condition.newBuilder()
                        .setKey(key)
                        .setDeadlineMillis(stored.deadlineMillis())
                        .build());
            }
        }
        return deadlines;
    }
}
