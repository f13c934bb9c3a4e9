package kvstore.cluster.state;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import kvstore.cluster.v1.LogEntry;
import kvstore.directory.FileNames;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;

/** Corrupts the tables of a replica. */
public final class BitFlips {
    private BitFlips() {}

    /** Returns a value that fills a block of its own, and that compression leaves unchanged. */
    public static byte[] valueOf(String key) {
        byte[] value = new byte[200_000];
        new Random(key.hashCode()).nextBytes(value);
        return value;
    }

    /** Returns all tables below a directory. */
    public static List<Path> tablesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file ->
                            FileNames.tableNumber(file.getFileName().toString()).isPresent())
                    .sorted()
                    .toList();
        }
    }

    /** Flips a bit of the {@link #valueOf value} of a key in every table below a directory, and returns the last one. */
    public static Path flipValueOf(String key, Path directory) throws IOException {
        String part = new String(valueOf(key), 100_000, 16, ISO_8859_1);
        List<Path> flipped = new ArrayList<>();
        for (Path table : tablesIn(directory)) {
            int offset = Files.readString(table, ISO_8859_1).indexOf(part);
            if (offset >= 0) {
                flip(table, offset);
                flipped.add(table);
            }
        }
        assertThat(flipped)
                .as("the tables in %s with the key %s", directory, key)
                .isNotEmpty();
        return flipped.getLast();
    }

    public static void flip(Path path, long offset) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(offset);
            int original = file.read();
            file.seek(offset);
            file.write(original ^ 1);
        }
    }

    /** Returns a log entry that puts the {@link #valueOf value} of a key. */
    public static LogEntry put(String key) {
        Change.Builder put =
                Change.newBuilder().setKey(ByteString.copyFromUtf8(key)).setValue(ByteString.copyFrom(valueOf(key)));
        return LogEntry.newBuilder()
                .addWrites(Write.newBuilder().addChanges(put))
                .build();
    }
}
