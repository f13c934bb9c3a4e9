package kvstore.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import kvstore.replication.Lineage.Timeline;
import kvstore.replication.v1.FetchRequest;
import kvstore.replication.v1.Refusal;
import kvstore.replication.v1.Refusal.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which standbys a primary accepts. The primary has 170 operations and was promoted after the 150th. */
class DivergenceCheckTest {
    private static final Lineage LEADER = new Lineage(7, List.of(new Timeline(11, 1, 0), new Timeline(13, 2, 150)));

    @Test
    void earlierStateIsServed() {
        assertThat(reason(copy(11, 1, 150))).isEmpty();
        assertThat(reason(copy(13, 2, 170))).isEmpty();
    }

    @Test
    void copyThatGotMoreFromTheOldLeaderHasDiverged() {
        assertThat(reason(copy(11, 1, 151))).contains(Reason.DIVERGED);
    }

    @Test
    void standbyOfAnUnknownLeaderHasDiverged() {
        assertThat(reason(copy(12, 2, 10))).contains(Reason.DIVERGED);
    }

    @Test
    void unknownTimelineHasDivergedEvenWithoutOperations() {
        assertThat(reason(copy(12, 2, 0))).contains(Reason.DIVERGED);
    }

    @Test
    void copyThatKnowsALaterEpochMeansThatTheLeaderWasReplaced() {
        assertThat(reason(copy(11, 3, 10))).contains(Reason.REPLACED);
    }

    /** A full resync would delete the only copy of the newer writes. */
    @Test
    void replacedLeaderDoesNotForceAResync() {
        assertThat(reason(copy(14, 3, 180))).contains(Reason.REPLACED);
    }

    @Test
    void copyOfAnOlderVersionIsRefusedAsSoonAsEntriesExpire() {
        assertThat(DivergenceCheck.refusal(copy(11, 1, 150), DivergenceCheck.FORMAT_WITH_EXPIRING_ENTRIES, LEADER, 170)
                        .map(Refusal::getReason))
                .contains(Reason.OLD_FORMAT);
    }

    @ParameterizedTest
    @MethodSource("kvstore.repeat.TestData#largeOffsets")
    void standbyThatIsFarAheadHasDiverged(long after) {
        assertThat(reason(copy(11, 1, after))).contains(Reason.DIVERGED);
    }

    private static FetchRequest copy(long timeline, int epoch, long after) {
        return FetchRequest.newBuilder()
                .setFormat(1)
                .setStore(7)
                .setReign(timeline)
                .setEpoch(epoch)
                .setAfter(after)
                .build();
    }

    private static Optional<Reason> reason(FetchRequest request) {
        return DivergenceCheck.refusal(request, DivergenceCheck.FIRST_FORMAT, LEADER, 170)
                .map(Refusal::getReason);
    }
}
