package kvstore.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.Status;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class RemovalBlockedExceptionTest {
    /** As release 0.6.0 sends and parses it. */
    private static final String MESSAGE = "the cluster still needs n2: no quorum";

    private final IOException blocked = new RemovalBlockedException("n2-abcdef", "no quorum");

    @Test
    void reasonSurvivesForwardingWhateverTheWordingOfTheError() {
        IOException atFollower = received("other words", RemovalBlockedException.trailersFor(blocked));
        IOException atNewNode = received("other words", RemovalBlockedException.trailersFor(atFollower));

        assertThat(RemovalBlockedException.reasonIn(atNewNode)).contains(MESSAGE);
    }

    @Test
    void otherFailureIsNotABlockedRemoval() {
        IOException other = received("no leader", RemovalBlockedException.trailersFor(new IOException("no leader")));

        assertThat(RemovalBlockedException.reasonIn(other)).isEmpty();
    }

    private static IOException received(String message, Metadata trailers) {
        return new IOException(message, Status.UNAVAILABLE.asRuntimeException(trailers));
    }
}
