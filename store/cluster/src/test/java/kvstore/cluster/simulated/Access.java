package kvstore.cluster.simulated;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import kvstore.cluster.simulated.Access.Value;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Found;
import org.jspecify.annotations.Nullable;

/**
 * One read or write of an operation, as a step of the sequential specification.
 *
 * @param text describes the access in a history
 * @param step applies the access to the present keys, and returns whether its result is possible in that state
 */
record Access(String text, Predicate<Map<ByteString, Value>> step) {

    /** The state of a present key. The specification has no clock, so it records only whether there is a TTL. */
    record Value(ByteString bytes, boolean hasTtl) {

        static @Nullable Value of(Found found) {
            return found.hasValue() ? new Value(found.getValue(), found.getTtlMillis() > 0) : null;
        }

        static Value of(byte[] bytes, Optional<Duration> ttl) {
            return new Value(ByteString.copyFrom(bytes), ttl.isPresent());
        }

        @Override
        public String toString() {
            return bytes.toStringUtf8() + (hasTtl ? " with TTL" : "");
        }
    }

    /** @param seen {@code null} if the key was absent */
    static Access read(ByteString key, @Nullable Value seen) {
        return new Access(
                key.toStringUtf8() + " is " + (seen == null ? "absent" : seen),
                state -> Objects.equals(state.get(key), seen));
    }

    /** Returns the evaluation of a condition that requires a value or an absent key. */
    static Access condition(Condition condition, boolean holds) {
        String required = condition.hasValue() ? condition.getValue().toStringUtf8() : "absent";
        return new Access(condition.getKey().toStringUtf8() + (holds ? " is " : " is not ") + required, state -> {
            Value value = state.get(condition.getKey());
            return holds == (value == null ? !condition.hasValue() : value.bytes.equals(condition.getValue()));
        });
    }

    static Access change(Change change) {
        ByteString key = change.getKey();
        boolean hasTtl = change.getTtlMillis() > 0;
        Value put = new Value(change.getValue(), hasTtl);
        return switch (change.getKind()) {
            case PUT -> write(key, put);
            case DELETE -> write(key, null);
            case TOUCH ->
                new Access(
                        key.toStringUtf8() + (hasTtl ? " gets a TTL" : " loses its TTL"),
                        state -> state.computeIfPresent(key, (same, old) -> new Value(old.bytes, hasTtl)) != null);
            case CLEAR ->
                new Access("all keys := absent", state -> {
                    state.clear();
                    return true;
                });
            default -> throw new IllegalArgumentException("not a client's change: kind=" + change.getKind());
        };
    }

    private static Access write(ByteString key, @Nullable Value value) {
        return new Access(key.toStringUtf8() + " := " + (value == null ? "absent" : value), state -> {
            state.compute(key, (same, old) -> value);
            return true;
        });
    }

    /**
     * Returns the expiry of one value. It has no effect if the key has another value by then: a participant may expire
     * the old value between the commit of a blind write and its resolve, while no client can read the key.
     */
    static Access expiry(ByteString key, ByteString expired) {
        return new Access(key.toStringUtf8() + " = " + expired.toStringUtf8() + " expires", state -> {
            Value value = state.get(key);
            return value == null || !value.bytes.equals(expired) || (value.hasTtl && state.remove(key, value));
        });
    }

    @Override
    public String toString() {
        return text;
    }
}
