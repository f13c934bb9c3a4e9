package kvstore.table;

import com.github.luben.zstd.ZstdDecompressCtx;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import kvstore.filter.KeyHash;
import net.jpountz.lz4.LZ4Factory;

/**
 * Independent table reader based only on the format documentation. It shares no constants, parsing or checksum code
 * with the implementation under test.
 */
final class IndependentTable {
    private final ByteBuffer file;
    private final int filter;
    private final int index;
    private final int properties;
    private final int footer;
    private final NavigableMap<byte[], Optional<byte[]>> table = new TreeMap<>(Arrays::compareUnsigned);
    private final CRC32C blocksChecksum = new CRC32C();
    private byte[] last = new byte[0];
    private byte[] separator = new byte[0];
    private int contentBytes;
    private int blocks;

    IndependentTable(Path path) throws IOException {
        file = ByteBuffer.wrap(Files.readAllBytes(path)).order(ByteOrder.LITTLE_ENDIAN);
        footer = file.capacity() - 48;
        require(file.getInt(footer + 44) == 0x3254564B, "magic");
        require(file.getInt(footer + 36) == 2 || file.getInt(footer + 36) == 3, "version");
        CRC32C crc = new CRC32C();
        crc.update(file.slice(footer, 40));
        crc.update(file.slice(footer + 44, 4));
        require(file.getInt(footer + 40) == (int) crc.getValue(), "checksum of the footer");
        filter = Math.toIntExact(file.getLong(footer));
        index = Math.toIntExact(file.getLong(footer + 8));
        properties = Math.toIntExact(file.getLong(footer + 16));
        require(file.getInt(footer + 24) == crc(file.slice(filter, index - filter)), "filter");
        require(file.getInt(footer + 28) == crc(file.slice(index, properties - index)), "index");
        require(file.getInt(footer + 32) == crc(file.slice(properties, footer - properties)), "properties");
    }

    /** Returns the entries, with an empty {@code Optional} for a tombstone. Fails on any deviation from the format. */
    NavigableMap<byte[], Optional<byte[]>> read() {
        if (file.getInt(footer + 36) == 2) {
            require(readBlocks(0, file.slice(index, properties - index)) == filter, "end of the blocks");
        } else {
            readGroups();
        }
        readProperties();
        return table;
    }

    /** A partition's record in the directory, and its entry in the top-level index. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Part(int blocks, int indexBytes, int checksum, byte[] separator, int blocksBytes) {}

    private void readGroups() {
        ByteBuffer directory = file.slice(filter, index - filter).order(ByteOrder.LITTLE_ENDIAN);
        int[][] groups = new int[directory.getInt()][];
        Arrays.setAll(groups, group ->
                new int[] {directory.getInt(), directory.getInt(), directory.getInt(), directory.getInt()});
        ByteBuffer top = file.slice(index, properties - index);
        List<Part> parts = new ArrayList<>();
        byte[] before = new byte[0];
        while (top.hasRemaining()) {
            before = joined(before, varint(top), take(top, varint(top)));
            parts.add(new Part(directory.getInt(), directory.getInt(), directory.getInt(), before, varint(top)));
        }
        require(parts.get(0).separator.length == 0, "first separator of the top-level index");
        int at = 0;
        int first = 0;
        for (int[] group : groups) {
            byte[] lastBefore = last;
            at = readPartitions(at, parts.subList(first, first + group[0]));
            for (byte[] key : table.tailMap(lastBefore, false).keySet()) {
                require(group[1] == 0 || isInFilter(key, at, group[1], group[2], group[3]), "bits of a key");
            }
            for (int page = 0; page < group[1]; page++, at += group[2]) {
                require(directory.getInt() == crc(file.slice(at, group[2])), "page_crc");
            }
            first += group[0];
        }
        require(at == filter && first == parts.size() && !directory.hasRemaining(), "end of the groups");
    }

    /** Uses the implementation's hash function, which has tests of its own. */
    private boolean isInFilter(byte[] key, int start, int pages, int pageBytes, int probes) {
        long number = KeyHash.hash(key, 0, key.length);
        int page = start + pageBytes * scaled(number * 0x9E3779B97F4A7C15L, pages);
        long step = Long.rotateLeft(number, 32);
        for (int probe = 0; probe < probes; probe++, number += step, step = Long.rotateLeft(step, 9)) {
            int bit = scaled(number, 8 * pageBytes);
            if ((file.get(page + bit / 8) >> (bit % 8) & 1) == 0) {
                return false;
            }
        }
        return true;
    }

    private static int scaled(long number, int range) {
        return new BigInteger(Long.toUnsignedString(number))
                .multiply(BigInteger.valueOf(range))
                .shiftRight(64)
                .intValueExact();
    }

    /** Reads the blocks and partitions of a group, and returns where they end. */
    private int readPartitions(int start, List<Part> group) {
        int block = start;
        int at = start + group.stream().mapToInt(Part::blocksBytes).sum();
        for (Part part : group) {
            require(part.checksum == crc(file.slice(at, part.indexBytes)), "index_crc of a partition");
            byte[] lastBefore = last;
            int blocksBefore = blocks;
            int end = readBlocks(block, file.slice(at, part.indexBytes));
            require(end == block + part.blocksBytes && blocks - blocksBefore == part.blocks, "blocks of a partition");
            require(
                    block == 0 || Arrays.compareUnsigned(lastBefore, part.separator) < 0,
                    "separator after the partition before");
            require(
                    Arrays.compareUnsigned(part.separator, table.higherKey(lastBefore)) <= 0,
                    "separator before the partition");
            block = end;
            at += part.indexBytes;
        }
        return at;
    }

    /** Reads the blocks of one index, and returns where they end. */
    private int readBlocks(int start, ByteBuffer entries) {
        int block = start;
        while (entries.hasRemaining()) {
            byte[] next = joined(separator, varint(entries), take(entries, varint(entries)));
            int stored = varint(entries);
            require(block == start ? next.length == 0 : Arrays.compareUnsigned(separator, next) < 0, "separators");
            require(block == start || Arrays.compareUnsigned(last, next) < 0, "separator after the block before");
            separator = next;
            readBlock(block, stored);
            block += stored;
            blocks++;
        }
        return block;
    }

    private void readBlock(int offset, int stored) {
        ByteBuffer covered = ByteBuffer.allocate(stored - 4 + 8).order(ByteOrder.LITTLE_ENDIAN);
        covered.put(file.slice(offset, stored - 4)).putLong(offset).flip();
        require(file.getInt(offset + stored - 4) == crc(covered), "checksum of a block");
        blocksChecksum.update(file.slice(offset + stored - 4, 4));
        int raw = file.getInt(offset + stored - 9);
        byte[] packed = take(file.slice(offset, stored - 9), stored - 9);
        byte[] content = switch (file.get(offset + stored - 5)) {
            case 0 -> packed;
            case 1 -> LZ4Factory.safeInstance().safeDecompressor().decompress(packed, raw);
            case 2 -> zstd(packed, raw);
            default -> throw new AssertionError("not as the page says: compression");
        };
        require(content.length == raw, "raw_bytes");
        contentBytes += raw;
        readContent(ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN));
    }

    private void readContent(ByteBuffer content) {
        int entries = content.getInt();
        int restarts = content.getInt();
        int common = content.getInt();
        int keysBytes = content.getInt();
        ByteBuffer heads = content.slice(16, restarts * 8);
        ByteBuffer starts = content.slice(16 + restarts * 8, restarts * 8).order(ByteOrder.LITTLE_ENDIAN);
        ByteBuffer keys = content.slice(16 + restarts * 16, keysBytes);
        content.position(16 + restarts * 16 + keysBytes);
        int valuesStart = content.position();
        byte[] first = new byte[0];
        byte[] key = new byte[0];
        for (int i = 0; i < entries; i++) {
            boolean restart = starts.hasRemaining() && starts.getInt(starts.position()) == keys.position();
            int shared = varint(keys);
            int suffix = varint(keys);
            int tag = varint(keys);
            key = joined(key, shared, take(keys, suffix));
            if (restart) {
                starts.getInt();
                require(shared == 0, "a whole key at a restart");
                require(starts.getInt() == content.position() - valuesStart, "value_start");
                byte[] head = Arrays.copyOf(Arrays.copyOfRange(key, common, key.length), 8);
                require(Arrays.equals(head, take(heads, 8)), "head");
            }
            require(restart || i > 0, "a restart at the first entry");
            first = i == 0 ? key : first;
            require(Arrays.compareUnsigned(separator, key) <= 0, "separator before the block");
            require(Arrays.compareUnsigned(last, key) < 0, "order");
            last = key;
            table.put(key, tag == 0 ? Optional.empty() : Optional.of(take(content, tag - 1)));
        }
        int mismatch = Arrays.mismatch(first, key);
        require(common == (mismatch < 0 ? key.length : mismatch), "common");
        require(!content.hasRemaining() && !keys.hasRemaining() && !starts.hasRemaining(), "end of a block");
    }

    private void readProperties() {
        ByteBuffer bytes = file.slice(properties, footer - properties).order(ByteOrder.LITTLE_ENDIAN);
        require(bytes.getLong() == table.size(), "entries");
        require(
                bytes.getLong()
                        == table.values().stream().filter(Optional::isEmpty).count(),
                "tombstones");
        require(bytes.getInt() == blocks, "blocks");
        require(
                bytes.getLong()
                        == table.keySet().stream().mapToLong(key -> key.length).sum(),
                "key_bytes");
        require(
                bytes.getLong()
                        == table.values().stream()
                                .flatMap(Optional::stream)
                                .mapToLong(value -> value.length)
                                .sum(),
                "value_bytes");
        require(bytes.getLong() == contentBytes, "content_bytes");
        require(bytes.getInt() == (int) blocksChecksum.getValue(), "blocks_crc");
        bytes.position(bytes.position() + 6);
        byte[] smallest = take(bytes, bytes.getInt());
        byte[] largest = take(bytes, bytes.getInt());
        require(Arrays.equals(smallest, table.isEmpty() ? new byte[0] : table.firstKey()), "smallest");
        require(Arrays.equals(largest, last), "largest");
        require(!bytes.hasRemaining(), "end of the properties");
    }

    private static byte[] zstd(byte[] packed, int raw) {
        try (ZstdDecompressCtx context = new ZstdDecompressCtx().setMagicless(true)) {
            return context.decompress(packed, raw);
        }
    }

    private static byte[] joined(byte[] before, int shared, byte[] suffix) {
        byte[] key = Arrays.copyOf(before, shared + suffix.length);
        System.arraycopy(suffix, 0, key, shared, suffix.length);
        return key;
    }

    private static int varint(ByteBuffer bytes) {
        int value = 0;
        for (int shift = 0; ; shift += 7) {
            byte b = bytes.get();
            value |= (b & 0x7F) << shift;
            if (b >= 0) {
                return value;
            }
        }
    }

    private static byte[] take(ByteBuffer bytes, int length) {
        byte[] taken = new byte[length];
        bytes.get(taken);
        return taken;
    }

    private static int crc(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    private static void require(boolean condition, String what) {
        if (!condition) {
            throw new AssertionError("not as the page says: " + what);
        }
    }
}
