package kvstore.net;

import com.google.protobuf.ByteString;
import java.time.Duration;
import kvstore.Limits;
import kvstore.net.link.WriteLimits;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;

/**
 * A conditional batch of changes for a {@link ClusterStore}. The conditions are checked and the changes applied in one
 * atomic step. If a condition fails, nothing changes.
 *
 * <pre>{@code
 * UpdateResult result = store.update(new Update().ifAbsent(lock).put(lock, me, Duration.ofSeconds(15)));
 * }</pre>
 *
 * <p>A server or a cluster accepts any keys. Sharded servers require the same hash tag (the part in braces), as in
 * <code>{user:1}:name</code> and <code>{user:1}:cart</code>. In a sharded cluster, a common tag avoids two-phase commit.
 *
 * <p>Arrays are copied. <b>Threads.</b> One at a time.
 */
public final class Update {
    private final Write.Builder write = Write.newBuilder();

    /** Condition: the key has no entry. */
    public Update ifAbsent(byte[] key) {
        return given(condition(key).setAbsent(true));
    }

    /** Condition: the key has an entry. */
    public Update ifPresent(byte[] key) {
        return given(condition(key).setAbsent(false));
    }

    /** Condition: the entry still has this version; 0 means that there is none. */
    public Update ifVersion(byte[] key, long version) {
        return given(condition(key).setVersion(version));
    }

    /** Condition: the entry has this value. */
    public Update ifValue(byte[] key, byte[] value) {
        return given(condition(key).setValue(ByteString.copyFrom(value)));
    }

    /** Sets a value that does not expire. */
    public Update put(byte[] key, byte[] value) {
        return change(value(key, value));
    }

    /**
     * Sets a value that expires.
     *
     * @param timeToLive at least a millisecond
     */
    public Update put(byte[] key, byte[] value, Duration timeToLive) {
        return change(value(key, value).setTtlMillis(millis(timeToLive)));
    }

    /** Sets a value, and keeps the time to live of the entry. */
    public Update putKeepingTimeToLive(byte[] key, byte[] value) {
        return change(value(key, value).setKeepTtl(true));
    }

    public Update delete(byte[] key) {
        return change(Change.newBuilder().setKind(Change.Kind.DELETE).setKey(ByteString.copyFrom(key)));
    }

    /**
     * Changes the time to live of an entry, but not its value and version. If there is no entry, the update is refused.
     */
    public Update touch(byte[] key, Duration timeToLive) {
        return change(touch(key).setTtlMillis(millis(timeToLive)));
    }

    /** Like {@link #touch(byte[], Duration)}, but the entry no longer expires. */
    public Update touchForever(byte[] key) {
        return change(touch(key));
    }

    private static Condition.Builder condition(byte[] key) {
        return Condition.newBuilder().setKey(ByteString.copyFrom(key));
    }

    private static Change.Builder value(byte[] key, byte[] value) {
        return Change.newBuilder().setKey(ByteString.copyFrom(key)).setValue(ByteString.copyFrom(value));
    }

    private static Change.Builder touch(byte[] key) {
        return Change.newBuilder().setKind(Change.Kind.TOUCH).setKey(ByteString.copyFrom(key));
    }

    private static long millis(Duration timeToLive) {
        return Limits.timeToLiveMillis(timeToLive);
    }

    private Update given(Condition.Builder condition) {
        write.addConditions(condition);
        return this;
    }

    private Update change(Change.Builder change) {
        write.addChanges(change);
        return this;
    }

    Write.Builder message() {
        return write;
    }

    /** Whether the update requires a server that supports versions. */
    boolean needsVersions() {
        return write.getConditionsList().stream().anyMatch(condition -> condition.getVersion() != 0);
    }

    /** Validates the update against the server's limits, and returns a copy of its protocol message. */
    Write.Builder checked(WriteLimits limits) {
        long bytes = 0;
        for (Condition condition : write.getConditionsList()) {
            limits.check(condition.getKey().size(), condition.getValue().size());
            bytes += WriteLimits.bytes(
                    condition.getKey().size(), condition.getValue().size());
        }
        for (Change change : write.getChangesList()) {
            limits.check(change.getKey().size(), change.getValue().size());
            bytes += WriteLimits.bytes(change.getKey().size(), change.getValue().size());
        }
        limits.checkWrite(bytes);
        return write.clone();
    }
}
