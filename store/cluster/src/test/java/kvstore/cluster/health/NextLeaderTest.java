package kvstore.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.ReplicaHealth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the two pure functions behind every leadership transfer. */
class NextLeaderTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            # store, disk full, no quorum, disk stalled, fitness
            INTACT,  false, false, false, FIT
            INTACT,  true,  false, false, IMPAIRED
            DAMAGED, false, false, false, IMPAIRED
            DAMAGED, true,  false, false, IMPAIRED
            DAMAGED, false, true,  false, ISOLATED
            STALLED, false, false, false, STALLED
            INTACT,  false, true,  true,  STALLED
            """)
    void worstPartOfTheHealthRecordDecidesTheFitness(
            ReplicaHealth store, boolean diskFull, boolean noQuorum, boolean diskStalled, Fitness expected) {
        Health health = new Health(store, diskStalled, diskFull, noQuorum);

        assertThat(health.fitness()).isEqualTo(expected);
        assertThat(Health.of(health.toReply().build())).isEqualTo(health);
        assertThat(Health.of(
                        GroupStatus.newBuilder().setHealth(health.toReply()).build()))
                .isEqualTo(health);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # the preferred voter's fitness, failed transfer and last index; the same for the other; the next leader
            FIT,      false, 5, FIT,      false, 9, preferred
            IMPAIRED, false, 9, FIT,      true,  5, other
            STALLED,  false, 9, IMPAIRED, false, 5, other
            FIT,      true,  9, FIT,      false, 5, other
            FIT,      true,  5, IMPAIRED, false, 9, preferred
            """)
    void fitnessOutranksFailedTransfersWhichOutrankPreference(
            Fitness fitness,
            boolean failed,
            long index,
            Fitness otherFitness,
            boolean otherFailed,
            long otherIndex,
            String expected) {
        List<Candidate> candidates = List.of(
                new Candidate("other", otherFitness, otherFailed, otherIndex),
                new Candidate("preferred", fitness, failed, index));

        assertThat(Candidate.best(candidates, "preferred"::equals).map(Candidate::id))
                .contains(expected);
    }

    @Test
    void longestLogDecidesAmongEquals() {
        List<Candidate> candidates =
                List.of(new Candidate("n2", Fitness.FIT, false, 5), new Candidate("n3", Fitness.FIT, false, 9));

        assertThat(Candidate.best(candidates, id -> false).map(Candidate::id)).contains("n3");
    }
}
