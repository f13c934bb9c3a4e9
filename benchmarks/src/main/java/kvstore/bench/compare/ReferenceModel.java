package kvstore.bench.compare;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicIntegerArray;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Values;
import org.jspecify.annotations.Nullable;

/**
 * Reference model for checking a store's results. Entries are numbered, and each is written by one thread at a time. An
 * entry's state is its write count, negated if the last write was a delete. Its value is derived from its number and
 * state, so the model stores no keys or values.
 *
 * <p>A state is <em>begun</em> before the write that produces it and <em>done</em> after. Without a concurrent writer,
 * a read must return the current state. With one, it may return any state from the one done before the read started to
 * the one begun before the read ended, but never an older value, another key's value or a torn value.
 */
final class ReferenceModel {
    private static final int GETS = 10_000;
    private static final int GETS_PER_SIZE = 1_000;

    private final Keys keys;
    private final Values values;
    private final int valueBytes;
    private final AtomicIntegerArray begun;
    private final AtomicIntegerArray done;
    private final int loaded;
    private final int threads;
    private final int getStride;
    private final int[] nextTurns;

    /**
     * Creates the model of an empty store.
     *
     * @param inserted the maximum number of entries inserted after the initial fill
     */
    ReferenceModel(LoadSettings load, int inserted) {
        int capacity = load.entries() + inserted;
        this.keys = new Keys(capacity, load.seed());
        this.values = new Values(load.valueBytes(), load.seed(), load.compressiblePercent());
        this.valueBytes = load.valueBytes();
        this.begun = new AtomicIntegerArray(capacity);
        this.done = new AtomicIntegerArray(capacity);
        this.loaded = load.entries();
        this.threads = load.threads();
        this.getStride = Math.max(1, capacity / (load.hasSeveralSizes() ? GETS_PER_SIZE : GETS));
        this.nextTurns = new int[threads];
        for (int thread = 0; thread < threads; thread++) {
            nextTurns[thread] = turns(loaded, thread);
        }
    }

    /**
     * Returns how many of the first {@code count} entry numbers belong to a thread. Numbers are assigned round-robin.
     */
    int turns(int count, int thread) {
        return Math.max(0, (count - thread + threads - 1) / threads);
    }

    /** Returns the number of the entry at the given position in key order. */
    int itemAt(long position) {
        return (int) keys.turnOf(position);
    }

    /** Returns the number of entries that a thread has written. */
    int turnsOf(int thread) {
        return nextTurns[thread];
    }

    /** @param exact whether no other thread writes the entry concurrently */
    void get(Operation step, int item, boolean exact) {
        keys.shuffled(item, step.key);
        step.kind = Operation.Kind.GET;
        step.item = item;
        step.exact = exact;
        step.before = exact ? begun.get(item) : done.get(item);
    }

    /** Prepares a get of an absent key that sorts right after the given entry. */
    void getMissing(Operation step, int item) {
        Keys.missingAfter(keys.permuted(item), step.key);
        step.kind = Operation.Kind.GET;
        step.item = -1;
    }

    void put(Operation step, int item) {
        write(step, item, Operation.Kind.PUT, Math.abs(begun.get(item)) + 1);
        values.fill(valueOf(item, step.after), step.value);
    }

    void delete(Operation step, int item) {
        write(step, item, Operation.Kind.DELETE, -Math.abs(begun.get(item)) - 1);
    }

    /** Prepares a read-modify-write: a get and then a put of the same key. */
    void update(Operation step, int item) {
        put(step, item);
        step.kind = Operation.Kind.UPDATE;
    }

    /** Prepares a put of a new key. Returns {@code false} if the model's capacity is exhausted. */
    boolean insert(Operation step, int thread) {
        int item = nextTurns[thread] * threads + thread;
        if (item >= begun.length()) {
            return false;
        }
        nextTurns[thread]++;
        put(step, item);
        return true;
    }

    void scan(Operation step, int item, int limit) {
        keys.shuffled(item, step.key);
        step.kind = Operation.Kind.SCAN;
        step.item = item;
        step.limit = limit;
        // A single thread knows which inserts have completed. With several threads, only the initial fill is certain.
        step.known = threads == 1 ? nextTurns[0] : loaded;
    }

    private void write(Operation step, int item, Operation.Kind kind, int state) {
        keys.shuffled(item, step.key);
        step.kind = kind;
        step.item = item;
        step.exact = true;
        step.before = begun.get(item);
        step.after = state;
        begun.set(item, state);
    }

    /** Returns whether an executed step had a valid result, and marks its write as done. */
    boolean isRight(Operation step) {
        return switch (step.kind) {
            case PUT, DELETE -> isDone(step);
            case UPDATE -> isDone(step) && isAnswer(step.item, step.answer, step.before, step.before);
            case GET ->
                step.item < 0
                        ? step.answer == null
                        : isAnswer(
                                step.item, step.answer, step.before, step.exact ? step.before : begun.get(step.item));
            case SCAN -> isScan(step);
        };
    }

    private boolean isDone(Operation step) {
        done.set(step.item, step.after);
        return true;
    }

    private boolean isAnswer(int item, byte @Nullable [] answer, int from, int to) {
        if (answer == null) {
            return from <= 0 || to < 0;
        }
        for (int state = Math.max(1, Math.abs(from)); state <= to; state++) {
            if (values.isAt(valueOf(item, state), answer)) {
                return true;
            }
        }
        return false;
    }

    private boolean isScan(Operation step) {
        byte[] expected = new byte[Keys.BYTES];
        int entries = step.found.size() / 2;
        int at = 0;
        for (long position = keys.permuted(step.item); position < keys.count() && at < step.limit; position++) {
            int item = (int) keys.turnOf(position);
            int state = begun.get(item);
            Keys.inOrder(position, expected);
            if (at < entries && Arrays.equals(expected, step.found.get(2 * at))) {
                if (state <= 0 || !values.isAt(valueOf(item, state), step.found.get(2 * at + 1))) {
                    return false;
                }
                at++;
            } else if (state > 0 && item < step.known) {
                return false;
            }
        }
        return at == entries;
    }

    private static long valueOf(int item, int state) {
        return (long) state << 32 | item;
    }

    long liveEntries() {
        long live = 0;
        for (int item = 0; item < done.length(); item++) {
            live += done.get(item) > 0 ? 1 : 0;
        }
        return live;
    }

    long liveBytes() {
        return liveEntries() * (Keys.BYTES + valueBytes);
    }

    /** Checks a sample of gets and a full scan. Returns the number of missing, wrong, misordered or extra entries. */
    long wrongEntries(KeyValueStore store) throws IOException {
        return wrongGets(store) + wrongInScan(store);
    }

    private long wrongGets(KeyValueStore store) throws IOException {
        long wrong = 0;
        byte[] key = new byte[Keys.BYTES];
        for (int item = 0; item < done.length(); item += getStride) {
            keys.shuffled(item, key);
            wrong += isAnswer(item, store.get(key), done.get(item), done.get(item)) ? 0 : 1;
        }
        return wrong;
    }

    private long wrongInScan(KeyValueStore store) throws IOException {
        long wrong = 0;
        long position = 0;
        byte[] expected = new byte[Keys.BYTES];
        try (Cursor cursor = store.scan(KeyRange.all())) {
            boolean more = cursor.next();
            for (; position < keys.count(); position++) {
                int item = (int) keys.turnOf(position);
                int state = done.get(item);
                Keys.inOrder(position, expected);
                boolean here = more && Arrays.equals(cursor.key(), expected);
                if (here != state > 0) {
                    wrong++;
                } else if (here && !values.isAt(valueOf(item, state), cursor.value())) {
                    wrong++;
                }
                more = here ? cursor.next() : more;
            }
            for (; more; more = cursor.next()) {
                wrong++;
            }
        }
        return wrong;
    }

    /** Saves the model for the process that measures recovery. */
    void save(Path file) throws IOException {
        ByteBuffer states = ByteBuffer.allocate(Integer.BYTES * done.length());
        for (int item = 0; item < done.length(); item++) {
            states.putInt(done.get(item));
        }
        Files.write(file, states.array());
    }

    static ReferenceModel load(LoadSettings load, Path file) throws IOException {
        ByteBuffer states = ByteBuffer.wrap(Files.readAllBytes(file));
        ReferenceModel model = new ReferenceModel(load, states.remaining() / Integer.BYTES - load.entries());
        for (int item = 0; item < model.done.length(); item++) {
            int state = states.getInt();
            model.begun.set(item, state);
            model.done.set(item, state);
        }
        return model;
    }
}
