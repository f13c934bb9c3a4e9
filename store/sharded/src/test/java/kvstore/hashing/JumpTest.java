package kvstore.hashing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

/** Tests specific to jump consistent hashing. {@link MethodTest} covers the properties common to all methods. */
class JumpTest {
    private static final int KEYS = 9_000;

    @Test
    void aNewNodeTakesKeysForItselfAlone() {
        Jump before = new Jump(List.of("a", "b", "c"));
        Jump after = new Jump(List.of("a", "b", "c", "d"));

        assertThat(new Random(Setting.seed()).longs(KEYS))
                .allSatisfy(key -> assertThat(after.nodeOf(key)).isIn(before.nodeOf(key), "d"));
    }

    @Test
    void allNodesHaveAboutTheSame() {
        Jump placement = new Jump(List.of("a", "b", "c"));

        for (String node : placement.nodes()) {
            assertThat(new Random(Setting.seed())
                            .longs(KEYS)
                            .filter(key -> placement.nodeOf(key).equals(node))
                            .count())
                    .as("keys of %s", node)
                    .isBetween(2_700L, 3_300L);
        }
    }
}
