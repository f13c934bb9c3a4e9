package kvstore.table;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import kvstore.codec.Crc32c;
import kvstore.codec.LittleEndian;
import kvstore.filter.BloomFilterBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Writes the index and the filter of a table, and the sections that lead to their parts. A partition ends only when
 * another block follows, so a table that needs just one gets format 2.
 *
 * <p>The partitions of a group and the hashes of its keys are held in memory until its last block is written.
 */
final class PartitionWriter {
    private final TableOutput out;
    private final @Nullable BloomFilterBuilder filter;
    private final long groupBytes;
    private final Crc32c crc = new Crc32c();
    private final IndexBuilder topIndex = new IndexBuilder();
    private final ByteArrayOutputStream groupRecords = new ByteArrayOutputStream();
    private final ByteArrayOutputStream partitionRecords = new ByteArrayOutputStream();
    private final ByteArrayOutputStream pageChecksums = new ByteArrayOutputStream();

    /** The partitions that have ended in the current group. */
    private final ByteArrayOutputStream held = new ByteArrayOutputStream();

    private int heldPartitions;

    /** The size of the buffers above, which is asked for after every entry. */
    private long bufferedBytes;

    private IndexBuilder index = new IndexBuilder();
    private int blocks;
    private long blocksBytes;
    private long contentBytes;

    /** @param groupBytes a group ends once it needs this much memory; 0 for format 2 whatever the size */
    PartitionWriter(TableOutput out, @Nullable BloomFilterBuilder filter, long groupBytes) {
        this.out = out;
        this.filter = filter;
        this.groupBytes = groupBytes;
    }

    /** Starts a block, before its first key is added. The separator is a prefix of that key. */
    void beginBlock(byte[] key, int offset, int separatorLength) throws IOException {
        boolean full = blocks == TableFormat.PARTITION_BLOCKS || contentBytes >= TableFormat.PARTITION_BYTES;
        if (full && groupBytes > 0) {
            endPartition();
            if (held.size() + (filter == null ? 0 : (long) Long.BYTES * filter.count()) >= groupBytes) {
                endGroup();
            }
            bufferedBytes = (long) held.size()
                    + groupRecords.size()
                    + partitionRecords.size()
                    + pageChecksums.size()
                    + topIndex.byteSize();
        }
        if (blocks == 0) {
            topIndex.begin(key, offset, separatorLength);
        }
        index.begin(key, offset, blocks == 0 ? 0 : separatorLength);
    }

    void addKey(byte[] key, int offset, int length) {
        if (filter != null) {
            filter.add(key, offset, length);
        }
    }

    /** Completes a block that has been written. */
    void endBlock(int storedBytes, int rawBytes) {
        index.end(storedBytes);
        blocks++;
        blocksBytes += storedBytes;
        contentBytes += rawBytes;
    }

    /** Returns whether the indexes have capacity for another block. */
    boolean hasRoom() {
        return index.hasRoom() && topIndex.hasRoom();
    }

    /** Returns about how many bytes {@link #finish} would write now, without the properties. */
    long byteSize() {
        return bufferedBytes + index.byteSize() + (filter == null ? 0 : filter.byteSize());
    }

    /** Writes the rest of the file. */
    void finish(byte[] properties) throws IOException {
        if (partitionRecords.size() == 0) {
            byte[] bits = filter == null || filter.count() == 0 ? new byte[0] : filter.build();
            writeEnd(TableFormat.WHOLE_VERSION, bits, index, properties);
            return;
        }
        endPartition();
        endGroup();
        ByteArrayOutputStream directory = new ByteArrayOutputStream();
        append(directory, groupRecords.size() / TableFormat.GROUP_BYTES);
        groupRecords.writeTo(directory);
        partitionRecords.writeTo(directory);
        pageChecksums.writeTo(directory);
        writeEnd(TableFormat.PARTITIONED_VERSION, directory.toByteArray(), topIndex, properties);
    }

    private void endPartition() {
        append(partitionRecords, blocks, index.byteSize(), crc.of(index.array(), 0, index.byteSize()));
        held.write(index.array(), 0, index.byteSize());
        heldPartitions++;
        topIndex.end(Math.toIntExact(blocksBytes));
        index = new IndexBuilder();
        blocks = 0;
        blocksBytes = 0;
        contentBytes = 0;
    }

    private void endGroup() throws IOException {
        out.write(held.toByteArray(), 0, held.size());
        if (filter == null) {
            append(groupRecords, heldPartitions, 0, 0, 0);
        } else {
            byte[][] pages = filter.takePages(TableFormat.PAGE_BYTES);
            append(groupRecords, heldPartitions, pages.length, pages[0].length, filter.probes());
            for (byte[] page : pages) {
                append(pageChecksums, writeSection(page, page.length));
            }
        }
        held.reset();
        heldPartitions = 0;
    }

    private static void append(ByteArrayOutputStream records, int... fields) {
        byte[] bytes = new byte[fields.length * Integer.BYTES];
        for (int i = 0; i < fields.length; i++) {
            LittleEndian.putInt(bytes, i * Integer.BYTES, fields[i]);
        }
        records.writeBytes(bytes);
    }

    private void writeEnd(int version, byte[] first, IndexBuilder second, byte[] properties) throws IOException {
        long firstOffset = out.position();
        int firstChecksum = writeSection(first, first.length);
        long indexOffset = out.position();
        int indexChecksum = writeSection(second.array(), second.byteSize());
        long propertiesOffset = out.position();
        int propertiesChecksum = writeSection(properties, properties.length);
        byte[] footer = new TableFooter(
                        firstOffset,
                        indexOffset,
                        propertiesOffset,
                        firstChecksum,
                        indexChecksum,
                        propertiesChecksum,
                        version)
                .encode();
        out.write(footer, 0, footer.length);
    }

    private int writeSection(byte[] bytes, int length) throws IOException {
        out.begin();
        out.write(bytes, 0, length);
        return out.checksum();
    }
}
