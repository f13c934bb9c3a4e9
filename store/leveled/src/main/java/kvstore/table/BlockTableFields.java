package kvstore.table;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.CorruptionException;
import kvstore.UnsupportedFormatException;
import kvstore.codec.Crc32c;
import kvstore.codec.LittleEndian;
import kvstore.codec.Varint;
import kvstore.fields.FieldCutter;
import kvstore.fields.FieldSink;
import kvstore.fields.FieldType;
import kvstore.fields.FixedLayout;
import kvstore.fields.Verdict;
import kvstore.io.Disk;
import kvstore.io.ReadFile;

/**
 * Splits a table into labeled fields for inspection. Handles corrupt tables as far as the footer and index can be
 * followed. Corruption is located by {@link BlockTableVerifier} and by checking each checksum.
 */
public final class BlockTableFields {
    private static final FixedLayout PROPERTIES = FixedLayout.builder()
            .field(TableProperties.ENTRIES, "entries", FieldType.U64)
            .field(TableProperties.TOMBSTONES, "tombstones", FieldType.U64)
            .field(TableProperties.BLOCKS, "blocks", FieldType.U32)
            .field(TableProperties.KEY_BYTES, "key_bytes", FieldType.U64)
            .field(TableProperties.VALUE_BYTES, "value_bytes", FieldType.U64)
            .field(TableProperties.CONTENT_BYTES, "content_bytes", FieldType.U64)
            .field(TableProperties.BLOCKS_CHECKSUM, "blocks_crc", FieldType.CHECKSUM)
            .field(TableProperties.BLOCK_BYTES, "block_bytes", FieldType.U32)
            .field(TableProperties.FILTER_BITS, "filter_bits", FieldType.U8)
            .field(TableProperties.COMPRESSION, "compression", FieldType.U8)
            .end(TableProperties.SMALLEST);

    private static final FixedLayout GROUP = FixedLayout.builder()
            .field(TableFormat.GROUP_PARTITIONS, "partitions", FieldType.U32)
            .field(TableFormat.GROUP_PAGES, "pages", FieldType.U32)
            .field(TableFormat.GROUP_PAGE_BYTES, "page_bytes", FieldType.U32)
            .field(TableFormat.GROUP_PROBES, "probes", FieldType.U32)
            .end(TableFormat.GROUP_BYTES);

    private static final FixedLayout RECORD = FixedLayout.builder()
            .field(TableFormat.RECORD_BLOCKS, "blocks", FieldType.U32)
            .field(TableFormat.RECORD_INDEX_BYTES, "index_bytes", FieldType.U32)
            .field(TableFormat.RECORD_CHECKSUM, "index_crc", FieldType.CHECKSUM)
            .end(TableFormat.RECORD_BYTES);

    private static final Verdict OK = Verdict.sound("ok");
    private static final int PIECE_BYTES = 64 << 10;

    private final Path path;
    private final ReadFile file;
    private final FieldCutter cutter;
    private final long footerStart;

    private BlockTableFields(Path path, ReadFile file, FieldCutter cutter) throws IOException {
        this.path = path;
        this.file = file;
        this.cutter = cutter;
        this.footerStart = file.size() - TableFormat.FOOTER_BYTES;
    }

    /**
     * Reports the fields of a table file, which may be corrupt.
     *
     * @param file an open file, which this method does not close
     * @return the verdict for an intact table
     * @throws CorruptionException if the table is corrupt, after all fields were reported
     * @throws UnsupportedFormatException if a newer version wrote the table, after the footer was reported
     */
    public static Verdict cut(Disk disk, Path path, ReadFile file, FieldSink sink) throws IOException {
        FieldCutter cutter = new FieldCutter(sink);
        BlockTableFields fields = new BlockTableFields(path, file, cutter);
        long entries = 0;
        try {
            entries = BlockTableVerifier.verify(disk, path);
        } catch (CorruptionException e) {
            cutter.damage(e);
        } catch (UnsupportedFormatException e) {
            fields.cutUnknown("written by a newer program", Verdict.none());
            throw e;
        }
        fields.cut();
        cutter.finish();
        return Verdict.sound(entries + (entries == 1 ? " entry" : " entries"));
    }

    private void cut() throws IOException {
        if (footerStart < 0) {
            cutter.part("bytes that are no table");
            cutter.bytesTo(file.size(), "bytes", Verdict.none());
            return;
        }
        byte[] bytes = new byte[TableFormat.FOOTER_BYTES];
        file.read(footerStart, bytes, 0, bytes.length);
        TableFooter footer = TableFooter.decode(bytes);
        if (!footer.canBeAt(footerStart)) {
            cutUnknown("the footer says nothing of them that can be", Verdict.damaged("no offsets to go by"));
            return;
        }
        judge(
                TableFormat.FOOTER_FILTER_CHECKSUM,
                footer.filterChecksum(),
                checksum(footer.filterOffset(), footer.indexOffset()));
        judge(
                TableFormat.FOOTER_INDEX_CHECKSUM,
                footer.indexChecksum(),
                checksum(footer.indexOffset(), footer.propertiesOffset()));
        if (footer.isPartitioned()) {
            cutPartitions(footer);
        } else {
            PartitionHandle whole = PartitionHandle.ofWhole(footer, 0);
            cutBlocks(new BlockFields(TableFile.over(path, file, footer), cutter), whole);
            cutFilter(footer);
            cutIndex(whole);
        }
        cutProperties(footer);
        cutFooter(bytes);
    }

    private void cutPartitions(TableFooter footer) throws IOException {
        byte[] index = section(footer.indexOffset(), footer.propertiesOffset());
        PartitionDirectory directory;
        try {
            directory =
                    new PartitionDirectory(path, footer, section(footer.filterOffset(), footer.indexOffset()), index);
        } catch (CorruptionException e) {
            cutter.damage(e);
            cutter.part("bytes that the directory does not explain");
            cutter.bytesTo(footer.propertiesOffset(), "bytes", Verdict.damaged("no directory to go by"));
            return;
        }
        BlockFields block = new BlockFields(TableFile.over(path, file, footer), cutter);
        for (Group group : directory.groups()) {
            cutGroup(block, directory, group);
        }
        cutDirectory(directory);
        IndexSection section = new IndexSection(path, footer.indexOffset(), index, 0, directory.blocksBytes());
        for (int number = 0, from = 0; section.next(); number++, from = section.offset()) {
            cutter.part("index: partition " + (number + 1));
            cutIndexEntry(index, from, section, directory.handle(number).blocksOffset());
        }
    }

    private void cutGroup(BlockFields block, PartitionDirectory directory, Group group) throws IOException {
        for (int number = group.firstPartition(); number < group.endPartition(); number++) {
            cutBlocks(block, directory.handle(number));
        }
        for (int number = group.firstPartition(); number < group.endPartition(); number++) {
            cutIndex(directory.handle(number));
        }
        for (int page = 1; page <= group.pages(); page++) {
            cutter.part("filter: page " + (group.firstPage() + page));
            cutter.field(group.pageBytes(), "bits", FieldType.BYTES);
        }
    }

    private void cutDirectory(PartitionDirectory directory) throws IOException {
        List<Group> groups = directory.groups();
        cutter.part("directory");
        cutter.field(TableFormat.DIRECTORY_GROUPS, "groups", FieldType.U32);
        for (int number = 1; number <= groups.size(); number++) {
            cutter.part("directory: group " + number);
            cutter.fields(GROUP, TableFormat.GROUP_BYTES);
        }
        for (int number = 0; number < directory.partitions(); number++) {
            PartitionHandle partition = directory.handle(number);
            cutter.part("directory: partition " + (number + 1));
            cutter.judge(
                    cutter.position() + TableFormat.RECORD_CHECKSUM,
                    verdict(partition.checksum(), checksum(partition.offset(), partition.end())));
            cutter.fields(RECORD, TableFormat.RECORD_BYTES);
        }
        for (Group group : groups) {
            for (int page = group.firstPage(); page < group.firstPage() + group.pages(); page++) {
                long offset = directory.pageOffset(group, page);
                cutter.part("directory: page " + (page + 1));
                cutter.judge(
                        cutter.position(),
                        verdict(directory.pageChecksum(page), checksum(offset, offset + group.pageBytes())));
                cutter.field(TableFormat.CHECKSUM_BYTES, "page_crc", FieldType.CHECKSUM);
            }
        }
    }

    private void cutUnknown(String title, Verdict verdict) throws IOException {
        if (footerStart > 0) {
            cutter.part("bytes: " + title);
            cutter.bytesTo(footerStart, "bytes", verdict);
        }
        byte[] bytes = new byte[TableFormat.FOOTER_BYTES];
        file.read(footerStart, bytes, 0, bytes.length);
        cutFooter(bytes);
    }

    private void cutBlocks(BlockFields block, PartitionHandle partition) throws IOException {
        IndexSection section = IndexSection.of(path, partition, section(partition.offset(), partition.end()));
        try {
            for (int number = partition.firstBlock() + 1; section.next(); number++) {
                cutter.part("block " + number);
                block.cut(section.storedBytes());
            }
        } catch (CorruptionException e) {
            cutter.damage(e);
        }
        if (cutter.position() < partition.blocksEnd()) {
            cutter.part("blocks that the index does not name");
            cutter.bytesTo(partition.blocksEnd(), "bytes", Verdict.damaged("no index to go by"));
        }
    }

    private void cutFilter(TableFooter footer) throws IOException {
        long length = footer.indexOffset() - footer.filterOffset();
        if (length > 0) {
            cutter.part("filter");
            cutter.field(length - 1, "bits", FieldType.BYTES);
            cutter.field(1, "probes", FieldType.U8);
        }
    }

    private void cutIndex(PartitionHandle partition) throws IOException {
        byte[] index = section(partition.offset(), partition.end());
        IndexSection section = IndexSection.of(path, partition, index);
        int from = 0;
        try {
            for (int number = partition.firstBlock() + 1; section.next(); number++) {
                cutter.part("index: block " + number);
                cutIndexEntry(index, from, section, section.blockOffset());
                from = section.offset();
            }
        } catch (CorruptionException e) {
            cutter.part("index: no entry");
            cutter.bytesTo(partition.end(), "bytes", Verdict.damaged(e));
        }
    }

    private void cutIndexEntry(byte[] index, int from, IndexSection section, long blockOffset) throws IOException {
        int suffixLength = from + Varint.size(Varint.get(index, from, index.length));
        int length = Varint.get(index, suffixLength, index.length);
        int suffix = suffixLength + Varint.size(length);
        cutter.field(suffixLength - from, "shared", FieldType.VARINT);
        cutter.field(suffix - suffixLength, "suffix_len", FieldType.VARINT);
        cutter.field(length, "suffix", FieldType.TEXT);
        cutter.field(section.offset() - suffix - length, "block_bytes", FieldType.VARINT, "from offset " + blockOffset);
    }

    private void cutProperties(TableFooter footer) throws IOException {
        long start = footer.propertiesOffset();
        judge(TableFormat.FOOTER_PROPERTIES_CHECKSUM, footer.propertiesChecksum(), checksum(start, footerStart));
        cutter.part("properties");
        long compression = start + TableProperties.COMPRESSION;
        if (compression < footerStart) {
            cutter.remark(compression, BlockFields.compression(section(compression, compression + 1)[0]));
        }
        cutter.fields(PROPERTIES, footerStart - start);
        cutKey("smallest");
        cutKey("largest");
        cutter.bytesTo(footerStart, "bytes", Verdict.damaged("no properties"));
    }

    private void cutKey(String name) throws IOException {
        long room = footerStart - cutter.position() - Integer.BYTES;
        if (room >= 0) {
            byte[] number = section(cutter.position(), cutter.position() + Integer.BYTES);
            long length = Integer.toUnsignedLong(LittleEndian.getInt(number, 0));
            cutter.field(Integer.BYTES, name + "_len", FieldType.U32);
            cutter.field(Math.min(length, room), name, FieldType.TEXT);
        }
    }

    private void cutFooter(byte[] bytes) throws IOException {
        int stored = LittleEndian.getInt(bytes, TableFormat.FOOTER_CHECKSUM);
        int computed = TableFooter.checksum(bytes);
        cutter.judge(footerStart + TableFormat.FOOTER_CHECKSUM, verdict(stored, computed));
        cutter.part("footer");
        cutter.fields(
                footerLayout(TableFooter.decode(bytes).isPartitioned() ? "directory" : "filter"),
                TableFormat.FOOTER_BYTES);
    }

    private static FixedLayout footerLayout(String firstSection) {
        return FixedLayout.builder()
                .field(TableFormat.FOOTER_FILTER_OFFSET, firstSection + "_offset", FieldType.U64)
                .field(TableFormat.FOOTER_INDEX_OFFSET, "index_offset", FieldType.U64)
                .field(TableFormat.FOOTER_PROPERTIES_OFFSET, "properties_offset", FieldType.U64)
                .field(TableFormat.FOOTER_FILTER_CHECKSUM, firstSection + "_crc", FieldType.CHECKSUM)
                .field(TableFormat.FOOTER_INDEX_CHECKSUM, "index_crc", FieldType.CHECKSUM)
                .field(TableFormat.FOOTER_PROPERTIES_CHECKSUM, "properties_crc", FieldType.CHECKSUM)
                .field(TableFormat.FOOTER_VERSION, "version", FieldType.U32)
                .field(TableFormat.FOOTER_CHECKSUM, "crc32c", FieldType.CHECKSUM)
                .field(TableFormat.FOOTER_MAGIC, "magic", FieldType.MAGIC)
                .end(TableFormat.FOOTER_BYTES);
    }

    /** Annotates a checksum field of the footer with whether it matches its section. */
    private void judge(int place, int stored, int computed) {
        cutter.judge(footerStart + place, verdict(stored, computed));
    }

    private static Verdict verdict(int stored, int computed) {
        return stored == computed ? OK : Verdict.damaged("computed " + Crc32c.toString(computed));
    }

    private int checksum(long start, long end) throws IOException {
        Crc32c crc = new Crc32c();
        byte[] piece = new byte[(int) Math.min(PIECE_BYTES, end - start)];
        for (long at = start; at < end; at += piece.length) {
            int length = (int) Math.min(piece.length, end - at);
            file.read(at, piece, 0, length);
            crc.update(piece, 0, length);
        }
        return crc.value();
    }

    private byte[] section(long start, long end) throws IOException {
        byte[] bytes = new byte[(int) (end - start)];
        file.read(start, bytes, 0, bytes.length);
        return bytes;
    }
}
