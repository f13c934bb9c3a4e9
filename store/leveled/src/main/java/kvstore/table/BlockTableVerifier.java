package kvstore.table;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.IntConsumer;
import kvstore.CorruptionException;
import kvstore.codec.Crc32c;
import kvstore.codec.Printable;
import kvstore.filter.KeyHash;
import kvstore.io.Disk;

/**
 * Full integrity check of a table. Reads every byte and verifies checksums, lengths and key order; that the index
 * locates every key and the filter accepts it; that restart points and heads match the entries; and all totals in the
 * properties.
 */
public final class BlockTableVerifier {
    private static final int READ_AHEAD_BYTES = 256 << 10;

    private final BlockTable table;
    private final TableRoot root;
    private final Path path;
    private final StoredBlock reader = new StoredBlock();
    private final BlockIterator iterator = new BlockIterator();
    private final Crc32c blocksChecksum = new Crc32c();
    private final TableProperties.Totals totals = new TableProperties.Totals();
    private Group group;
    private byte[][] pages = new byte[0][];
    private byte[] stored = new byte[0];
    private byte[] unpacked = new byte[0];
    private byte[] lastKey = new byte[0];

    private BlockTableVerifier(BlockTable table) throws IOException {
        this.root = table.root();
        this.group = root.groupOf(0);
        this.table = table;
        this.path = table.path();
    }

    /**
     * Verifies a table.
     *
     * @return the number of entries, including tombstones
     * @throws CorruptionException for the first corruption found
     */
    public static long verify(Disk disk, Path path) throws IOException {
        try (BlockTable table = BlockTable.open(disk, path, new BlockCache(0), new ReadCounters())) {
            return new BlockTableVerifier(table).verify();
        }
    }

    /**
     * Verifies only the checksums, which cover every byte of a table. That detects any change since the table was
     * written, and is much cheaper than {@link #verify(Disk, Path)}, because it decodes no block. Uses no block cache.
     *
     * @param progress receives the size of each block; it may block, or throw to cancel the check
     * @throws CorruptionException for the first corruption found
     */
    public static void verifyChecksums(Disk disk, Path path, IntConsumer progress) throws IOException {
        try (TableFile file = TableFile.open(disk, path)) {
            TableRoot root = TableRoot.read(file, file.readProperties());
            StoredBlock reader = new StoredBlock();
            byte[] run = new byte[0];
            long runStart = 0;
            long runEnd = 0;
            for (int number = 0; number < root.partitions(); number++) {
                Group group = root.groupOf(number);
                for (int page = 0; number == group.firstPartition() && page < group.pages(); page++) {
                    progress.accept(root.page(file, group, group.firstPage() + page).length);
                }
                BlockIndex index = root.partition(file, number).index();
                for (int block = 0; block < index.blocks(); block++) {
                    long offset = index.offset(block);
                    int length = index.storedBytes(block);
                    if (offset + length > runEnd) {
                        int runBytes = (int) Math.min(Math.max(length, READ_AHEAD_BYTES), file.sizeBytes() - offset);
                        run = run.length >= runBytes ? run : new byte[runBytes];
                        file.readUnchecked(offset, run, 0, runBytes);
                        runStart = offset;
                        runEnd = offset + runBytes;
                    }
                    reader.check(file, offset, run, (int) (offset - runStart), length);
                    progress.accept(length);
                }
            }
        }
    }

    private long verify() throws IOException {
        for (int number = 0; number < root.partitions(); number++) {
            if (number == 0 || number == group.endPartition()) {
                readFilter(root.groupOf(number));
            }
            byte[] first = verifyPartition(root.partition(table.file(), number));
            require(
                    root.partitionOf(first) == number && root.partitionOf(lastKey) == number,
                    table.file().footer().indexOffset(),
                    "separators around the keys of partition " + number,
                    first);
        }
        verifyProperties();
        return totals.entries;
    }

    private void readFilter(Group next) throws IOException {
        group = next;
        pages = new byte[group.pages()][];
        for (int page = 0; page < pages.length; page++) {
            pages[page] = root.page(table.file(), group, group.firstPage() + page);
        }
    }

    /** Returns the partition's first key. */
    private byte[] verifyPartition(Partition partition) throws IOException {
        byte[] firstKey = new byte[0];
        BlockIndex index = partition.index();
        for (int block = 0; block < index.blocks(); block++) {
            long offset = index.offset(block);
            int length = index.storedBytes(block);
            stored = stored.length >= length ? stored : new byte[length];
            table.file().readUnchecked(offset, stored, 0, length);
            reader.check(table.file(), offset, stored, 0, length);
            blocksChecksum.update(stored, length - TableFormat.CHECKSUM_BYTES, TableFormat.CHECKSUM_BYTES);
            byte[] first;
            if (StoredBlock.isCompressed(stored, length)) {
                unpacked = reader.unpack(table.file(), offset, stored, 0, length, unpacked);
                first = verifyBlock(partition, block, unpacked, reader.contentBytes());
            } else {
                first = verifyBlock(partition, block, stored, length - TableFormat.TRAILER_BYTES);
            }
            firstKey = block == 0 ? first : firstKey;
        }
        return firstKey;
    }

    /** Returns the block's first key. */
    private byte[] verifyBlock(Partition partition, int block, byte[] bytes, int end) throws IOException {
        long offset = partition.index().offset(block);
        iterator.begin(bytes, 0, end);
        verifyHeads(offset, bytes);
        byte[] first = new byte[0];
        long before = totals.entries;
        while (iterator.next()) {
            if (totals.entries == before) {
                first = iterator.keyCopy();
                verifySeparator(partition, block, first);
            }
            verifyEntry(offset);
        }
        if (iterator.malformed() || !iterator.endsWithBlock()) {
            throw TableBlocks.malformed(path, offset);
        }
        long entries = totals.entries - before;
        require(entries == BlockContent.entries(bytes, 0), offset, "as many entries as the block says", entries);
        int mismatch = Arrays.mismatch(first, lastKey);
        int common = mismatch < 0 ? first.length : mismatch;
        require(common == BlockContent.common(bytes, 0), offset, "as many common bytes as the block says", common);
        totals.blocks++;
        totals.contentBytes += end;
        return first;
    }

    private void verifyEntry(long offset) throws IOException {
        byte[] key = iterator.keyCopy();
        if (Arrays.compareUnsigned(lastKey, key) >= 0) {
            throw new CorruptionException(
                    path,
                    offset,
                    "keys that ascend, and a key above " + Printable.of(lastKey),
                    "the key " + Printable.of(key));
        }
        if (pages.length > 0) {
            long hash = KeyHash.hash(key, 0, key.length);
            int page = group.pageOf(hash);
            boolean passes = group.mayContain(pages[page - group.firstPage()], hash);
            require(passes, root.pageOffset(group, page), "a filter with every key", key);
        }
        totals.entries++;
        totals.tombstones += iterator.isTombstone() ? 1 : 0;
        totals.keyBytes += key.length;
        totals.valueBytes += iterator.valueLength();
        lastKey = key;
    }

    /**
     * Checks that the block's separator is greater than all earlier keys and not greater than the block's first key.
     */
    private void verifySeparator(Partition partition, int block, byte[] first) throws IOException {
        boolean right = partition.index().compareSeparator(block, first) <= 0
                && (block == 0 || partition.index().compareSeparator(block, lastKey) > 0);
        PartitionHandle handle = partition.handle();
        require(
                right,
                handle.offset(),
                "a separator before block " + (handle.firstBlock() + block) + " and after the one before",
                first);
    }

    /** Checks that each restart point is an entry with a complete key, and that its head matches that key. */
    private void verifyHeads(long offset, byte[] bytes) throws IOException {
        int restarts = iterator.restarts();
        int common = BlockContent.common(bytes, 0);
        for (int restart = 0; restart < restarts; restart++) {
            iterator.beginRestart(restart);
            require(iterator.next(), offset, "an entry at restart " + restart, restart);
            int place = TableFormat.BLOCK_HEADS + restart * TableFormat.HEAD_BYTES;
            byte[] head = Arrays.copyOfRange(bytes, place, place + TableFormat.HEAD_BYTES);
            boolean right = common <= iterator.keyLength()
                    && Arrays.equals(
                            Arrays.copyOf(
                                    Arrays.copyOfRange(iterator.key(), common, iterator.keyLength()),
                                    TableFormat.HEAD_BYTES),
                            head);
            require(right, offset + place, "the head of the key of restart " + restart, head);
        }
        iterator.beginRestart(0);
    }

    private void verifyProperties() throws IOException {
        TableProperties properties = table.properties();
        long offset = table.file().footer().propertiesOffset();
        require(properties.entries == totals.entries, offset, properties.entries + " entries", totals.entries);
        require(
                properties.tombstones == totals.tombstones,
                offset,
                properties.tombstones + " tombstones",
                totals.tombstones);
        require(
                properties.keyBytes == totals.keyBytes,
                offset,
                properties.keyBytes + " bytes of keys",
                totals.keyBytes);
        require(
                properties.valueBytes == totals.valueBytes,
                offset,
                properties.valueBytes + " bytes of values",
                totals.valueBytes);
        require(
                properties.contentBytes == totals.contentBytes,
                offset,
                properties.contentBytes + " bytes of blocks",
                totals.contentBytes);
        require(
                properties.blocksChecksum == blocksChecksum.value(),
                offset,
                "checksum " + Crc32c.toString(properties.blocksChecksum) + " of the checksums of all blocks",
                Crc32c.toString(blocksChecksum.value()));
        require(
                Arrays.equals(properties.largest, lastKey),
                offset,
                "the largest key " + Printable.of(properties.largest),
                lastKey);
        require(
                totals.entries == 0 || table.get(properties.smallest) != null,
                offset,
                "the smallest key " + Printable.of(properties.smallest),
                properties.smallest);
    }

    private void require(boolean condition, long offset, String expected, Object found) throws CorruptionException {
        if (!condition) {
            String text = found instanceof byte[] bytes ? Printable.of(bytes) : String.valueOf(found);
            throw new CorruptionException(path, offset, expected, text);
        }
    }
}
