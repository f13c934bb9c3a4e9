package kvstore.simple.leveled;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimpleTieredTest {
    private final TestTree tree = new TestTree();

    @Test
    void nothingIsPickedUntilLevel0HasEnoughTables() throws IOException {
        tree.addOfSize(0, 1);
        tree.addOfSize(0, 1);

        assertThat(TieredCompaction.pick(tree.version(), 3)).isNull();
        assertThat(TieredCompaction.pick(tree.version(), 2)).isNotNull();
    }

    @Test
    void onlyRunSinksToTheLastLevelWithoutItsTombstones() throws IOException {
        Table older = tree.addOfSize(0, 1);
        Table newer = tree.addOfSize(0, 1);

        assertThat(TieredCompaction.pick(tree.version(), 2))
                .isEqualTo(new CompactionPlan(List.of(newer, older), Version.LEVELS - 1, true));
    }

    @Test
    void runsOfSimilarSizeAreMergedAndALargerOneStopsTheMerge() throws IOException {
        tree.addOfSize(6, 64);
        Table ten = tree.addOfSize(4, 10);
        Table five = tree.addOfSize(3, 5);
        Table four = tree.addOfSize(0, 4);

        assertThat(TieredCompaction.pick(tree.version(), 1))
                .isEqualTo(new CompactionPlan(List.of(four, five, ten), 5, false));
    }

    @Test
    void level1IsAlwaysMergedSoThatTheOutputHasASlot() throws IOException {
        tree.addOfSize(2, 40);
        Table large = tree.addOfSize(1, 20);
        Table small = tree.addOfSize(0, 1);

        assertThat(TieredCompaction.pick(tree.version(), 1))
                .isEqualTo(new CompactionPlan(List.of(small, large), 1, false));
    }
}
