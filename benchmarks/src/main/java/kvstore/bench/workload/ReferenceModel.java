package kvstore.bench.workload;

import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicIntegerArray;
import kvstore.bench.store.Subject;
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
public final class ReferenceModel extends KeyModel {
    private static final int SAMPLED_GETS = 1_000;

    private final AtomicIntegerArray begun;
    private final AtomicIntegerArray done;

    /**
     * Creates the model of an empty store.
     *
     * @param inserted the maximum number of entries inserted after the initial fill
     */
    public ReferenceModel(Plan plan, int inserted) {
        this(plan, inserted, DataSet.generated(plan));
    }

    /** @param data has a key for each entry of the plan, and for each inserted one */
    public ReferenceModel(Plan plan, int inserted, DataSet data) {
        super(plan, new Keys(plan.count() + inserted, plan.seed()), plan.values(), data);
        this.begun = new AtomicIntegerArray((int) keys.count());
        this.done = new AtomicIntegerArray((int) keys.count());
    }

    /** Returns the key of an entry. */
    public byte[] keyOf(int item) {
        return data.key(keys.permuted(item), new byte[Keys.BYTES]);
    }

    /** Returns an absent key that sorts right after an entry. */
    public byte[] keyAfter(int item) {
        return data.keyAfter(keys.permuted(item), new byte[Keys.BYTES]);
    }

    @Override
    long capacity() {
        return keys.count();
    }

    @Override
    void get(Operation step, int item, boolean exact) {
        super.get(step, item, exact);
        step.before = exact ? begun.get(item) : done.get(item);
    }

    @Override
    void put(Operation step, int item) {
        write(step, item, Operation.Kind.PUT, Math.abs(begun.get(item)) + 1);
        step.value = data.value(keys.permuted(item), step.after, step.value);
    }

    @Override
    void delete(Operation step, int item) {
        write(step, item, Operation.Kind.DELETE, -Math.abs(begun.get(item)) - 1);
    }

    private void write(Operation step, int item, Operation.Kind kind, int state) {
        select(step, kind, item);
        step.exact = true;
        step.before = begun.get(item);
        step.after = state;
        begun.set(item, state);
    }

    /** Returns whether an executed step had a valid result, and marks its write as done. */
    @Override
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
            if (data.isValue(keys.permuted(item), state, answer)) {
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
            if (at < entries && Arrays.equals(data.key(position, expected), step.found.get(2 * at))) {
                if (state <= 0 || !data.isValue(position, state, step.found.get(2 * at + 1))) {
                    return false;
                }
                at++;
            } else if (state > 0 && item < step.known) {
                return false;
            }
        }
        return at == entries;
    }

    long liveEntries() {
        long live = 0;
        for (int item = 0; item < done.length(); item++) {
            live += done.get(item) > 0 ? 1 : 0;
        }
        return live;
    }

    public long liveBytes() {
        long bytes = 0;
        for (int item = 0; item < done.length(); item++) {
            bytes += done.get(item) > 0 ? data.bytes(keys.permuted(item), done.get(item)) : 0;
        }
        return bytes;
    }

    /** Checks a sample of gets and a full scan. Returns the number of missing, wrong, misordered or extra entries. */
    public long wrongEntries(Subject store) throws IOException {
        return wrongGets(store) + wrongInScan(store);
    }

    private long wrongGets(Subject store) throws IOException {
        long wrong = 0;
        int stride = Math.max(1, done.length() / SAMPLED_GETS);
        for (int item = 0; item < done.length(); item += stride) {
            wrong += isAnswer(item, store.get(keyOf(item)), done.get(item), done.get(item)) ? 0 : 1;
        }
        return wrong;
    }

    private long wrongInScan(Subject store) throws IOException {
        ScanCheck check = new ScanCheck();
        store.scan(null, Long.MAX_VALUE, check);
        return check.wrong + liveEntries() - check.found;
    }

    /** Counts the live entries that a scan returns in order, and the pairs that are extra or have a wrong value. */
    private final class ScanCheck implements Subject.EntryConsumer {
        private final byte[] expected = new byte[Keys.BYTES];
        private long position;
        private long found;
        private long wrong;

        @Override
        public void accept(byte[] key, byte[] value) {
            for (; position < keys.count(); position++) {
                if (Arrays.compareUnsigned(data.key(position, expected), key) >= 0) {
                    break;
                }
            }
            int item = position < keys.count() && Arrays.equals(data.key(position, expected), key)
                    ? itemAt(position++)
                    : -1;
            boolean live = item >= 0 && done.get(item) > 0;
            found += live ? 1 : 0;
            wrong += live && data.isValue(position - 1, done.get(item), value) ? 0 : 1;
        }
    }
}
