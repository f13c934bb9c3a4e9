package kvstore.cluster.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import kvstore.cluster.simulated.DamagedGroup.Combination;
import kvstore.cluster.simulated.DamagedGroup.Reaction;
import kvstore.history.History;
import kvstore.history.Rules;
import kvstore.repeat.Setting;
import kvstore.repeat.TestCommand;
import org.junit.jupiter.api.Test;

/** P17: combines disk faults with other trouble in a simulated group. */
class DiskFaultSearchTest {
    private static final int QUICK_SCHEDULES = 150;

    private final Map<String, Integer> counts = new TreeMap<>();
    private final Set<Combination> combinations = new HashSet<>();
    private final Set<Reaction> reactions = EnumSet.noneOf(Reaction.class);

    @Test
    void damagedReplicaBecomesIntactAndNoClientSeesAWrongResult() throws IOException {
        int schedules = Setting.HISTORIES.number(QUICK_SCHEDULES, 3_000);
        for (int i = 0; i < schedules; i++) {
            check(Setting.seed() + i);
        }

        if (schedules > QUICK_SCHEDULES) {
            System.out.println(schedules + " schedules in " + combinations.size() + " combinations: " + counts);
        }
        if (schedules >= QUICK_SCHEDULES) {
            assertThat(reactions).as("the reactions that have occurred").contains(Reaction.values());
        }
    }

    private void check(long seed) throws IOException {
        try (DamagedGroup group = new DamagedGroup(seed)) {
            Combination drawn = group.combination();
            try {
                History history = new SimulatedHistory(3, 25, 1).play(group);
                assertThat(Rules.violation(history)).isEmpty();
                assertThat(group.difference()).isEmpty();
            } catch (RuntimeException | AssertionError e) {
                TestCommand again = TestCommand.of(DiskFaultSearchTest.class)
                        .with(Setting.SEED, seed)
                        .with(Setting.HISTORIES, 1);
                throw new AssertionError(e + "\n  in " + drawn + ", seed " + seed + "\n  again: " + again, e);
            }
            combinations.add(drawn);
            reactions.addAll(group.reactions());
            Stream.concat(
                            Stream.of(drawn.fault(), drawn.place(), drawn.victim(), drawn.meanwhile()),
                            group.reactions().stream())
                    .forEach(value -> counts.merge(value.name(), 1, Integer::sum));
        }
    }
}
