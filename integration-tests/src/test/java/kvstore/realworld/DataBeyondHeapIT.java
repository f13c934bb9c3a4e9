package kvstore.realworld;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.programs.ChildProcess;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An embedded store with default sizes holds many times its heap: 200 times with {@code -Dkvstore.soak=true}. */
@LongTest
@Timeout(3_700)
class DataBeyondHeapIT {
    private static final int HEAP_MEBIBYTES = 32;
    private static final int VALUE_BYTES = 1024;

    @Test
    void keysInRandomOrderAreWrittenAndReadInASmallHeap(@TempDir Path directory) throws IOException {
        long keys = Sample.of(5, 20, 200) * ((long) HEAP_MEBIBYTES << 20) / VALUE_BYTES;
        List<String> command =
                new ArrayList<>(ChildProcess.java(Load.class, directory.toString(), Long.toString(keys)));
        command.replaceAll(word -> word.startsWith("-Xmx") ? "-Xmx" + HEAP_MEBIBYTES + "m" : word);
        command.add(1, "-XX:+ExitOnOutOfMemoryError"); // a compaction would otherwise be retried unnoticed

        ChildProcess process = ChildProcess.run(new ProcessBuilder(command), Duration.ofHours(1));

        assertThat(process.status()).as(process.output()).isZero();
        assertThat(process.output()).contains(keys + " keys are intact");
    }

    /** The child process. Its arguments are the directory and the number of keys. */
    static final class Load {
        private Load() {}

        static void main(String[] arguments) throws IOException {
            Path directory = Path.of(arguments[0]);
            long keys = Long.parseLong(arguments[1]);
            StoreOptions options = StoreOptions.defaults().withDurability(Durability.OS);
            try (KeyValueStore store = StorageEngine.named("leveled").open(directory, options)) {
                for (long i = 0; i < keys; i++) {
                    store.put(key(i), valueOf(key(i)));
                }
            }
            try (KeyValueStore store = StorageEngine.named("leveled").open(directory, options)) {
                for (long i = 0; i < keys; i += 100) {
                    if (!Arrays.equals(store.get(key(i)), valueOf(key(i)))) {
                        throw new AssertionError("a get returned a wrong value: number=" + i);
                    }
                }
                System.out.println(countIntact(store) + " keys are intact");
            }
        }

        private static long countIntact(KeyValueStore store) throws IOException {
            long intact = 0;
            try (Cursor cursor = store.scan(KeyRange.all())) {
                while (cursor.next()) {
                    intact += Arrays.equals(cursor.value(), valueOf(cursor.key())) ? 1 : 0;
                }
            }
            return intact;
        }

        /** Returns 16 bytes that begin with a hash of the number. */
        private static byte[] key(long number) {
            return ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(new SplittableRandom(number).nextLong())
                    .putLong(number)
                    .array();
        }

        private static byte[] valueOf(byte[] key) {
            byte[] value = new byte[VALUE_BYTES];
            new SplittableRandom(ByteBuffer.wrap(key).getLong()).nextBytes(value);
            return value;
        }
    }
}
