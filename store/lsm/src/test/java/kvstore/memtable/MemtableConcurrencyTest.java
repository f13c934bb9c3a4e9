package kvstore.memtable;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import kvstore.KeyRange;
import kvstore.repeat.Sample;
import kvstore.sorted.EntryCursor;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Readers beside the writer. Write number n has the sequence number n, and a key of its own. */
@Timeout(300)
class MemtableConcurrencyTest {
    private static final int KEYS = Sample.of(50_000, 1_000_000);

    /** How far a reader looks behind the writer: into the leaves that are being changed. */
    private static final int RECENT = 70;

    private final Memtable memtable = new Memtable();
    private volatile int published;

    enum Order {
        ASCENDING,
        /** Each insert moves all entries of the first leaf. */
        DESCENDING,
        SCATTERED;

        byte[] key(int number) {
            long position = switch (this) {
                case ASCENDING -> number;
                case DESCENDING -> KEYS - number;
                case SCATTERED -> Integer.toUnsignedLong(number * 0x9E3779B1);
            };
            return Long.toString(10_000_000_000L + position).getBytes(UTF_8);
        }
    }

    private interface Read {
        void check(int last) throws IOException;
    }

    @ParameterizedTest
    @EnumSource
    void aGetSeesEveryPublishedWrite(Order order) throws Exception {
        readWhileWriting(order, last -> {
            for (int number = Math.max(1, last - RECENT); number <= last; number++) {
                assertThat(memtable.get(order.key(number), last)).isEqualTo(order.key(number));
            }
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"ASCENDING", "DESCENDING"})
    void aScanSeesEachPublishedKeyOnceAndNoOther(Order order) throws Exception {
        readWhileWriting(order, last -> {
            int first = Math.max(1, last - RECENT);
            List<byte[]> expected = new ArrayList<>();
            for (int number = first; number <= last; number++) {
                expected.add(order.key(number));
            }
            expected.sort(Arrays::compareUnsigned);
            KeyRange range = order == Order.ASCENDING
                    ? KeyRange.of(order.key(first), null)
                    : KeyRange.of(null, order.key(first - 1));

            assertThat(keys(memtable.ascending(range, last))).isEqualTo(texts(expected));
            assertThat(keys(memtable.descending(range, last))).isEqualTo(texts(expected.reversed()));
        });
    }

    private void readWhileWriting(Order order, Read read) throws Exception {
        try (ExecutorService threads = Executors.newSingleThreadExecutor()) {
            Future<?> writer = threads.submit(() -> {
                for (int number = 1; number <= KEYS; number++) {
                    byte[] key = order.key(number);
                    memtable.put(number, key, 0, key.length, key, 0, key.length);
                    published = number;
                }
            });
            while (!writer.isDone()) {
                read.check(published);
            }
            writer.get();
        }
        read.check(KEYS);
        TreeCheck.run(memtable);
    }

    private static List<String> keys(EntryCursor cursor) throws IOException {
        List<String> keys = new ArrayList<>();
        while (cursor.next()) {
            keys.add(new String(cursor.keyArray(), cursor.keyOffset(), cursor.keyLength(), UTF_8));
        }
        return keys;
    }

    private static List<String> texts(List<byte[]> keys) {
        return keys.stream().map(key -> new String(key, UTF_8)).toList();
    }
}
