package kvstore.simple.server;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import kvstore.codec.Printable;
import org.jspecify.annotations.Nullable;

/** The result of a command: one of the five types of RESP. Replies with the same contents are equal. */
public sealed interface Reply {
    static Reply ok() {
        return new Status("OK");
    }

    static Reply nil() {
        return new Bulk(null);
    }

    /** Returns this reply as the expected type. Throws if it has another type, in particular if it is a failure. */
    default <T extends Reply> T as(Class<T> type) throws IOException {
        if (!type.isInstance(this)) {
            throw new IOException(this instanceof Failure(String message) ? message : "unexpected reply: " + this);
        }
        return type.cast(this);
    }

    record Status(String text) implements Reply {}

    /** An error. The first word of the message is its code, usually {@code ERR}. */
    record Failure(String message) implements Reply {}

    record Int(long value) implements Reply {}

    /** A value, or {@code null} for an absent key. */
    @SuppressWarnings("ArrayRecordComponent") // equals and hashCode compare the contents
    record Bulk(byte @Nullable [] value) implements Reply {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Bulk that && Arrays.equals(value, that.value);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(value);
        }

        @Override
        public String toString() {
            return value == null ? "nil" : '"' + Printable.abbreviated(value) + '"';
        }
    }

    record Array(List<byte[]> items) implements Reply {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Array that && Arrays.deepEquals(items.toArray(), that.items.toArray());
        }

        @Override
        public int hashCode() {
            return Arrays.deepHashCode(items.toArray());
        }

        @Override
        public String toString() {
            return items.stream().map(Bulk::new).toList().toString();
        }
    }
}
