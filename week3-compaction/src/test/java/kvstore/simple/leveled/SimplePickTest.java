package kvstore.simple.leveled;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimplePickTest {
    /** Gives level 1 room for one table of {@link TestTree}, but not for two. */
    private static final long TABLE_BYTES = 1500 / CompactionPlan.LEVEL_0_TABLES;

    private final TestTree tree = new TestTree();

    @Test
    void nothingIsPickedWhileAllLevelsFit() throws IOException {
        for (int i = 1; i < CompactionPlan.LEVEL_0_TABLES; i++) {
            tree.add(0, "a", "z");
        }
        tree.add(1, "a", "z");
        tree.add(2, "a", "b");
        tree.add(2, "c", "d");

        assertThat(CompactionPlan.pick(tree.version(), TABLE_BYTES)).isNull();
    }

    @Test
    void lastLevelIsNeverPushedDown() throws IOException {
        tree.add(Version.LEVELS - 1, "a", "z");

        assertThat(CompactionPlan.pick(tree.version(), 0)).isNull();
    }

    @Test
    void fullLevel0IsMergedWithAllTablesInItsRange() throws IOException {
        List<Table> inputs = new ArrayList<>(List.of(tree.add(0, "d", "e")));
        for (int i = 1; i < CompactionPlan.LEVEL_0_TABLES; i++) {
            inputs.add(0, tree.add(0, "x", "é"));
        }
        tree.add(1, "a", "b");
        inputs.addAll(List.of(tree.add(1, "c", "d"), tree.add(1, "m", "n"), tree.add(1, "é", "ñ")));
        tree.add(1, "ö", "ü");

        assertThat(CompactionPlan.pick(tree.version(), TABLE_BYTES)).isEqualTo(new CompactionPlan(inputs, 1, true));
    }

    @Test
    void oldestTableOfAnOverfullLevelIsPushedDown() throws IOException {
        Table oldest = tree.add(1, "m", "n");
        tree.add(1, "a", "b");
        tree.add(3, "a", "b");

        assertThat(CompactionPlan.pick(tree.version(), TABLE_BYTES))
                .isEqualTo(new CompactionPlan(List.of(oldest), 2, true));
    }

    @Test
    void tombstonesStayIfAnyDeeperTableOverlapsAnyInput() throws IOException {
        List<Table> inputs = List.of(tree.add(1, "c", "d"), tree.add(2, "d", "x"));
        tree.add(1, "a", "b");
        tree.add(Version.LEVELS - 1, "x", "z");

        assertThat(CompactionPlan.pick(tree.version(), TABLE_BYTES)).isEqualTo(new CompactionPlan(inputs, 2, false));
    }
}
