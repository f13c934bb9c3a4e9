package kvstore.simple.check;

import java.io.IOException;
import java.util.List;
import java.util.Random;
import kvstore.io.sim.DiskOperation;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.BatchWriter;
import kvstore.simple.KeyValue;

/**
 * The workloads of week 3's budget: puts and deletes of random keys, with values that cannot be compressed. There are
 * two sizes, because a policy that regularly rewrites the whole store is cheap as long as the store is small.
 */
public enum WriteWorkload {
    SMALL(3000, "bytes written per byte", 7, 4.92),
    LARGE(12_000, "bytes written per byte at four times the size", 9, 6.53);

    public static final int MEMTABLE_BYTES = 16 << 10;

    private static final int VALUE_BYTES = 1000;

    private final int writes;
    private final String unit;
    private final double limit;
    private final double tuned;

    WriteWorkload(int writes, String unit, double limit, double tuned) {
        this.writes = writes;
        this.unit = unit;
        this.limit = limit;
        this.tuned = tuned;
    }

    public String unit() {
        return unit;
    }

    public double limit() {
        return limit;
    }

    /** Returns the result of the tuned store with tiered compaction. */
    public double tuned() {
        return tuned;
    }

    /** Returns the bytes written to the disk for each byte of the keys and values. The writes are always the same. */
    public double run(SimulatedDisk disk, BatchWriter store) throws IOException {
        Random random = new Random(1);
        int keys = writes * 4 / 3;
        int start = disk.operationCount();
        long bytes = 0;
        for (int i = 0; i < writes; i++) {
            byte[] key = Fixtures.bytes("key" + (keys + random.nextInt(keys)));
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            KeyValue entry = new KeyValue(key, random.nextInt(10) == 0 ? null : value);
            store.write(List.of(entry));
            bytes += entry.size();
        }
        long written = disk.history().operations().stream()
                .skip(start)
                .mapToLong(operation -> operation instanceof DiskOperation.Append append ? append.length() : 0)
                .sum();
        return (double) written / bytes;
    }
}
