package kvstore.cluster.requests;

import static org.assertj.core.api.Assertions.assertThat;

import kvstore.cluster.state.Outcome;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.Test;

class AcknowledgementTest {
    private static final Outcome WITHOUT_VALUE = new Outcome(Outcome.Kind.REFUSED, 7, 1, null);

    @Test
    void refusalWithoutItsValueTellsAClientWithoutAnIdToRetry() {
        Reply reply = Acknowledgement.of(writeOf(0), WITHOUT_VALUE);

        assertThat(reply.getFailure().getReason()).isEqualTo(Reason.UNAVAILABLE);
        assertThat(reply.getFailure().getMaybeApplied()).isFalse();
    }

    @Test
    void clientWithAnIdGetsTheRefusalItself() {
        assertThat(Acknowledgement.of(writeOf(3), WITHOUT_VALUE).getWritten().getRefusedCondition())
                .isOne();
    }

    private static Request writeOf(long client) {
        return Request.newBuilder()
                .setWrite(Write.newBuilder().setClient(client))
                .build();
    }
}
