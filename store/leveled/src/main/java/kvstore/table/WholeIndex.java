package kvstore.table;

import java.io.IOException;
import java.util.zip.DataFormatException;
import kvstore.CorruptionException;
import kvstore.filter.BloomFilter;

/** The index and the filter of a table of format 2. */
final class WholeIndex implements TableRoot {
    private final Partition partition;
    private final byte[] filter;
    private final Group group;

    private WholeIndex(Partition partition, byte[] filter, int probes) {
        this.partition = partition;
        this.filter = filter;
        this.group = new Group(0, 1, 0, filter.length == 0 ? 0 : 1, Math.max(0, filter.length - 1), probes, 0);
    }

    static WholeIndex read(TableFile file, int blocks) throws IOException {
        Partition partition = Partition.read(file, PartitionHandle.ofWhole(file.footer(), blocks));
        byte[] filter = file.readFirstSection("filter");
        try {
            return new WholeIndex(
                    partition,
                    filter,
                    filter.length == 0 ? 0 : BloomFilter.of(filter).probes());
        } catch (DataFormatException e) {
            CorruptionException corruption = new CorruptionException(
                    file.path(), file.footer().filterOffset(), "a filter", String.valueOf(e.getMessage()));
            corruption.initCause(e);
            throw corruption;
        }
    }

    @Override
    public int partitions() {
        return 1;
    }

    @Override
    public int partitionOf(byte[] key) {
        return 0;
    }

    @Override
    public int steps(byte[] key) {
        return 0;
    }

    @Override
    public PartitionHandle handle(int number) {
        return partition.handle();
    }

    @Override
    public Partition partition(TableFile file, int number) {
        return partition;
    }

    @Override
    public Group groupOf(byte[] key) {
        return group;
    }

    @Override
    public Group groupOf(int number) {
        return group;
    }

    @Override
    public long pageOffset(Group only, int page) {
        return partition.handle().blocksEnd();
    }

    @Override
    public byte[] page(TableFile file, Group only, int page) {
        return filter;
    }

    @Override
    public long memoryBytes() {
        return partition.index().memoryBytes() + filter.length;
    }
}
