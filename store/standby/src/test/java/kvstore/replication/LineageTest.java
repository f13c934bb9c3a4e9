package kvstore.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kvstore.replication.Lineage.Timeline;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests a store's history of primaries, and which operations belong to which timeline. */
class LineageTest {
    private static final Timeline FIRST = new Timeline(11, 1, 0);
    private static final Timeline RESTARTED = new Timeline(12, 1, 100);
    private static final Timeline RESTARTED_EMPTY = new Timeline(12, 1, 0);
    private static final Timeline PROMOTED = new Timeline(13, 2, 150);

    private final Lineage lineage = new Lineage(7, List.of(FIRST, RESTARTED, PROMOTED));

    @Test
    void operationBelongsToTheTimelineThatWroteIt() {
        assertThat(lineage.of(0)).isEqualTo(FIRST);
        assertThat(lineage.of(100)).isEqualTo(FIRST);
        assertThat(lineage.of(101)).isEqualTo(RESTARTED);
        assertThat(lineage.of(150)).isEqualTo(RESTARTED);
        assertThat(lineage.of(151)).isEqualTo(PROMOTED);
    }

    @Test
    void timelineEndsWhereTheNextBegins() {
        assertThat(lineage.endOf(11, 170)).hasValue(100);
        assertThat(lineage.endOf(12, 170)).hasValue(150);
        assertThat(lineage.endOf(13, 170)).hasValue(170);
        assertThat(lineage.endOf(99, 170)).isEmpty();
    }

    @Test
    void emptyTimelinesAreDropped() {
        Timeline next = new Timeline(14, 3, 150);

        assertThat(lineage.with(next).timelines()).containsExactly(FIRST, RESTARTED, next);
    }

    @Test
    void firstTimelineIsKeptForEmptyStandbys() {
        Lineage empty = Lineage.begin(7, 11).with(RESTARTED_EMPTY);

        assertThat(empty.of(0).id()).isEqualTo(11);
        assertThat(empty.endOf(11, 5)).hasValue(0);
        assertThat(empty.of(1)).isEqualTo(RESTARTED_EMPTY);
    }

    @Test
    void promotionBeginsTheNextEpochAfterTheLastOperation() {
        assertThat(lineage.promoted(14, 160).newest()).isEqualTo(new Timeline(14, 3, 160));
    }

    @Test
    void whatTheOldLeaderWroteLaterIsNoPartOfThePromotedStore() {
        assertThat(lineage.promoted(14, 120).endOf(12, 130)).hasValue(120);
        assertThat(lineage.promoted(14, 120).endOf(13, 130)).isEmpty();
    }

    @Test
    void lineageSurvivesAMessage() {
        assertThat(Lineage.of(lineage.toMessage())).isEqualTo(lineage);
    }

    @ParameterizedTest
    @MethodSource("kvstore.repeat.TestData#largeOffsets")
    void timelineMayBeginAtALargeOperationNumber(long after) {
        Timeline late = new Timeline(13, 2, after);
        Lineage history = new Lineage(7, List.of(FIRST, late));

        assertThat(List.of(1L, after, after + 1)).map(history::of).containsExactly(FIRST, FIRST, late);
    }
}
