package kvstore.cluster.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import kvstore.history.History;
import kvstore.repeat.Setting;
import kvstore.repeat.TestCommand;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Checks the client histories of a single-threaded simulated group. The rules are in {@code docs/contracts/cluster.md}. */
class SimulatedHistoryTest {
    @Test
    @DisplayName("Rules 2 to 12: all responses to clients are linearizable under node faults")
    void whatClientsAreToldCanBeTrue() throws IOException {
        TestCommand test = TestCommand.of(SimulatedHistoryTest.class).method("whatClientsAreToldCanBeTrue");

        new HistorySearch(SimulatedGroup::new, test).check(Setting.HISTORIES.number(250, 20_000));
    }

    @Test
    void theSeedDecidesEverything() throws IOException {
        History first = firstOf(Setting.seed());

        assertThat(first.calls()).isNotEmpty();
        assertThat(firstOf(Setting.seed())).isEqualTo(first);
    }

    private static History firstOf(long seed) throws IOException {
        try (SimulatedGroup group = new SimulatedGroup(seed)) {
            return new SimulatedHistory(3, 10, 3).play(group);
        }
    }
}
