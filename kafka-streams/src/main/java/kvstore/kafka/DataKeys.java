package kvstore.kafka;

import java.util.Arrays;
import kvstore.KeyRange;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Maps the application's keys to engine keys by prefixing one byte. The prefix separates them from the {@link
 * StoreMetadata}, and allows the empty key, which the engine rejects.
 */
final class DataKeys {
    private static final byte PREFIX = 1;

    static final KeyRange ALL = startingWith(new byte[0]);

    private DataKeys() {}

    static byte[] encode(byte[] key) {
        byte[] encoded = new byte[key.length + 1];
        encoded[0] = PREFIX;
        System.arraycopy(key, 0, encoded, 1, key.length);
        return encoded;
    }

    static Bytes decode(byte[] encoded) {
        return Bytes.wrap(Arrays.copyOfRange(encoded, 1, encoded.length));
    }

    static KeyRange startingWith(byte[] prefix) {
        return KeyRange.prefix(encode(prefix));
    }

    /** Returns the range between two inclusive bounds; {@code null} means no bound. */
    static KeyRange between(@Nullable Bytes from, @Nullable Bytes to) {
        return KeyRange.of(
                from == null ? ALL.from() : encode(from.get()),
                to == null ? ALL.to() : KeyRange.only(encode(to.get())).to());
    }
}
