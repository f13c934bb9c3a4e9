package kvstore.cli.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.TreeSet;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.internal.ForwardingCursor;
import kvstore.repeat.Setting;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParallelCountTest {
    private static final int KEYS = 5_000;

    private final long seed = Setting.seed();
    private final Random random = new Random(seed);
    private final TreeSet<Integer> model = new TreeSet<>();
    private final KeyValueStore store;

    ParallelCountTest() throws IOException {
        store = StorageEngine.named("leveled").open(Path.of("/data"), StoreOptions.inMemory());
        for (int step = 1; step <= KEYS; step++) {
            int number = random.nextInt(KEYS);
            if (model.add(number)) {
                store.put(key(number), key(number));
            } else {
                model.remove(number);
                store.delete(key(number));
            }
            if (step % 2_000 == 0) {
                store.flush();
            }
        }
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void everyKeyIsCountedOnceWhereverTheThreadsMeet() throws IOException {
        try (Snapshot snapshot = store.snapshot()) {
            for (int round = 0; round < 100; round++) {
                int from = random.nextInt(KEYS);
                int to = from + random.nextInt(round % 2 == 0 ? KEYS : 20);
                KeyRange range = KeyRange.of(key(from), key(to));

                assertThat(new ParallelCount(snapshot, range, 1 + random.nextInt(8)).count())
                        .as("seed %d, round %d", seed, round)
                        .isEqualTo(model.subSet(from, to).size());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failedReadOfEitherThreadFailsTheCount(boolean descending) throws IOException {
        try (Snapshot snapshot = new FailingSnapshot(store.snapshot(), descending)) {
            assertThatThrownBy(() -> new ParallelCount(snapshot, KeyRange.all(), 10).count())
                    .isInstanceOf(IOException.class)
                    .hasMessage("injected");
        }
    }

    private static byte[] key(int number) {
        return ("key" + (100_000 + number)).getBytes(UTF_8);
    }

    /** Fails the first read in the second chunk of an ascending scan, or the first read of a descending one. */
    private record FailingSnapshot(Snapshot snapshot, boolean descending) implements Snapshot {
        @Override
        public byte @Nullable [] get(byte[] key) throws IOException {
            return snapshot.get(key);
        }

        @Override
        public Cursor scan(KeyRange range) throws IOException {
            return failingAfter(descending ? KEYS : 10, snapshot.scan(range));
        }

        @Override
        public Cursor scanReverse(KeyRange range) throws IOException {
            return failingAfter(descending ? 0 : KEYS, snapshot.scanReverse(range));
        }

        private static Cursor failingAfter(int keys, Cursor source) {
            return new ForwardingCursor(source) {
                private int reads;

                @Override
                public boolean next() throws IOException {
                    if (reads++ == keys) {
                        throw new IOException("injected");
                    }
                    return super.next();
                }
            };
        }

        @Override
        public void close() throws IOException {
            snapshot.close();
        }
    }
}
