package kvstore.memtable;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import kvstore.KeyRange;
import kvstore.sorted.Tombstone;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.Validate;
import org.jspecify.annotations.Nullable;

/**
 * Memtable operations for Lincheck to interleave. There are few keys, to cause contention: two differ only by a
 * trailing zero byte, and the third is long. Values are long too, so new chunks are allocated during a scenario.
 */
@Param(name = "key", gen = IntGen.class, conf = "0:2")
@Param(name = "number", gen = DistinctNumbers.class)
@Param(name = "upTo", gen = IntGen.class, conf = "1:80")
public class MemtableCalls {
    static final List<String> KEYS = List.of("a", "a\0", "b".repeat(70));

    /** Number of versions of key 1 that are preloaded, with consecutive numbers. */
    static final int BEFORE = 3;

    private static final int VALUE_BYTES = 150;

    private final Memtable memtable = new Memtable();
    private final MemtableHarness harness = new MemtableHarness(memtable);

    public MemtableCalls() {
        for (int number = 1; number <= BEFORE; number++) {
            harness.put(sequence(number), KEYS.get(1), value(number));
        }
    }

    @Operation(nonParallelGroup = "writer")
    public void put(@Param(name = "number") int number, @Param(name = "key") int key) {
        write(harness, number, KEYS.get(key));
    }

    /** Overridden to inject a bug when testing the test itself. */
    void write(MemtableHarness into, int number, String key) {
        into.put(sequence(number), key, value(number));
    }

    @Operation(nonParallelGroup = "writer")
    public void delete(@Param(name = "number") int number, @Param(name = "key") int key) {
        harness.delete(sequence(number), KEYS.get(key));
    }

    /** Returns the number that the value was put with, 0 for a tombstone, or null if the key is absent. */
    @Operation
    @SuppressWarnings("ReferenceEquality") // the mark is a sentinel
    public @Nullable Integer get(@Param(name = "key") int key, @Param(name = "upTo") int upTo) {
        byte[] value = memtable.get(KEYS.get(key).getBytes(UTF_8), sequence(upTo));
        if (value == null) {
            return null;
        }
        return value == Tombstone.MARK ? 0 : Integer.parseInt(new String(value, UTF_8).strip());
    }

    /**
     * Counts the preloaded entries. All later sequence numbers are higher, so concurrent writes do not affect this
     * scan.
     */
    @Operation
    public int entriesBefore() throws IOException {
        return harness.ascending(KeyRange.all(), sequence(BEFORE)).size();
    }

    @Operation
    public int entriesBeforeBackwards() throws IOException {
        return harness.descending(KeyRange.all(), sequence(BEFORE)).size();
    }

    @Validate
    public void everyInvariantHolds() {
        TreeCheck.run(memtable);
    }

    /** Returns an even sequence number, leaving the one below it unused. */
    static long sequence(int number) {
        return 2L * number;
    }

    static String value(int number) {
        return number + " ".repeat(VALUE_BYTES);
    }
}
