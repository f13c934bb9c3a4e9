package kvstore.optimistic;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Locale;
import kvstore.ConflictException;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.StoreTransaction;

/** Interleavings of two transactions, A and B, that produce an anomaly unless the store prevents it. */
public enum Schedule {
    /** A and B both increment a counter. */
    LOST_UPDATE {
        @Override
        boolean run(KeyValueStore store, StoreTransaction a, StoreTransaction b) throws IOException {
            put(a, "x", get(a, "x") + 1);
            put(b, "x", get(b, "x") + 1);
            int commits = commit(a) + commit(b);
            return get(store, "x") != INITIAL + commits;
        }
    },

    /** A sums two accounts while B transfers money between them. */
    READ_SKEW {
        @Override
        boolean run(KeyValueStore store, StoreTransaction a, StoreTransaction b) throws IOException {
            int sum = get(a, "x");
            put(b, "x", get(b, "x") - 10);
            put(b, "y", get(b, "y") + 10);
            b.commit();
            sum += get(a, "y");
            return sum != 2 * INITIAL;
        }
    },

    /** A and B each withdraw the sum of both accounts, from different accounts. The sum must not become negative. */
    WRITE_SKEW {
        @Override
        boolean run(KeyValueStore store, StoreTransaction a, StoreTransaction b) throws IOException {
            put(a, "x", get(a, "x") - sum(a));
            put(b, "y", get(b, "y") - sum(b));
            commit(a);
            commit(b);
            return sum(store) < 0;
        }
    },

    /** A and B each book a room if a scan finds no booking. */
    PHANTOM {
        @Override
        boolean run(KeyValueStore store, StoreTransaction a, StoreTransaction b) throws IOException {
            if (bookings(a) == 0) {
                put(a, "room:a", 1);
            }
            if (bookings(b) == 0) {
                put(b, "room:b", 1);
            }
            commit(a);
            commit(b);
            return bookings(store) > 1;
        }
    };

    private static final int INITIAL = 50;

    /** Runs the schedule on an empty store, and returns whether the anomaly occurred. */
    public boolean occursIn(KeyValueStore store) throws IOException {
        store.put(bytes("x"), bytes(Integer.toString(INITIAL)));
        store.put(bytes("y"), bytes(Integer.toString(INITIAL)));
        try (StoreTransaction a = store.beginTransaction();
                StoreTransaction b = store.beginTransaction()) {
            return run(store, a, b);
        }
    }

    abstract boolean run(KeyValueStore store, StoreTransaction a, StoreTransaction b) throws IOException;

    /** Returns the name in lower case, such as {@code lost update}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Returns 1 if the transaction committed, and 0 after a conflict. */
    private static int commit(StoreTransaction transaction) throws IOException {
        try {
            transaction.commit();
            return 1;
        } catch (ConflictException e) {
            return 0;
        }
    }

    private static int bookings(Reader reader) throws IOException {
        return EntriesCursor.load(reader, KeyRange.prefix(bytes("room:"))).size();
    }

    private static int sum(Reader reader) throws IOException {
        return get(reader, "x") + get(reader, "y");
    }

    private static int get(Reader reader, String key) throws IOException {
        byte[] value = reader.get(bytes(key));
        return value == null ? 0 : Integer.parseInt(new String(value, UTF_8));
    }

    private static void put(StoreTransaction transaction, String key, int value) throws IOException {
        transaction.put(bytes(key), bytes(Integer.toString(value)));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
