package kvstore.cluster.peers;

import static org.assertj.core.api.Assertions.assertThat;

import kvstore.net.ConnectionLostException;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForwarderTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void unansweredWriteMayHaveBeenAppliedOnlyIfItWasSent(boolean sent) {
        Request write =
                Request.newBuilder().setWrite(Write.newBuilder().setClient(7)).build();

        Failure failure = Forwarder.unanswered(write, new ConnectionLostException("lost", sent, null), "no leader")
                .getFailure();

        assertThat(failure.getReason()).isEqualTo(Reason.UNAVAILABLE);
        assertThat(failure.getMaybeApplied()).isEqualTo(sent);
    }
}
