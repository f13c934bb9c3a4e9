package kvstore.net.store;

import com.google.protobuf.ByteString;
import java.io.IOException;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.ReadPoint;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * The state that a {@link WriteEvaluator} reads and changes: a store plus the changes that are not yet written to it.
 *
 * <p>The clock must not advance during a write, and {@link #find} must judge expiry by that clock. Otherwise a key
 * could satisfy a condition and then be missing when the change looks up its deadline.
 *
 * @param <V> the representation of a stored value
 */
public interface WriteTarget<V extends VersionedValue> {
    /** Returns the time of the current write. */
    long clockMillis();

    /** Returns the value of a key, including pending changes, or {@code null} if the key is absent or has expired. */
    @Nullable
    V find(ByteString key) throws IOException;

    /**
     * Evaluates an {@code Unchanged} condition of a transaction's commit, including pending changes. By default, that
     * kind of condition is {@linkplain #unknown unknown}.
     */
    default boolean isUnchanged(ReadPoint since, Condition condition) throws IOException {
        throw unknown("transactions");
    }

    /** Returns the revision for a write that is about to change values. Called at most once per write. */
    long nextRevision(Write write);

    /**
     * Returns the absolute deadline of a change, or {@link VersionedValue#NEVER} if it has none or this target does not
     * support them.
     */
    long absoluteDeadline(Change change);

    /** Returns the deadline of a value as clients read it. */
    default long visibleDeadline(V value) {
        return value.deadlineMillis();
    }

    /** Sets a key whose previous value the caller has not read. */
    void put(ByteString key, long version, ByteString value, long deadlineMillis) throws IOException;

    /** Sets a key for which {@link #find} has just returned {@code before}. */
    void replace(ByteString key, V before, long version, ByteString value, long deadlineMillis) throws IOException;

    void remove(ByteString key);

    /** Returns the exception to throw for a kind of condition or change that this version does not know. */
    IOException unknown(String what);
}
