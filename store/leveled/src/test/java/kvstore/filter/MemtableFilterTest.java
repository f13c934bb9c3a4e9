package kvstore.filter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import kvstore.memtable.Memtable;
import org.junit.jupiter.api.Test;

class MemtableFilterTest {
    private static final int KEYS = 20_000;

    @Test
    void anAddedKeyIsNeverRuledOut() {
        MemtableFilter filter = new MemtableFilter(1 << 16); // small, so that keys share its words
        IntStream.range(0, KEYS).forEach(i -> add(filter, i));

        assertThat(IntStream.range(0, KEYS)).allMatch(i -> filter.mayContain(key(i)));
    }

    @Test
    void mostKeysThatWereNotAddedAreRuledOut() {
        int keys = 430_000; // what fits into a memtable of 64 MiB with values of 100 bytes
        MemtableFilter filter = new MemtableFilter(64 << 20);
        IntStream.range(0, keys).forEach(i -> add(filter, i));

        long letThrough = IntStream.range(keys, 2 * keys)
                .filter(i -> filter.mayContain(key(i)))
                .count();

        assertThat((double) letThrough / keys).isLessThan(0.02);
    }

    @Test
    void filteredMemtableFindsValuesAndTombstones() {
        Memtable memtable = new Memtable(new MemtableFilter(4096));
        for (int i = 0; i < 1000; i++) {
            memtable.put(i + 1, key(i), 0, key(i).length, key(i), 0, key(i).length);
        }
        memtable.delete(1001, key(7), 0, key(7).length);

        assertThat(memtable.get(key(999), 1001)).isEqualTo(key(999));
        assertThat(memtable.get(key(7), 1000)).isEqualTo(key(7));
        assertThat(memtable.get(key(7), 1001)).isEmpty();
        assertThat(memtable.get(key(1000), 1001)).isNull();
    }

    private static void add(MemtableFilter filter, int i) {
        byte[] key = key(i);
        filter.add(key, 0, key.length);
    }

    private static byte[] key(int i) {
        return ("key" + i).getBytes(UTF_8);
    }
}
