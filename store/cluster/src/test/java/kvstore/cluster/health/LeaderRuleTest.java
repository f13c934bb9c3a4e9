package kvstore.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.health.LeaderRule.Decision;
import kvstore.cluster.health.LeaderRule.Isolation;
import kvstore.cluster.health.LeaderRule.Lag;
import kvstore.cluster.v1.ReplicaHealth;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderRuleTest {
    private static final ClusterTiming TIMING = ClusterTiming.DEFAULT;

    @ParameterizedTest
    @CsvSource(textBlock = """
            # the leader's store, stalled disk, full disk and isolation; the best successor; the decision
            INTACT,  false, false, false, FIT,      STAY
            INTACT,  true,  false, true,  FIT,      STAY
            INTACT,  false, true,  false, FIT,      TRANSFER_TO_FITTER
            DAMAGED, false, false, false, FIT,      TRANSFER_TO_FITTER
            DAMAGED, false, false, false, IMPAIRED, STAY
            STALLED, false, false, false, IMPAIRED, TRANSFER_TO_FITTER
            STALLED, false, false, false, ISOLATED, STAY
            """)
    void leaderResignsForAStrictlyFitterVoterButNotForFaultsThatOverloadCauses(
            ReplicaHealth store,
            boolean stalled,
            boolean full,
            boolean isolated,
            Fitness successor,
            Decision expected) {
        Health own = new Health(store, stalled, full, isolated);

        assertThat(LeaderRule.decide(own, Lag.NONE, Isolation.NONE, List.of(successor), TIMING))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # behind in an fsync; seconds behind in applying, in a read, and isolated; earlier transfers; the decision
            false, 6, 6, 3,   0,  STAY
            true,  0, 0, 0,   0,  WITHHOLD_HEARTBEATS
            false, 7, 7, 9,   0,  WITHHOLD_HEARTBEATS
            false, 0, 7, 0,   0,  TRANSFER_TO_FITTER
            false, 0, 0, 4,   0,  TRANSFER_TO_UNREACHABLE
            false, 0, 0, 12,  2,  STAY
            false, 0, 0, 193, 99, TRANSFER_TO_UNREACHABLE
            """)
    void leaderResignsOnceItsFollowersHaveLongBeenBetterOff(
            boolean fsync, int apply, int read, int isolated, int transfers, Decision expected) {
        Health own = new Health(ReplicaHealth.INTACT, true, false, false);
        Lag lag = new Lag(fsync, Duration.ofSeconds(apply), Duration.ofSeconds(read));
        Isolation isolation = new Isolation(Duration.ofSeconds(isolated), transfers);

        assertThat(LeaderRule.decide(own, lag, isolation, List.of(Fitness.FIT), TIMING))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # seconds in an fsync, in applying, in another disk call, and without a commit; the overdue stage
            3, 3, 10, 99,
            4, 0, 0,  0,  an fsync has not completed for over 3 s
            0, 4, 0,  0,  a committed log entry has not been applied for over 3 s
            0, 0, 11, 0,  a disk operation has not completed for over 10 s
            """)
    void diskIsStalledIfALocalStageExceedsItsLimit(int fsync, int apply, int call, int commit, String expected) {
        Stalls stalls = new Stalls(
                Duration.ofSeconds(fsync),
                Duration.ofSeconds(apply),
                Duration.ofSeconds(call),
                Duration.ofSeconds(commit));

        assertThat(stalls.overdue(TIMING).orElse(null)).isEqualTo(expected);
    }
}
