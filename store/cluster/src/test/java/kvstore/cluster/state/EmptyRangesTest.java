package kvstore.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import kvstore.KeyRange;
import kvstore.WriteBatch;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

class EmptyRangesTest {
    private static final int KEYS = 20;

    private final EmptyRanges ranges = new EmptyRanges();

    @Test
    void slowRangeIsNotScannedAgain() {
        ranges.add(key(2), key(5), true);
        ranges.add(key(6), key(8), false);

        assertThat(keysToScan(0, 9)).containsExactly(0, 1, 5, 6, 7, 8);
    }

    @Test
    void cachedRangeGrowsAsTheKeysNextToItAreDeleted() {
        ranges.add(key(2), key(5), true);
        ranges.add(key(5), key(6), false);
        ranges.add(key(1), key(2), false);

        assertThat(keysToScan(0, 8)).containsExactly(0, 6, 7);
    }

    @Test
    void putRemovesOnlyItsKeyFromTheCache() {
        ranges.add(key(0), key(9), true);

        ranges.removePuts(new WriteBatch().put(key(4), key(0)).delete(key(6)));

        assertThat(keysToScan(0, 9)).containsExactly(4);
    }

    @Test
    void liveKeyIsNeverSkipped() {
        Random random = new Random(Setting.seed());
        boolean[] live = new boolean[KEYS];
        for (int step = 0; step < 1_000; step++) {
            int changed = random.nextInt(KEYS);
            live[changed] = random.nextInt(4) == 0;
            if (live[changed]) {
                ranges.removePuts(new WriteBatch().put(key(changed), key(0)));
            }
            int from = random.nextInt(KEYS);
            int to = from + 1 + random.nextInt(KEYS - from);

            assertThat(keysToScan(from, to))
                    .containsAll(IntStream.range(from, to)
                            .filter(key -> live[key])
                            .boxed()
                            .toList());

            for (EmptyRanges.Span part : ranges.unknownParts(key(from), key(to))) {
                byte[] emptyFrom = part.from;
                for (int key = from; key < to; key++) {
                    if (live[key] && contains(part, key)) {
                        ranges.add(emptyFrom, key(key), random.nextBoolean());
                        emptyFrom = EmptyRanges.after(key(key));
                    }
                }
                ranges.add(emptyFrom, part.to, random.nextBoolean());
            }
        }
    }

    private List<Integer> keysToScan(int from, int to) {
        return ranges.unknownParts(key(from), key(to)).stream()
                .flatMap(part -> IntStream.range(0, KEYS)
                        .filter(key -> contains(part, key))
                        .boxed())
                .toList();
    }

    private static boolean contains(EmptyRanges.Span part, int key) {
        return KeyRange.of(part.from, part.to).contains(key(key));
    }

    private static byte[] key(int number) {
        return new byte[] {(byte) number};
    }
}
