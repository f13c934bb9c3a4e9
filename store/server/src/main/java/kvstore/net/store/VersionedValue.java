package kvstore.net.store;

import com.google.protobuf.ByteString;
import kvstore.net.v1.Found;

/** A value with its version and expiry deadline: the state of one key, as {@link WriteEvaluator} reads it. */
public interface VersionedValue {
    /** The deadline of a value without a TTL. */
    long NEVER = 0;

    ByteString value();

    /** Returns the revision of the write that last changed the value. */
    long version();

    /** Returns the last millisecond in which the value exists, by the clock of its store, or {@link #NEVER}. */
    long deadlineMillis();

    /**
     * Returns whether the clock is past the deadline. The value still exists at the deadline itself, so it never
     * expires early.
     */
    default boolean isExpired(long clockMillis) {
        return deadlineMillis() != NEVER && clockMillis > deadlineMillis();
    }

    /** Returns the protocol message for this value, with the TTL that remains at the given time. */
    default Found found(long clockMillis) {
        Found.Builder found = Found.newBuilder().setValue(value()).setVersion(version());
        if (deadlineMillis() != NEVER) {
            found.setTtlMillis(Math.max(1, deadlineMillis() - clockMillis)); // 0 would mean no TTL
        }
        return found.build();
    }
}
