package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class NodeEndpointTest {
    @Test
    void workThatOutlivesTheServerFailsWithoutAnUncaughtException() {
        StreamObserver<Object> ofStoppedServer = new StreamObserver<>() {
            @Override
            public void onNext(Object response) {}

            @Override
            public void onError(Throwable failure) {
                throw new RejectedExecutionException("event executor terminated");
            }

            @Override
            public void onCompleted() {}
        };

        assertThatCode(() -> NodeEndpoint.fail(ofStoppedServer, Status.UNAVAILABLE.asRuntimeException()))
                .doesNotThrowAnyException();
    }
}
