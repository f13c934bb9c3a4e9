package kvstore.compaction;

import static kvstore.compaction.Tables.SETTINGS;
import static kvstore.compaction.Tables.run;
import static kvstore.compaction.Tables.table;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LevelTargetsTest {
    private static final int LAST = SETTINGS.maxLevels() - 1;

    @Test
    void withoutTablesNothingIsDue() {
        assertThat(mostOverdue(List.of())).isEqualTo(LAST);
    }

    @Test
    void levelZeroIsDueAtFourTables() {
        assertThat(mostOverdue(tables(0, 3))).isEqualTo(LAST);
        assertThat(mostOverdue(tables(0, 4))).isZero();
    }

    @Test
    void levelZeroIsNotDueBelowATenthOfItsOutputLevel() {
        List<TableInfo> tables = tables(LAST, 12);
        for (int age = 1; age <= 5; age++) {
            tables.add(run(age, 220));
        }
        assertThat(mostOverdue(tables)).isEqualTo(LAST);

        tables.add(run(6, 220));
        assertThat(mostOverdue(tables)).isZero();
    }

    @Test
    void theLastLevelIsNeverDueHoweverLarge() {
        assertThat(mostOverdue(tables(LAST, 200))).isEqualTo(LAST);
    }

    @Test
    void aLevelIsDueWhenItIsLargerThanATenthOfTheOneBelow() {
        List<TableInfo> tables = tables(LAST, 200);
        tables.addAll(tables(LAST - 1, 20));
        assertThat(mostOverdue(tables)).isEqualTo(LAST);

        tables.add(table(9_999, LAST - 1, 5_000, 5_000));
        assertThat(mostOverdue(tables)).isEqualTo(LAST - 1);
    }

    @Test
    void levelWithTheHighestSizeToTargetRatioIsFirst() {
        List<TableInfo> tables = tables(LAST, 200);
        tables.addAll(tables(LAST - 1, 30)); // 1.5 times its target size

        tables.addAll(tables(0, 5)); // 1.25 times its target of four tables
        assertThat(mostOverdue(tables)).isEqualTo(LAST - 1);

        tables.addAll(tables(0, 5, 5)); // 2.5 times
        assertThat(mostOverdue(tables)).isZero();
    }

    private static int mostOverdue(List<TableInfo> tables) {
        return new LevelTargets(Levels.of(tables), SETTINGS).mostOverdue();
    }

    private static List<TableInfo> tables(int level, int count) {
        return tables(level, count, 0);
    }

    /** Returns tables of 1000 bytes, each with a distinct key. */
    private static List<TableInfo> tables(int level, int count, int from) {
        return new ArrayList<>(IntStream.range(from, from + count)
                .mapToObj(i -> table(1_000L * level + i, level, i, i))
                .toList());
    }
}
