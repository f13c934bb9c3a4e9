package kvstore.table;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.CorruptionException;
import kvstore.UnsupportedFormatException;
import kvstore.codec.Crc32c;
import kvstore.codec.LittleEndian;
import kvstore.codec.Varint;
import kvstore.fields.FieldSink;
import kvstore.fields.FieldSplitter;
import kvstore.fields.FieldType;
import kvstore.fields.FixedLayout;
import kvstore.fields.Validity;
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

    private static final Validity OK = Validity.intact("ok");
    private static final int PIECE_BYTES = 64 << 10;

    private final Path path;
    private final ReadFile file;
    private final FieldSplitter splitter;
    private final long footerStart;

    private BlockTableFields(Path path, ReadFile file, FieldSplitter splitter) throws IOException {
        this.path = path;
        this.file = file;
        this.splitter = splitter;
        this.footerStart = file.size() - TableFormat.FOOTER_BYTES;
    }

    /**
     * Reports the fields of a table file, which may be corrupt.
     *
     * @param file an open file, which this method does not close
     * @return the validity of an intact table
     * @throws CorruptionException if the table is corrupt, after all fields were reported
     * @throws UnsupportedFormatException if a newer version wrote the table, after the footer was reported
     */
    public static Validity split(Disk disk, Path path, ReadFile file, FieldSink sink) throws IOException {
        FieldSplitter splitter = new FieldSplitter(sink);
        BlockTableFields fields = new BlockTableFields(path, file, splitter);
        long entries = 0;
        try {
            entries = BlockTableVerifier.verify(disk, path);
        } catch (CorruptionException e) {
            splitter.damage(e);
        } catch (UnsupportedFormatException e) {
            fields.splitUnknown("written by a newer program", Validity.none());
            throw e;
        }
        fields.split();
        splitter.finish();
        return Validity.intact(entries + (entries == 1 ? " entry" : " entries"));
    }

    private void split() throws IOException {
        if (footerStart < 0) {
            splitter.part("bytes that are no table");
            splitter.bytesTo(file.size(), "bytes", Validity.none());
            return;
        }
        byte[] bytes = new byte[TableFormat.FOOTER_BYTES];
        file.read(footerStart, bytes, 0, bytes.length);
        TableFooter footer = TableFooter.decode(bytes);
        if (!footer.canBeAt(footerStart)) {
            splitUnknown("the footer says nothing of them that can be", Validity.damaged("no offsets to go by"));
            return;
        }
        markChecksum(
                TableFormat.FOOTER_FILTER_CHECKSUM,
                footer.filterChecksum(),
                checksum(footer.filterOffset(), footer.indexOffset()));
        markChecksum(
                TableFormat.FOOTER_INDEX_CHECKSUM,
                footer.indexChecksum(),
                checksum(footer.indexOffset(), footer.propertiesOffset()));
        if (footer.isPartitioned()) {
            splitPartitions(footer);
        } else {
            PartitionHandle whole = PartitionHandle.ofWhole(footer, 0);
            splitBlocks(new BlockFields(TableFile.over(path, file, footer), splitter), whole);
            splitFilter(footer);
            splitIndex(whole);
        }
        splitProperties(footer);
        splitFooter(bytes);
    }

    private void splitPartitions(TableFooter footer) throws IOException {
        byte[] index = section(footer.indexOffset(), footer.propertiesOffset());
        PartitionDirectory directory;
        try {
            directory =
                    new PartitionDirectory(path, footer, section(footer.filterOffset(), footer.indexOffset()), index);
        } catch (CorruptionException e) {
            splitter.damage(e);
            splitter.part("bytes that the directory does not explain");
            splitter.bytesTo(footer.propertiesOffset(), "bytes", Validity.damaged("no directory to go by"));
            return;
        }
        BlockFields block = new BlockFields(TableFile.over(path, file, footer), splitter);
        for (Group group : directory.groups()) {
            splitGroup(block, directory, group);
        }
        splitDirectory(directory);
        IndexSection section = new IndexSection(path, footer.indexOffset(), index, 0, directory.blocksBytes());
        for (int number = 0, from = 0; section.next(); number++, from = section.offset()) {
            splitter.part("index: partition " + (number + 1));
            splitIndexEntry(index, from, section, directory.handle(number).blocksOffset());
        }
    }

    private void splitGroup(BlockFields block, PartitionDirectory directory, Group group) throws IOException {
        for (int number = group.firstPartition(); number < group.endPartition(); number++) {
            splitBlocks(block, directory.handle(number));
        }
        for (int number = group.firstPartition(); number < group.endPartition(); number++) {
            splitIndex(directory.handle(number));
        }
        for (int page = 1; page <= group.pages(); page++) {
            splitter.part("filter: page " + (group.firstPage() + page));
            splitter.field(group.pageBytes(), "bits", FieldType.BYTES);
        }
    }

    private void splitDirectory(PartitionDirectory directory) throws IOException {
        List<Group> groups = directory.groups();
        splitter.part("directory");
        splitter.field(TableFormat.DIRECTORY_GROUPS, "groups", FieldType.U32);
        for (int number = 1; number <= groups.size(); number++) {
            splitter.part("directory: group " + number);
            splitter.fields(GROUP, TableFormat.GROUP_BYTES);
        }
        for (int number = 0; number < directory.partitions(); number++) {
            PartitionHandle partition = directory.handle(number);
            splitter.part("directory: partition " + (number + 1));
            splitter.mark(
                    splitter.position() + TableFormat.RECORD_CHECKSUM,
                    validity(partition.checksum(), checksum(partition.offset(), partition.end())));
            splitter.fields(RECORD, TableFormat.RECORD_BYTES);
        }
        for (Group group : groups) {
            for (int page = group.firstPage(); page < group.firstPage() + group.pages(); page++) {
                long offset = directory.pageOffset(group, page);
                splitter.part("directory: page " + (page + 1));
                splitter.mark(
                        splitter.position(),
                        validity(directory.pageChecksum(page), checksum(offset, offset + group.pageBytes())));
                splitter.field(TableFormat.CHECKSUM_BYTES, "page_crc", FieldType.CHECKSUM);
            }
        }
    }

    private void splitUnknown(String title, Validity validity) throws IOException {
        if (footerStart > 0) {
            splitter.part("bytes: " + title);
            splitter.bytesTo(footerStart, "bytes", validity);
        }
        byte[] bytes = new byte[TableFormat.FOOTER_BYTES];
        file.read(footerStart, bytes, 0, bytes.length);
        splitFooter(bytes);
    }

    private void splitBlocks(BlockFields block, PartitionHandle partition) throws IOException {
        IndexSection section = IndexSection.of(path, partition, section(partition.offset(), partition.end()));
        try {
            for (int number = partition.firstBlock() + 1; section.next(); number++) {
                splitter.part("block " + number);
                block.split(section.storedBytes());
            }
        } catch (CorruptionException e) {
            splitter.damage(e);
        }
        if (splitter.position() < partition.blocksEnd()) {
            splitter.part("blocks that the index does not name");
            splitter.bytesTo(partition.blocksEnd(), "bytes", Validity.damaged("no index to go by"));
        }
    }

    private void splitFilter(TableFooter footer) throws IOException {
        long length = footer.indexOffset() - footer.filterOffset();
        if (length > 0) {
            splitter.part("filter");
            splitter.field(length - 1, "bits", FieldType.BYTES);
            splitter.field(1, "probes", FieldType.U8);
        }
    }

    private void splitIndex(PartitionHandle partition) throws IOException {
        byte[] index = section(partition.offset(), partition.end());
        IndexSection section = IndexSection.of(path, partition, index);
        int from = 0;
        try {
            for (int number = partition.firstBlock() + 1; section.next(); number++) {
                splitter.part("index: block " + number);
                splitIndexEntry(index, from, section, section.blockOffset());
                from = section.offset();
            }
        } catch (CorruptionException e) {
            splitter.part("index: no entry");
            splitter.bytesTo(partition.end(), "bytes", Validity.damaged(e));
        }
    }

    private void splitIndexEntry(byte[] index, int from, IndexSection section, long blockOffset) throws IOException {
        int suffixLength = from + Varint.size(Varint.get(index, from, index.length));
        int length = Varint.get(index, suffixLength, index.length);
        int suffix = suffixLength + Varint.size(length);
        splitter.field(suffixLength - from, "shared", FieldType.VARINT);
        splitter.field(suffix - suffixLength, "suffix_len", FieldType.VARINT);
        splitter.field(length, "suffix", FieldType.TEXT);
        splitter.field(
                section.offset() - suffix - length, "block_bytes", FieldType.VARINT, "from offset " + blockOffset);
    }

    private void splitProperties(TableFooter footer) throws IOException {
        long start = footer.propertiesOffset();
        markChecksum(TableFormat.FOOTER_PROPERTIES_CHECKSUM, footer.propertiesChecksum(), checksum(start, footerStart));
        splitter.part("properties");
        long compression = start + TableProperties.COMPRESSION;
        if (compression < footerStart) {
            splitter.remark(compression, BlockFields.compression(section(compression, compression + 1)[0]));
        }
        splitter.fields(PROPERTIES, footerStart - start);
        splitKey("smallest");
        splitKey("largest");
        splitter.bytesTo(footerStart, "bytes", Validity.damaged("no properties"));
    }

    private void splitKey(String name) throws IOException {
        long room = footerStart - splitter.position() - Integer.BYTES;
        if (room >= 0) {
            byte[] number = section(splitter.position(), splitter.position() + Integer.BYTES);
            long length = Integer.toUnsignedLong(LittleEndian.getInt(number, 0));
            splitter.field(Integer.BYTES, name + "_len", FieldType.U32);
            splitter.field(Math.min(length, room), name, FieldType.TEXT);
        }
    }

    private void splitFooter(byte[] bytes) throws IOException {
        int stored = LittleEndian.getInt(bytes, TableFormat.FOOTER_CHECKSUM);
        int computed = TableFooter.checksum(bytes);
        splitter.mark(footerStart + TableFormat.FOOTER_CHECKSUM, validity(stored, computed));
        splitter.part("footer");
        splitter.fields(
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
    private void markChecksum(int place, int stored, int computed) {
        splitter.mark(footerStart + place, validity(stored, computed));
    }

    private static Validity validity(int stored, int computed) {
        return stored == computed ? OK : Validity.damaged("computed " + Crc32c.toString(computed));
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
