package kvstore.table;

/**
 * The location of a partition of the index, and of the blocks that it describes. All offsets are in the file.
 *
 * @param firstBlock the number of blocks in earlier partitions
 * @param source the offset of the field or record that states the number of blocks, for error messages
 */
record PartitionHandle(
        long offset,
        long end,
        int checksum,
        long blocksOffset,
        long blocksEnd,
        int firstBlock,
        int blocks,
        long source) {

    /** Returns the only partition of a table of format 2. */
    static PartitionHandle ofWhole(TableFooter footer, int blocks) {
        return new PartitionHandle(
                footer.indexOffset(),
                footer.propertiesOffset(),
                footer.indexChecksum(),
                0,
                footer.filterOffset(),
                0,
                blocks,
                footer.propertiesOffset());
    }
}
