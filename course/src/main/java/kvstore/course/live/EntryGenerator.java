package kvstore.course.live;

import java.util.SplittableRandom;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Values;
import kvstore.course.live.Operation.Kind;

/** Generates a workload's keys and values deterministically from a seed. Not thread-safe. */
final class EntryGenerator {
    private static final int COMPRESSIBLE_PERCENT = 50;

    private final int count;
    private final int valueBytes;
    private final Values values;
    private final SplittableRandom random;
    private long drawn;
    private int turn;

    /** @param count the number of distinct keys */
    EntryGenerator(int count, int valueBytes, long seed) {
        this.count = count;
        this.valueBytes = valueBytes;
        this.values = new Values(valueBytes, seed, COMPRESSIBLE_PERCENT);
        this.random = new SplittableRandom(seed);
    }

    int any() {
        return random.nextInt(count);
    }

    int inTurn() {
        int entry = turn;
        turn = entry + 1 == count ? 0 : entry + 1; // wraps explicitly, so it never overflows
        return entry;
    }

    boolean tossed() {
        return random.nextBoolean();
    }

    Operation operation(Kind kind, int entry) {
        byte[] key = new byte[Keys.BYTES];
        Keys.inOrder(entry, key);
        byte[] value = new byte[kind == Kind.PUT ? valueBytes : 0];
        if (kind == Kind.PUT) {
            values.fill(drawn++, value);
        }
        return new Operation(kind, key, value);
    }

    /** Returns a get for a key that is never written and sorts just after the given entry's key. */
    Operation missing(int entry) {
        byte[] key = new byte[Keys.BYTES];
        Keys.missingAfter(entry, key);
        return new Operation(Kind.GET, key, new byte[0]);
    }
}
