package kvstore.own.lsm;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import kvstore.CorruptionException;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.own.Frames;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;

/** A sorted run in two files: blocks, and the last key and the place of each block. No file stays open. */
final class Run {
    private static final int BLOCK_BYTES = 4096;

    private final Disk disk;
    private final Path blocks;
    private final Path index;

    /** Loaded by the first read. */
    private List<KeyValue> fences;

    Run(Disk disk, Path directory, int number) {
        this.disk = disk;
        this.blocks = directory.resolve(number + ".blocks");
        this.index = directory.resolve(number + ".index");
    }

    void write(Collection<KeyValue> entries) throws IOException {
        for (Path orphan : List.of(blocks, index)) {
            if (disk.exists(orphan)) {
                disk.delete(orphan);
                disk.forceDirectory(orphan.getParent());
            }
        }
        List<KeyValue> places = new ArrayList<>();
        try (AppendFile data = disk.create(blocks);
                AppendFile keys = disk.create(index)) {
            Deque<KeyValue> rest = new ArrayDeque<>(entries);
            while (!rest.isEmpty()) {
                Deque<KeyValue> block = new ArrayDeque<>();
                for (int bytes = 0; bytes < BLOCK_BYTES && !rest.isEmpty(); bytes += block.getLast().size()) {
                    block.add(rest.remove());
                }
                int start = (int) data.size();
                Frames.append(data, Frames.encode(block));
                ByteBuffer place = ByteBuffer.allocate(8).putInt(start).putInt((int) data.size() - start);
                places.add(new KeyValue(block.getLast().key(), place.array()));
            }
            Frames.append(keys, Frames.encode(places));
            data.force();
            keys.force();
        }
        disk.forceDirectory(blocks.getParent());
    }

    /** Includes tombstones. */
    EntryIterator scan(byte[] from) throws IOException {
        if (fences == null) {
            fences = entriesOf(index, Frames.readFile(disk, index));
        }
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
