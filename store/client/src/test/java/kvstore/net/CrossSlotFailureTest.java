package kvstore.net;

import static org.assertj.core.api.Assertions.assertThat;

import kvstore.net.link.Failures;
import kvstore.net.v1.Failure;
import org.junit.jupiter.api.Test;

/** How cross-slot errors are identified in the protocol. */
class CrossSlotFailureTest {
    @Test
    void crossSlotErrorIsRecognizedWhateverItsMessage() {
        Failure failure = Failures.of(new CrossSlotException("reworded"));

        assertThat(Failures.exception(failure))
                .isInstanceOf(CrossSlotException.class)
                .hasMessage("reworded");
    }

    @Test
    void otherErrorIsNotMistakenForCrossSlotBecauseOfItsMessage() {
        Failure failure = Failures.of(new IllegalArgumentException("invalid key: this and {that}"));

        assertThat(Failures.exception(failure)).isExactlyInstanceOf(IllegalArgumentException.class);
    }
}
