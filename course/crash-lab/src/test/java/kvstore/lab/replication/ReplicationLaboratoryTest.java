package kvstore.lab.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import kvstore.lab.replication.ReplicationLaboratory.Finding;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what each replication mode loses in a failover. */
@LongTest
class ReplicationLaboratoryTest {
    private static final int RUNS = 400;

    @ParameterizedTest
    @EnumSource(names = {"NOBODY", "ONE", "MAJORITY", "TWO_OPERATORS"})
    void modeIsBrokenByAShortHistory(ReplicationMode mode) throws IOException {
        Finding finding = search(mode, 1, RUNS).orElseThrow();

        assertThat(finding.history()).contains("P11");
        assertThat(finding.history().lines().count()).isLessThan(20);
        assertThat(search(mode, 1, RUNS)).as("the same again").contains(finding);
    }

    @ParameterizedTest
    @EnumSource(names = {"QUORUM_READS", "VOTES"})
    void majorityHoldsIfThereIsOneLeaderInEachEpoch(ReplicationMode mode) throws IOException {
        assertThat(search(mode, 1, Sample.of(RUNS, 20_000))).isEmpty();
    }

    @Test
    void whereCopiesVoteOneOfTwoCandidatesLeads() throws IOException {
        ReplicationLaboratory laboratory = new ReplicationLaboratory();

        for (int seed = 1; seed <= 20; seed++) {
            assertThat(laboratory.story(ReplicationMode.VOTES, seed))
                    .filteredOn(line -> line.endsWith("has a majority, and leads"))
                    .as("leaders, with the seed %s", seed)
                    .hasSize(1);
        }
    }

    private static Optional<Finding> search(ReplicationMode mode, long seed, int runs) throws IOException {
        return new ReplicationLaboratory().search(mode, seed, runs, run -> {});
    }
}
