package kvstore.own.leveled;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import kvstore.CorruptionException;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.own.Frames;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;

/** A sorted run in two files: blocks, and a Bloom filter with the last key and the place of each block. */
final class FilteredRun {
    private static final int BLOCK_BYTES = 4096;

    final int number;

    private final Disk disk;
    private final Path blocks;
    private final Path index;

    // Loaded by the first read.
    private List<KeyValue> fences;
    private byte[] filter;

    FilteredRun(Disk disk, Path directory, int number) {
        this.number = number;
        this.disk = disk;
        this.blocks = directory.resolve(number + ".blocks");
        this.index = directory.resolve(number + ".index");
    }

    long bytes() throws IOException {
        return disk.size(blocks);
    }

    void write(EntryIterator entries) throws IOException {
        List<KeyValue> places = new ArrayList<>();
        List<Integer> hashes = new ArrayList<>();
        try (AppendFile data = disk.create(blocks);
                AppendFile keys = disk.create(index)) {
            KeyValue entry = entries.next();
            while (entry != null) {
                List<KeyValue> block = new ArrayList<>();
                for (int bytes = 0; bytes < BLOCK_BYTES && entry != null; entry = entries.next()) {
                    block.add(entry);
                    bytes += entry.size();
                    hashes.add(Bytes.checksum(entry.key()));
                }
                int start = (int) data.size();
                Frames.append(data, Frames.encode(block));
                ByteBuffer place = ByteBuffer.allocate(8).putInt(start).putInt((int) data.size() - start);
                places.add(new KeyValue(block.getLast().key(), place.array()));
            }
            byte[] bits = new byte[8 + hashes.size() * 10 / 8];
            hashes.forEach(hash -> probes(hash, bits).forEach(bit -> bits[bit / 8] |= (byte) (1 << bit % 8)));
            places.add(new KeyValue(Bytes.EMPTY, bits));
            Frames.append(keys, Frames.encode(places));
            data.force();
            keys.force();
        }
        disk.forceDirectory(blocks.getParent());
        remember(places);
    }

    private static IntStream probes(int hash, byte[] bits) {
        return new SplittableRandom(hash).ints(7, 0, 8 * bits.length);
    }

    private void load() throws IOException {
        if (fences == null) {
            remember(entriesOf(index, Frames.readFile(disk, index)));
        }
    }

    private void remember(List<KeyValue> places) {
        filter = places.removeLast().value();
        fences = places;
    }

    KeyValue get(byte[] key) throws IOException {
        load();
        if (probes(Bytes.checksum(key), filter).anyMatch(bit -> (filter[bit / 8] >> bit % 8 & 1) == 0)) {
            return null;
        }
        KeyValue first = scan(key).next();
        return first != null && Arrays.equals(first.key(), key) ? first : null;
    }

    /** Includes tombstones. */
    EntryIterator scan(byte[] from) throws IOException {
        load();
        EntryIterator places = EntryIterator.of(fences);
        Deque<KeyValue> block = new ArrayDeque<>();
        return () -> {
            while (block.isEmpty()) {
                KeyValue fence = places.next();
                if (fence == null) {
                    return null;
                }
                if (Bytes.compare(fence.key(), from) >= 0) {
                    ByteBuffer place = ByteBuffer.wrap(fence.value());
                    block.addAll(entriesOf(blocks, Frames.read(disk, blocks, place.getInt(), place.getInt())));
                }
                block.removeIf(entry -> Bytes.compare(entry.key(), from) < 0);
            }
            return block.remove();
        };
    }

    private static List<KeyValue> entriesOf(Path file, ByteBuffer frame) throws CorruptionException {
        ByteBuffer contents = Frames.next(frame);
        if (contents == null) {
            throw new CorruptionException(file, 0, "a frame", "other bytes");
        }
        return Frames.decode(contents);
    }
}
