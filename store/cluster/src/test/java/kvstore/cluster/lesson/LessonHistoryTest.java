package kvstore.cluster.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import kvstore.cluster.lesson.LessonGroup.Incident;
import kvstore.cluster.simulated.HistorySearch;
import kvstore.cluster.simulated.SimulatedHistory;
import kvstore.history.History;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import kvstore.repeat.TestCommand;
import org.junit.jupiter.api.Test;

/** Runs the histories of {@code SimulatedHistoryTest} on a real Raft log with real elections. */
@LongTest
class LessonHistoryTest {
    private static final int QUICK = 250;

    private final Map<Incident, Integer> incidents = new EnumMap<>(Incident.class);

    @Test
    void clusterKeepsItsRulesOnTheRaftOfTheLesson() throws IOException {
        TestCommand test = TestCommand.of(LessonHistoryTest.class).method("clusterKeepsItsRulesOnTheRaftOfTheLesson");
        int histories = Setting.HISTORIES.number(QUICK, 2_000);

        new HistorySearch(seed -> new LessonGroup(seed, incidents), test).check(histories);

        System.out.println("the cluster on the lesson's Raft: " + histories + " histories, 0 broken; " + incidents);
        if (histories >= QUICK) { // skip the coverage check in short runs that reproduce a failure
            assertThat(Incident.values())
                    .allSatisfy(incident -> assertThat(incidents.get(incident)).isPositive());
        }
    }

    @Test
    void theSeedDecidesEverything() throws IOException {
        History first = firstOf(Setting.seed());

        assertThat(first.calls()).isNotEmpty();
        assertThat(firstOf(Setting.seed())).isEqualTo(first);
    }

    private History firstOf(long seed) throws IOException {
        try (LessonGroup group = new LessonGroup(seed, incidents)) {
            return new SimulatedHistory(3, 20, 8).play(group);
        }
    }
}
