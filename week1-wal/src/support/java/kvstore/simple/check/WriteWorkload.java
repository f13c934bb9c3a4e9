package kvstore.simple.check;

import java.io.IOException;
import java.util.List;
import java.util.Random;
import kvstore.io.sim.DiskOperation;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.BatchWriter;
import kvstore.simple.KeyValue;

/** The workload of week 3's budget: puts and deletes of random keys, with values that cannot be compressed. */
public final class WriteWorkload {
    public static final String UNIT = "bytes written per byte";
    public static final double LIMIT = 7;

    /** The result of the tuned store with tiered compaction. */
    public static final double TUNED = 4.92;

    public static final int MEMTABLE_BYTES = 16 << 10;

    private static final int WRITES = 3000;
    private static final int KEYS = 4000;
    private static final int VALUE_BYTES = 1000;

    private WriteWorkload() {}

    /** Returns the bytes written to the disk for each byte of the keys and values. The writes are always the same. */
    public static double run(SimulatedDisk disk, BatchWriter store) throws IOException {
        Random random = new Random(1);
        int start = disk.operationCount();
        long bytes = 0;
        for (int i = 0; i < WRITES; i++) {
            byte[] key = Fixtures.bytes("key" + (KEYS + random.nextInt(KEYS)));
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            KeyValue entry = new KeyValue(key, random.nextInt(10) == 0 ? null : value);
            store.write(List.of(entry));
            bytes += entry.size();
        }
        long written = disk.history().operations().stream()
                .skip(start)
                .mapToLong(WriteWorkload::bytesOf)
                .sum();
        return (double) written / bytes;
    }

    private static int bytesOf(DiskOperation operation) {
        return operation instanceof DiskOperation.Append append ? append.length() : 0;
    }
}
