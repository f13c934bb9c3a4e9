package kvstore.bench.workload;

/**
 * Prepares operations on numbered entries, and checks only whether a get finds its key. It keeps no state per entry, so
 * it suits stores of any size, and stores that another process has filled. {@link ReferenceModel} checks every byte.
 */
sealed class KeyModel permits ReferenceModel {
    final Keys keys;
    final DataSet data;
    private final Values values;
    private final int loaded;
    private final int threads;
    private final int[] nextTurns;

    KeyModel(Plan plan, Keys keys) {
        this(plan, keys, plan.values());
    }

    private KeyModel(Plan plan, Keys keys, Values values) {
        this(plan, keys, values, new GeneratedData(values, plan.valueBytes()));
    }

    KeyModel(Plan plan, Keys keys, Values values, DataSet data) {
        this.keys = keys;
        this.values = values;
        this.data = data;
        this.loaded = Math.toIntExact(plan.count());
        this.threads = plan.threads();
        this.nextTurns = new int[threads];
        for (int thread = 0; thread < threads; thread++) {
            nextTurns[thread] = (int) plan.shareOf(loaded, thread);
        }
    }

    /** Returns the number of the entry at the given position in key order. */
    final int itemAt(long position) {
        return (int) keys.turnOf(position);
    }

    /** Returns the number of entries that a thread has written. */
    final int turnsOf(int thread) {
        return nextTurns[thread];
    }

    /** @param exact whether no other thread writes the entry concurrently */
    void get(Operation step, int item, boolean exact) {
        select(step, Operation.Kind.GET, item);
        step.exact = exact;
    }

    /** Prepares a get of an absent key that sorts right after the given entry. */
    final void getMissing(Operation step, int item) {
        step.key = data.keyAfter(keys.permuted(item), step.key);
        step.kind = Operation.Kind.GET;
        step.item = -1;
    }

    void put(Operation step, int item) {
        select(step, Operation.Kind.PUT, item);
        values.fill(item, step.value);
    }

    void delete(Operation step, int item) {
        select(step, Operation.Kind.DELETE, item);
    }

    /** Prepares a read-modify-write: a get and then a put of the same key. */
    final void update(Operation step, int item) {
        put(step, item);
        step.kind = Operation.Kind.UPDATE;
    }

    /** Prepares a put of a new key. Returns {@code false} if the model's capacity is exhausted. */
    final boolean insert(Operation step, int thread) {
        int item = nextTurns[thread] * threads + thread;
        if (item >= capacity()) {
            return false;
        }
        nextTurns[thread]++;
        put(step, item);
        return true;
    }

    long capacity() {
        return 2 * keys.count();
    }

    final void scan(Operation step, int item, int limit) {
        select(step, Operation.Kind.SCAN, item);
        step.limit = limit;
        // A single thread knows which inserts have completed. With several threads, only the initial fill is certain.
        step.known = threads == 1 ? nextTurns[0] : loaded;
    }

    /** Entries beyond the key set sort between its keys. */
    final void select(Operation step, Operation.Kind kind, int item) {
        if (item < keys.count()) {
            step.key = data.key(keys.permuted(item), step.key);
        } else {
            step.key = data.keyAfter(keys.permuted(item - keys.count()), step.key);
        }
        step.kind = kind;
        step.item = item;
    }

    /** Returns whether an executed step had a valid result. */
    boolean isRight(Operation step) {
        return switch (step.kind) {
            case GET, UPDATE -> (step.answer != null) == (step.item >= 0);
            case PUT, DELETE, SCAN -> true;
        };
    }
}
