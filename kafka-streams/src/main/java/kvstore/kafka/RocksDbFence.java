package kvstore.kafka;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.ReadFile;

/**
 * Keeps this engine and RocksDB from taking over each other's state store. Kafka Streams could apply the changelog
 * offset of one engine to the other's empty store, and skip the restoration.
 *
 * <p>Kafka's RocksDB store parses the file {@code NAME.position} when it opens. The fence is a line of text in that
 * file, which Kafka quotes in its exception. Release 0.7.0 ignores the file, but would reject one in RocksDB's directory.
 */
final class RocksDbFence {
    private static final byte[] TEXT = ("this store belongs to kvstore-kafka-streams; to switch to RocksDB, delete the"
                    + " state directory, or call KafkaStreams.cleanUp() before start()\n")
            .getBytes(US_ASCII);

    private RocksDbFence() {}

    /** Makes the fence durable. Returns false, and changes nothing, if RocksDB has used the store. */
    static boolean claim(Disk disk, Path task, String name) throws IOException {
        Path file = task.resolve(name + ".position");
        if (isFence(disk, file)) {
            return true; // any files of RocksDB are from a start that the fence has stopped
        }
        if (disk.exists(task.resolve("rocksdb").resolve(name))) {
            return false;
        }
        disk.createDirectories(task);
        if (disk.exists(file)) {
            disk.delete(file);
        }
        try (AppendFile out = disk.create(file)) {
            out.append(TEXT, 0, TEXT.length);
            out.force();
        }
        disk.forceDirectory(task);
        return true;
    }

    private static boolean isFence(Disk disk, Path file) throws IOException {
        if (!disk.exists(file) || disk.size(file) != TEXT.length) {
            return false;
        }
        byte[] content = new byte[TEXT.length];
        try (ReadFile in = disk.openRead(file)) {
            in.read(0, content, 0, content.length);
        }
        return Arrays.equals(content, TEXT);
    }
}
