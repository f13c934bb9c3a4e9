package kvstore.hashing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.Random;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

/** Tests specific to rendezvous hashing. {@link MethodTest} covers the properties common to all methods. */
class RendezvousTest {
    private static final List<String> NODES = List.of("a", "b", "c", "d");

    @Test
    void theNodeWithTheHighestNumberHasTheKey() {
        Rendezvous placement = new Rendezvous(NODES);

        assertThat(new Random(Setting.seed()).longs(1000))
                .allSatisfy(key -> assertThat(placement.nodeOf(key))
                        .isEqualTo(NODES.stream()
                                .max(Comparator.comparingLong(node -> Hash.combine(Hash.of(node), key)))
                                .orElseThrow()));
    }

    @Test
    void removingANodeMovesOnlyItsKeys() {
        Rendezvous before = new Rendezvous(NODES);
        Rendezvous after = new Rendezvous(List.of("a", "c", "d"));

        assertThat(new Random(Setting.seed())
                        .longs(1000)
                        .filter(key -> !before.nodeOf(key).equals("b")))
                .allSatisfy(key -> assertThat(after.nodeOf(key)).isEqualTo(before.nodeOf(key)));
    }
}
