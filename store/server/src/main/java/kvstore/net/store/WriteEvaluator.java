package kvstore.net.store;

import static kvstore.net.store.VersionedValue.NEVER;

import java.io.IOException;
import kvstore.codec.ExpiringValue;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the conditions, touches and TTLs of a write, for both a single server and a cluster. Call {@link #check}
 * first, and {@link #apply} only if the write was not refused.
 *
 * <p><b>Determinism.</b> The result depends only on the write and the {@link WriteTarget}, which also supplies the
 * time. Every replica of a cluster runs this code for each Raft log entry, so changing the result of an existing kind
 * of write makes nodes of different versions diverge. Such a change needs a new log version.
 *
 * <p><b>Threads.</b> One at a time.
 *
 * @param <V> the representation of a stored value
 */
public final class WriteEvaluator<V extends VersionedValue> {
    /**
     * The reason why a write must not be applied.
     *
     * @param position the 1-based position of the first failed condition. A touch (TTL update) of a missing key also
     *     fails; changes are numbered after the conditions
     * @param current the value of that key; {@code null} if it is absent, or if the condition is a transaction's
     */
    public record Refusal<V extends VersionedValue>(
            int position, @Nullable V current) {}

    private final WriteTarget<V> target;

    public WriteEvaluator(WriteTarget<V> target) {
        this.target = target;
    }

    /**
     * Returns whether a write consists of unconditional puts and deletes that need neither {@link WriteTarget#find} nor
     * the clock.
     */
    public static boolean isBlind(Write write) {
        if (write.getConditionsCount() > 0) {
            return false;
        }
        for (int i = 0; i < write.getChangesCount(); i++) {
            Change change = write.getChanges(i);
            if (change.getTtlMillis() != 0 || change.getKeepTtl() || change.getKind() == Change.Kind.TOUCH) {
                return false;
            }
        }
        return true;
    }

    /** Returns {@code null} if all conditions hold and all touched keys exist. Changes nothing. */
    public @Nullable Refusal<V> check(Write write) throws IOException {
        for (int i = 0; i < write.getConditionsCount(); i++) {
            Condition condition = write.getConditions(i);
            V current = condition.hasUnchanged() ? null : target.find(condition.getKey());
            if (!holds(write, condition, current)) {
                return new Refusal<>(i + 1, current);
            }
        }
        for (int i = 0; i < write.getChangesCount(); i++) {
            Change change = write.getChanges(i);
            if (change.getKind() == Change.Kind.TOUCH && target.find(change.getKey()) == null) {
                return new Refusal<>(write.getConditionsCount() + i + 1, null);
            }
        }
        return null;
    }

    private boolean holds(Write write, Condition condition, @Nullable V current) throws IOException {
        return switch (condition.getHoldsCase()) {
            case ABSENT -> condition.getAbsent() == (current == null);
            case VERSION -> condition.getVersion() == (current == null ? 0 : current.version());
            case VALUE -> current != null && current.value().equals(condition.getValue());
            case DEADLINE_MILLIS -> current != null && target.visibleDeadline(current) == condition.getDeadlineMillis();
            case UNCHANGED -> target.isUnchanged(write.getReadPoint(), condition);
            case HOLDS_NOT_SET -> throw target.unknown("a condition of another kind");
        };
    }

    /**
     * Applies the changes of a write in order.
     *
     * @return the new revision; for a write that only touches keys, which gets no revision, the highest of their
     *     versions
     */
    public long apply(Write write) throws IOException {
        long version = onlyTouches(write) ? 0 : target.nextRevision(write);
        for (int i = 0; i < write.getChangesCount(); i++) {
            Change change = write.getChanges(i);
            switch (change.getKind()) {
                case PUT -> put(change, version);
                case DELETE -> target.remove(change.getKey());
                case TOUCH -> version = Math.max(version, touch(change));
                default -> throw target.unknown("a change of kind " + change.getKindValue());
            }
        }
        return version;
    }

    private static boolean onlyTouches(Write write) {
        for (int i = 0; i < write.getChangesCount(); i++) {
            if (write.getChanges(i).getKind() != Change.Kind.TOUCH) {
                return false;
            }
        }
        return true;
    }

    private void put(Change change, long version) throws IOException {
        V before = change.getKeepTtl() ? target.find(change.getKey()) : null;
        if (before == null) {
            target.put(change.getKey(), version, change.getValue(), deadline(change, null));
        } else {
            target.replace(change.getKey(), before, version, change.getValue(), deadline(change, before));
        }
    }

    /** Returns the version of the touched key, which does not change. */
    private long touch(Change change) throws IOException {
        V before = target.find(change.getKey());
        if (before == null) {
            return 0; // deleted earlier in the same write
        }
        long deadline = deadline(change, before);
        if (deadline != before.deadlineMillis()) {
            target.replace(change.getKey(), before, before.version(), before.value(), deadline);
        }
        return before.version();
    }

    private long deadline(Change change, @Nullable V before) {
        if (change.getKeepTtl()) {
            return before == null ? NEVER : before.deadlineMillis();
        }
        long absolute = target.absoluteDeadline(change);
        if (absolute != NEVER || change.getTtlMillis() == 0) {
            return absolute;
        }
        long now = target.clockMillis();
        return now
                + Math.min(change.getTtlMillis(), ExpiringValue.MAX_MILLIS - now); // saturates instead of overflowing
    }
}
