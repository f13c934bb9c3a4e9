package kvstore.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

class CombinationTest {
    @Test
    void printedCombinationSelectsOnlyItself() {
        assertThat(Combination.all())
                .hasSize(624)
                .allSatisfy(each ->
                        assertThat(Combination.matching(each.toString())).containsExactly(each));
    }

    @Test
    void valuesOfOneDimensionAreAlternatives() {
        assertThat(Combination.matching("hung-read,data,log,idle,leader,sharded"))
                .map(Combination::toString)
                .containsExactly("hung-read,data,idle,leader,sharded", "hung-read,log,idle,leader,sharded");
    }

    @Test
    void unknownValueIsRejectedWithTheKnownOnes() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Combination.matching("hung"))
                .withMessageContaining("hung-read,hung-fsync");
    }

    @Test
    void meaninglessCombinationIsRejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> Combination.matching("balance,sharded"));
    }

    @Test
    void firstBatchCoversEveryValue() {
        List<Combination> batch = new CombinationDraw(Combination.all(), new Random(Setting.seed())).nextBatch();

        assertThat(batch.stream().flatMap(each -> each.values().stream()).distinct())
                .hasSize(Combination.DIMENSIONS.stream().mapToInt(List::size).sum());
    }

    @Test
    void noCombinationRepeatsBeforeAllWereDrawn() {
        List<Combination> candidates = Combination.matching("flipped-bit,leader,unsharded");
        CombinationDraw draw = new CombinationDraw(candidates, new Random(Setting.seed()));

        List<Combination> drawn = new ArrayList<>();
        while (drawn.size() < candidates.size()) {
            drawn.addAll(draw.nextBatch());
        }

        assertThat(drawn).containsExactlyInAnyOrderElementsOf(candidates);
    }
}
