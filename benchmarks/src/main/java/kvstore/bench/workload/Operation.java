package kvstore.bench.workload;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.bench.store.Subject;
import org.jspecify.annotations.Nullable;

/**
 * One benchmark operation. A {@link KeyModel} prepares it beforehand and checks its result afterwards; only
 * {@link #run} is timed. Its arrays are reused, or are those of a {@link DataSet}.
 */
final class Operation {
    /** The operation type. */
    enum Kind {
        GET,
        PUT,
        DELETE,

        /** A get followed by a put of the same key. */
        UPDATE,

        /** A range scan of limited length, starting at the key. */
        SCAN
    }

    byte[] key = new byte[Keys.BYTES];
    byte[] value;
    Kind kind = Kind.GET;

    /** The entry number, or -1 for a key that is never written. */
    int item;

    /** The range of {@link ReferenceModel} states that the entry may have had during the operation. */
    int before;

    int after;

    /** Whether the entry's state must be {@link #before}, because no other thread writes it concurrently. */
    boolean exact;

    /** SCAN: the maximum number of entries to read. */
    int limit;

    /** SCAN: live entries with a number below this must not be skipped. */
    int known;

    byte @Nullable [] answer;

    /** SCAN: the results, as alternating keys and values. */
    final List<byte[]> found = new ArrayList<>();

    private final Subject.EntryConsumer collector = (foundKey, foundValue) -> {
        found.add(foundKey);
        found.add(foundValue);
    };

    Operation(int valueBytes) {
        value = new byte[valueBytes];
    }

    /** Returns the number of key and value bytes that the operation writes. */
    int putBytes() {
        return switch (kind) {
            case PUT, UPDATE -> key.length + value.length;
            case DELETE -> key.length;
            case GET, SCAN -> 0;
        };
    }

    void run(Subject store) throws IOException {
        switch (kind) {
            case GET -> answer = store.get(key);
            case PUT -> store.put(key, value);
            case DELETE -> store.delete(key);
            case UPDATE -> {
                answer = store.get(key);
                store.put(key, value);
            }
            case SCAN -> store.scan(key, limit, collector);
        }
    }
}
