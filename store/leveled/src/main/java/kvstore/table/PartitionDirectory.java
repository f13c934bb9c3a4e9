package kvstore.table;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import kvstore.CorruptionException;
import kvstore.codec.LittleEndian;
import kvstore.filter.BloomFilter;

/**
 * The directory and the top-level index of a table of format 3, which map keys to partitions, and partitions and pages
 * to file offsets. Uses about 50 bytes per partition, plus the separators, and 4 bytes per page. Immutable.
 *
 * <p>The file stores only sizes. The offsets are their sums, so no byte can belong to two parts, or to none.
 */
final class PartitionDirectory implements TableRoot {
    private final Path path;
    private final long fileOffset;
    private final byte[] bytes;
    private final Group[] groups;
    private final int[] firstPartitions;

    /** Where the records of the partitions begin in {@link #bytes}, and where the checksums of the pages do. */
    private final int partitionsAt;

    private final int pagesAt;

    /** Element p is the size of the partitions before partition p. The last element is their total. */
    private final long[] indexBytesBefore;

    /** Element p is the number of blocks before partition p. The last element is their total. */
    private final int[] blocksBefore;

    /** Has an entry for each partition. Its offsets count only the bytes of blocks. */
    private final BlockIndex index;

    /** Decodes the sections, whose checksums are the caller's concern. */
    PartitionDirectory(Path path, TableFooter footer, byte[] bytes, byte[] topIndex) throws IOException {
        this.path = path;
        this.fileOffset = footer.filterOffset();
        this.bytes = bytes;
        int count = bytes.length < TableFormat.DIRECTORY_GROUPS ? 0 : LittleEndian.getInt(bytes, 0);
        require(
                count > 0 && count <= (bytes.length - TableFormat.DIRECTORY_GROUPS) / TableFormat.GROUP_BYTES,
                0,
                "a number of groups that has room in the directory");
        this.groups = new Group[count];
        this.firstPartitions = new int[count];
        this.partitionsAt = TableFormat.DIRECTORY_GROUPS + count * TableFormat.GROUP_BYTES;
        Group last = new Group(0, 0, 0, 0, 0, 0, 0);
        for (int number = 0; number < count; number++) {
            last = decodeGroup(TableFormat.DIRECTORY_GROUPS + number * TableFormat.GROUP_BYTES, last);
            groups[number] = last;
            firstPartitions[number] = last.firstPartition();
        }
        int partitions = last.endPartition();
        require(endAfter(partitions, pages()) == bytes.length, 0, "groups whose records fill the directory");
        this.pagesAt = (int) endAfter(partitions, 0);
        this.indexBytesBefore = new long[partitions + 1];
        this.blocksBefore = new int[partitions + 1];
        for (int partition = 0; partition < partitions; partition++) {
            addUp(partition);
        }
        this.index =
                new IndexSection(path, footer.indexOffset(), topIndex, 0, blocksBytes()).load(partitions, fileOffset);
    }

    /** @param blocks the number of blocks according to the properties */
    static PartitionDirectory read(TableFile file, int blocks) throws IOException {
        PartitionDirectory directory = read(file);
        int found = directory.blocksBefore[directory.partitions()];
        if (found != blocks) {
            throw new CorruptionException(
                    file.path(), directory.fileOffset, "partitions of " + blocks + " blocks", found + " blocks");
        }
        return directory;
    }

    static PartitionDirectory read(TableFile file) throws IOException {
        return new PartitionDirectory(
                file.path(), file.footer(), file.readFirstSection("directory"), file.readTopIndex());
    }

    private Group decodeGroup(int at, Group before) throws CorruptionException {
        int partitions = LittleEndian.getInt(bytes, at + TableFormat.GROUP_PARTITIONS);
        int pages = LittleEndian.getInt(bytes, at + TableFormat.GROUP_PAGES);
        int pageBytes = LittleEndian.getInt(bytes, at + TableFormat.GROUP_PAGE_BYTES);
        int probes = LittleEndian.getInt(bytes, at + TableFormat.GROUP_PROBES);
        int firstPage = before.firstPage() + before.pages();
        boolean hasFilter =
                pages > 0 && pageBytes > 0 && pageBytes <= TableFormat.PAGE_BYTES && BloomFilter.supports(probes);
        require(
                partitions > 0
                        && (hasFilter || (pages | pageBytes | probes) == 0)
                        && endAfter((long) before.endPartition() + partitions, (long) firstPage + pages)
                                <= bytes.length,
                at,
                "a group with partitions, a filter or none, and room in the directory");
        return new Group(
                before.endPartition(),
                before.endPartition() + partitions,
                firstPage,
                pages,
                pageBytes,
                probes,
                pageBytesThrough(before));
    }

    /** Returns the size of a directory with these numbers of records. */
    private long endAfter(long partitions, long pages) {
        return partitionsAt + partitions * TableFormat.RECORD_BYTES + pages * TableFormat.CHECKSUM_BYTES;
    }

    private static long pageBytesThrough(Group group) {
        return group.pageBytesBefore() + (long) group.pages() * group.pageBytes();
    }

    private void addUp(int partition) throws CorruptionException {
        int at = recordAt(partition);
        int blocks = LittleEndian.getInt(bytes, at + TableFormat.RECORD_BLOCKS);
        int indexBytes = LittleEndian.getInt(bytes, at + TableFormat.RECORD_INDEX_BYTES);
        indexBytesBefore[partition + 1] = indexBytesBefore[partition] + indexBytes;
        blocksBefore[partition + 1] = blocksBefore[partition] + blocks;
        require(
                blocks > 0
                        && blocksBefore[partition + 1] > 0
                        && indexBytes > 0
                        && indexBytes <= TableFormat.MAX_SECTION_BYTES
                        && indexBytesBefore[partition + 1] + pageBytesThrough(groups[groups.length - 1]) <= fileOffset,
                at,
                "a partition with blocks, and room before the directory");
    }

    private void require(boolean condition, int at, String expected) throws CorruptionException {
        if (!condition) {
            throw new CorruptionException(path, fileOffset + at, expected, "other numbers");
        }
    }

    List<Group> groups() {
        return List.of(groups);
    }

    /** Returns the number of pages of all groups. */
    int pages() {
        Group last = groups[groups.length - 1];
        return last.firstPage() + last.pages();
    }

    /** Returns the total size of the blocks. */
    long blocksBytes() {
        return fileOffset - indexBytesBefore[partitions()] - pageBytesThrough(groups[groups.length - 1]);
    }

    @Override
    public int partitions() {
        return blocksBefore.length - 1;
    }

    @Override
    public int partitionOf(byte[] key) {
        return index.blockOf(key);
    }

    @Override
    public int steps(byte[] key) {
        return index.steps(partitionOf(key), key);
    }

    @Override
    public PartitionHandle handle(int partition) {
        Group group = groupOf(partition);
        long indexShift = group.pageBytesBefore() + index.offset(group.endPartition());
        long blocksShift = group.pageBytesBefore() + indexBytesBefore[group.firstPartition()];
        return new PartitionHandle(
                indexShift + indexBytesBefore[partition],
                indexShift + indexBytesBefore[partition + 1],
                LittleEndian.getInt(bytes, recordAt(partition) + TableFormat.RECORD_CHECKSUM),
                blocksShift + index.offset(partition),
                blocksShift + index.offset(partition + 1),
                blocksBefore[partition],
                blocksBefore[partition + 1] - blocksBefore[partition],
                fileOffset + recordAt(partition));
    }

    private int recordAt(int partition) {
        return partitionsAt + partition * TableFormat.RECORD_BYTES;
    }

    @Override
    public Partition partition(TableFile file, int partition) throws IOException {
        return Partition.read(file, handle(partition));
    }

    /** Most tables have one group, so a key that the filter rules out needs no search. */
    @Override
    public Group groupOf(byte[] key) {
        return groups.length == 1 ? groups[0] : groupOf(partitionOf(key));
    }

    @Override
    public Group groupOf(int partition) {
        int found = Arrays.binarySearch(firstPartitions, partition);
        return groups[found >= 0 ? found : -found - 2];
    }

    @Override
    public long pageOffset(Group group, int page) {
        return group.pageBytesBefore()
                + index.offset(group.endPartition())
                + indexBytesBefore[group.endPartition()]
                + (long) (page - group.firstPage()) * group.pageBytes();
    }

    int pageChecksum(int page) {
        return LittleEndian.getInt(bytes, pagesAt + page * TableFormat.CHECKSUM_BYTES);
    }

    @Override
    public byte[] page(TableFile file, Group group, int page) throws IOException {
        return file.readPage(pageOffset(group, page), group.pageBytes(), pageChecksum(page));
    }

    @Override
    public long memoryBytes() {
        return index.memoryBytes() + bytes.length + 12L * blocksBefore.length + 56L * groups.length;
    }
}
