package kvstore.table;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import kvstore.codec.ExpiringValue;

/** Estimates when a table's entries expire, from evenly spaced blocks that are read past the block cache. */
final class DeadlineSample {
    private static final int BLOCKS = 32;

    private DeadlineSample() {}

    /** Returns the deadline by which more than half of the sampled bytes have expired. */
    static long median(TableFile file, TableRoot root, int blocks) throws IOException {
        Map<Long, Long> bytesByDeadline = new TreeMap<>();
        StoredBlock reader = new StoredBlock();
        BlockIterator entries = new BlockIterator();
        long total = 0;
        int count = Math.min(BLOCKS, blocks);
        int partition = 0;
        for (int i = 0; i < count; i++) {
            int inTable = (int) ((long) i * blocks / count);
            while (partition + 1 < root.partitions()
                    && root.handle(partition + 1).firstBlock() <= inTable) {
                partition++;
            }
            int block = inTable - root.handle(partition).firstBlock();
            BlockIndex index = root.partition(file, partition).index();
            byte[] content = reader.readOnce(file, index.offset(block), index.storedBytes(block));
            entries.begin(content, 0, reader.contentBytes());
            while (entries.next()) {
                long bytes = entries.keyLength() + (entries.isTombstone() ? 0L : entries.valueLength());
                bytesByDeadline.merge(deadline(entries), bytes, Long::sum);
                total += bytes;
            }
        }
        long expired = 0;
        for (Map.Entry<Long, Long> deadline : bytesByDeadline.entrySet()) {
            expired += deadline.getValue();
            if (2 * expired > total) {
                return deadline.getKey();
            }
        }
        return ExpiringValue.NEVER;
    }

    private static long deadline(BlockIterator entry) {
        return !entry.isTombstone() && ExpiringValue.is(entry.bytes(), entry.valueOffset(), entry.valueLength())
                ? ExpiringValue.deadline(entry.bytes(), entry.valueOffset())
                : ExpiringValue.NEVER;
    }
}
