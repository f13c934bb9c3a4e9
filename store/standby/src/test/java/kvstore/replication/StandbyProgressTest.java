package kvstore.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests how a primary counts standby acknowledgements when two are required. */
class StandbyProgressTest {
    private final StandbyProgress copies = new StandbyProgress(2);

    @Test
    void writeIsConfirmedWhenEnoughStandbysHaveIt() {
        copies.heard(1, 10, 0);
        copies.heard(1, 11, 0);
        copies.heard(2, 9, 0);
        assertThat(copies.confirmed(10)).isFalse();

        copies.heard(2, 10, 0);

        assertThat(copies.confirmed(10)).isTrue();
        assertThat(copies.confirmed(11)).isFalse();
        copies.heard(3, 10, 0);
        assertThat(copies.confirmed(10)).as("with one standby more than needed").isTrue();
    }

    @Test
    void readWaitsForStandbysThatHeardOfItsRound() {
        copies.heard(1, 10, 0);
        copies.heard(2, 10, 0);
        copies.heard(3, 10, 0);
        CompletableFuture<@Nullable Void> read = copies.beginRound(10);

        copies.heard(1, 10, 1);
        copies.heard(2, 10, 0); // this confirmation predates the read, so it does not count
        assertThat(read).isNotDone();
        copies.heard(2, 10, 1);

        assertThat(read).isCompleted();
    }

    @Test
    void readWaitsUntilEnoughStandbysHaveWhatItSaw() {
        copies.heard(1, 10, 0);
        copies.heard(2, 9, 0);
        CompletableFuture<@Nullable Void> read = copies.beginRound(10);

        copies.heard(1, 10, 1);
        copies.heard(2, 9, 1);
        assertThat(read).isNotDone();
        copies.heard(2, 10, 1);

        assertThat(read).isCompleted();
    }
}
