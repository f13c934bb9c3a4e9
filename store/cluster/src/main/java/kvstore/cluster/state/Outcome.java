package kvstore.cluster.state;

import kvstore.net.v1.Found;
import org.jspecify.annotations.Nullable;

/**
 * The result of a write.
 *
 * @param kind whether the write was applied
 * @param version the new version of the changed keys; for a rejected write, the version of the key whose condition
 *     failed
 * @param refusedCondition the 1-based position of the first failed condition; 0 if the write was not rejected
 * @param current the state of the key whose condition failed; {@code null} if the write was not rejected, or the key has
 *     changed since, or the log entry returns too many values. For the command of an {@link Extension}, its result; the version is then the log index
 */
public record Outcome(
        Kind kind,
        long version,
        int refusedCondition,
        @Nullable Found current) {
    public static final Outcome LOCKED = new Outcome(Kind.LOCKED, 0);

    static final Outcome FORGOTTEN = new Outcome(Kind.CLIENT_FORGOTTEN, 0);
    static final Outcome MOVED = new Outcome(Kind.MOVED, 0);

    public Outcome(Kind kind, long version) {
        this(kind, version, 0, null);
    }

    /** Whether a write was applied. */
    public enum Kind {
        DONE,
        /** Not applied, because a condition failed. */
        REFUSED,
        /** Not applied, because the client no longer waits for the response. */
        OUTDATED,
        /** Not applied now, because the client's session has expired. An earlier attempt may have been applied. */
        CLIENT_FORGOTTEN,
        /** Not applied, because another shard owns one of the keys. */
        MOVED,
        /** Not applied, because a prepared transaction has locked one of the keys. A retry is evaluated again. */
        LOCKED
    }

    static Outcome done(long version) {
        return new Outcome(Kind.DONE, version);
    }

    static Outcome refused(int condition, long version, @Nullable Found current) {
        return new Outcome(Kind.REFUSED, version, condition, current);
    }
}
