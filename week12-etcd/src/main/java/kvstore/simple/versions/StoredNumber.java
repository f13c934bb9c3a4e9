package kvstore.simple.versions;

import java.io.IOException;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;

/** A number in the engine, as the only entry of a namespace. It is 0 in a new store. */
final class StoredNumber {
    private final Namespace namespace;

    StoredNumber(Namespace namespace) {
        this.namespace = namespace;
    }

    long get() throws IOException {
        byte[] bytes = namespace.get(Bytes.EMPTY);
        return bytes == null ? 0 : Bytes.wrap(bytes).getLong();
    }

    /** Returns the entry that sets the number, for a batch of the engine. Writes nothing. */
    KeyValue put(long number) {
        byte[] bytes = new byte[Long.BYTES];
        Bytes.wrap(bytes).putLong(number);
        return namespace.put(Bytes.EMPTY, bytes);
    }
}
