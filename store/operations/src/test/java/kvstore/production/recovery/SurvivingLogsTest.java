package kvstore.production.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kvstore.consensus.LogPosition;
import org.junit.jupiter.api.Test;

class SurvivingLogsTest {
    private final SurvivingLogs<String> logs = new SurvivingLogs<>();

    @Test
    void storeIsContinuedByTheLongerLogOfAnotherNode() {
        add("a", 1, 1, 1, 1);
        add("b", 1, 1, 1, 1, 2, 2);

        assertThat(after(1, 2)).containsExactly("b 3-5");
    }

    @Test
    void purgedStartOfTheLongestLogIsTakenFromAnother() {
        add("a", 1, 1, 1, 2, 2, 2);
        add("b", 4, 2, 3, 3);

        assertThat(after(1, 1)).containsExactly("a 2-3", "b 4-6");
    }

    @Test
    void adjacentEntriesOfOneTermAreJoined() {
        add("a", 1, 1, 1);
        add("b", 3, 1, 1);

        assertThat(after(1, 1)).containsExactly("a 2-2", "b 3-4");
    }

    @Test
    void gapInOneLogIsFilledFromAnother() {
        add("a", 1, 1, 1);
        add("a", 5, 1, 1);
        add("b", 2, 1, 1, 1);

        assertThat(after(0, 0)).containsExactly("a 1-1", "b 2-4", "a 5-6");
    }

    @Test
    void higherTermWinsOverALongerLog() {
        add("a", 1, 1, 1, 1, 1);
        add("b", 1, 1, 2);

        assertThat(after(1, 1)).containsExactly("b 2-2");
    }

    @Test
    void entriesThatMayHaveBeenOverwrittenLeadToNoLaterLog() {
        add("a", 1, 1, 1, 1);
        add("b", 4, 3, 3);

        assertThat(after(1, 1)).containsExactly("a 2-3");
        assertThat(logs.hasAfter(new LogPosition(1, 3))).isTrue();
    }

    @Test
    void logThatContradictsTheStoreIsIgnored() {
        add("a", 1, 1, 1, 1, 1);
        add("b", 1, 1, 1, 3);

        assertThat(after(2, 2)).isEmpty();
    }

    private void add(String node, long first, long... terms) {
        for (int i = 0; i < terms.length; i++) {
            logs.add(node, new LogPosition(terms[i], first + i));
        }
    }

    private List<String> after(long term, long index) {
        return logs.after(new LogPosition(term, index)).stream()
                .map(run -> run.node() + " " + run.first() + "-" + run.last())
                .toList();
    }
}
