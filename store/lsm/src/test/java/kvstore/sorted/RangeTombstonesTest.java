package kvstore.sorted;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import kvstore.KeyRange;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

class RangeTombstonesTest {
    private static final int KEYS = 24;

    @Test
    void updatesMatchAnArrayOfStampsAndLeaveEarlierSetsUnchanged() {
        Random random = new Random(Setting.seed());
        RangeTombstones set = RangeTombstones.EMPTY;
        long[] stamps = new long[KEYS + 1];
        for (int i = 0; i < 300; i++) {
            int from = random.nextInt(KEYS);
            int to = Math.min(from + random.nextInt(8), KEYS + 1);
            long stamp = random.nextInt(4);

            RangeTombstones next = set.with(KeyRange.of(key(from), to > KEYS ? null : key(to)), stamp);

            assertMatches(set, stamps, from, Math.min(to, KEYS));
            Arrays.fill(stamps, from, to, stamp);
            set = next;
        }
    }

    private static void assertMatches(RangeTombstones set, long[] stamps, int first, int last) {
        long[] found = IntStream.rangeClosed(0, KEYS)
                .mapToLong(i -> set.stampAt(key(i), 0, Integer.BYTES))
                .toArray();
        long runs = IntStream.rangeClosed(0, KEYS)
                .filter(i -> stamps[i] != 0 && (i == 0 || stamps[i] != stamps[i - 1]))
                .count();
        assertThat(found).isEqualTo(stamps);
        assertThat(set.size()).isEqualTo(runs).isEqualTo(set.fragments().size());
        assertThat(set.newestIn(key(first), key(last)))
                .isEqualTo(Arrays.stream(stamps, first, last + 1).max().orElseThrow());
        assertThat(set.hidesAll(key(first), key(last), 1))
                .isEqualTo(Arrays.stream(stamps, first, last + 1).allMatch(stamp -> stamp > 1));
    }

    @Test
    void removingEveryTombstoneYieldsTheEmptySet() {
        RangeTombstones set = RangeTombstones.EMPTY.with(KeyRange.of(key(1), key(5)), 7);

        assertThat(set.with(KeyRange.all(), RangeTombstones.UNCOVERED)).isSameAs(RangeTombstones.EMPTY);
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }
}
