package kvstore.table;

import java.io.IOException;

/**
 * The two sections that a table's footer points to, where every lookup starts. In format 3 they lead to the partitions
 * of the index and the pages of the filter. In format 2 they are the only partition and the only page. Immutable.
 */
sealed interface TableRoot permits WholeIndex, PartitionDirectory {
    /** Reads and verifies the sections. */
    static TableRoot read(TableFile file, TableProperties properties) throws IOException {
        return file.footer().isPartitioned()
                ? PartitionDirectory.read(file, properties.blocks)
                : WholeIndex.read(file, properties.blocks);
    }

    int partitions();

    /** Returns the only partition that can contain the key. */
    int partitionOf(byte[] key);

    /** Returns the number of comparisons that {@link #partitionOf} makes. */
    int steps(byte[] key);

    PartitionHandle handle(int partition);

    /** Reads and verifies a partition, past the cache. */
    Partition partition(TableFile file, int partition) throws IOException;

    /** Returns the only group that can contain the key. */
    Group groupOf(byte[] key);

    Group groupOf(int partition);

    /** Returns the file offset of a page of the filter. */
    long pageOffset(Group group, int page);

    /** Reads and verifies a page of the filter, past the cache. */
    byte[] page(TableFile file, Group group, int page) throws IOException;

    /** Returns the approximate heap usage. */
    long memoryBytes();
}
