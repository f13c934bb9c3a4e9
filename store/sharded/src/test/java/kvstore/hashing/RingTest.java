package kvstore.hashing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

/** Tests specific to the hash ring. {@link MethodTest} covers the properties common to all methods. */
class RingTest {
    private static final List<String> NODES = List.of("a", "b", "c");

    @Test
    void keyBelongsToTheFirstPointAtOrAfterItsHash() {
        Ring ring = new Ring(NODES, 4);
        long point = ring.next(Long.MIN_VALUE).getKey();

        assertThat(ring.next(point).getKey()).isEqualTo(point);
        assertThat(ring.next(point + 1).getKey()).isGreaterThan(point);
    }

    @Test
    void ringWrapsAfterTheLastPoint() {
        Ring ring = new Ring(NODES, 4);

        assertThat(ring.next(Long.MAX_VALUE)).isEqualTo(ring.next(Long.MIN_VALUE));
    }

    @Test
    void withOnePointEachNodeHasOneArc() {
        Ring ring = new Ring(NODES, 1);

        assertThat(new Random(Setting.seed()).longs(1000).mapToObj(ring::nodeOf).distinct())
                .containsExactlyInAnyOrderElementsOf(NODES);
    }
}
