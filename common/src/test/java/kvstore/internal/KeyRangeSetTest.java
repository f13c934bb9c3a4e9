package kvstore.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import kvstore.KeyRange;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

class KeyRangeSetTest {
    private static final List<byte[]> KEYS =
            IntStream.range(0, 12).mapToObj(i -> new byte[] {(byte) (20 * i)}).toList();

    private final SplittableRandom random = new SplittableRandom(Setting.seed());

    @Test
    void lookupsAndGapsAgreeWithAListOfTheAddedRanges() {
        for (int round = 0; round < 300; round++) {
            KeyRangeSet set = new KeyRangeSet();
            List<KeyRange> added = new ArrayList<>();
            for (int i = random.nextInt(4); i > 0; i--) {
                added.add(anyRange());
                set.add(added.getLast());
            }
            KeyRange query = anyRange();

            List<KeyRange> gaps = set.gapsIn(query);

            for (byte[] key : KEYS) {
                boolean inSet = added.stream().anyMatch(range -> range.contains(key));
                assertThat(set.contains(key)).as("%d in %s", key[0], added).isEqualTo(inSet);
                assertThat(gaps.stream().filter(gap -> gap.contains(key)).count())
                        .as("gaps with %d of %s in %s", key[0], added, query)
                        .isEqualTo(query.contains(key) && !inSet ? 1 : 0);
            }
            assertThat(set.overlaps(query))
                    .as("%s overlaps %s", added, query)
                    .isEqualTo(KEYS.stream().anyMatch(key -> query.contains(key) && set.contains(key)));
        }
    }

    private KeyRange anyRange() {
        int from = random.nextInt(-1, KEYS.size());
        int to = random.nextInt(Math.max(0, from), KEYS.size() + 1);
        return KeyRange.of(from < 0 ? null : KEYS.get(from), to == KEYS.size() ? null : KEYS.get(to));
    }
}
