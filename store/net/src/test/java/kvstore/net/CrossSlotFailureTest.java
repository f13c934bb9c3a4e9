package kvstore.net;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How cross-slot errors are identified in the protocol, also between nodes of different versions. */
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

    @ParameterizedTest
    @CsvSource({"such as {b} and {b}a, true", "the key is too long, false"})
    void failureFromOlderServerIsClassifiedByItsMessage(String message, boolean crossSlot) {
        Failure failure = Failure.newBuilder()
                .setReason(Reason.INVALID)
                .setMessage(message)
                .build();

        assertThat(Failures.isCrossSlot(failure)).isEqualTo(crossSlot);
    }

    @Test
    void failureKeepsTheReasonAndTextThatOlderNodesLookFor() {
        String suggestion = Slots.suggestion(ByteString.copyFromUtf8("b"), ByteString.copyFromUtf8("a"));

        Failure failure = Failures.of(new CrossSlotException(suggestion));

        assertThat(failure.getReason()).isEqualTo(Reason.INVALID);
        assertThat(failure.getMessage()).contains(" and {");
    }
}
