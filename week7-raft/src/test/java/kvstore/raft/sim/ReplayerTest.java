package kvstore.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import kvstore.raft.sim.Replayer.Played;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that replaying the executed steps reproduces a run. Shrinking relies on this: it drops steps, plays the rest,
 * and continues from the steps that were executed.
 */
class ReplayerTest {
    private static final int SEEDS = 40;

    private static List<Step> someOf(List<Step> steps) {
        List<Step> some = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            if (i % 9 != 0) {
                some.add(steps.get(i));
            }
        }
        return some;
    }

    @Test
    void debuggerCountsRowsLikeTheDiagram() {
        List<Integer> rows = new ArrayList<>();

        Replayer.debug(RunText.parse("n1 timeout\nn3 > n2\nn1 > n2\nn2 > n1"), rows::add);

        assertThat(rows).as("the second step is impossible").containsExactly(1, 2, 2, 3);
    }

    @ParameterizedTest
    @EnumSource(Profile.class)
    @LongTest
    void partOfARunIsTheSameWhenPlayedAgainAndAsText(Profile profile) {
        for (long seed = 0; seed < SEEDS; seed++) {
            Run whole = profile.play(seed).taken();

            Played part = Replayer.play(new Run(whole.setup(), someOf(whole.steps())));
            Played again = Replayer.play(part.taken());
            Played asText = Replayer.play(RunText.parse(RunText.of(part.taken())));

            assertThat(again.world().checksum())
                    .as("seed %d", seed)
                    .isEqualTo(part.world().checksum());
            assertThat(asText.world().checksum())
                    .as("seed %d as text", seed)
                    .isEqualTo(part.world().checksum());
        }
    }
}
