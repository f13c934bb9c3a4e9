package kvstore.simple.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import kvstore.net.v1.Replies;
import kvstore.net.v1.Request;
import kvstore.net.v1.Requests;
import org.junit.jupiter.api.Test;

class ExchangeTest {
    private final List<Request> executed = new ArrayList<>();
    private final SlowClient client = new SlowClient();
    private final Exchange exchange = new Exchange(client, requests -> {
        executed.addAll(requests.getRequestsList());
        return Replies.getDefaultInstance();
    });

    @Test
    void requestsAreExecutedOnlyAsFastAsTheClientReads() {
        exchange.onNext(Requests.newBuilder()
                .addAllRequests(Collections.nCopies(5_000, Request.getDefaultInstance()))
                .build());
        exchange.onCompleted();

        assertThat(executed).hasSize(Exchange.MAX_UNREAD_REPLIES);
        assertThat(client.requestedMessages).isEqualTo(1);

        for (int i = 0; i < 5_000 && !client.isCompleted; i++) {
            client.read();
        }
        assertThat(executed).hasSize(5_000);
        assertThat(client.isCompleted).isTrue();
    }

    /** Buffers one message. */
    private static final class SlowClient extends ServerCallStreamObserver<Replies> {
        private Runnable onReady = () -> {};
        private boolean isReady = true;
        private boolean isCompleted;
        private int requestedMessages;

        void read() {
            isReady = true;
            onReady.run();
        }

        @Override
        public void onNext(Replies replies) {
            isReady = false;
        }

        @Override
        public boolean isReady() {
            return isReady;
        }

        @Override
        public void setOnReadyHandler(Runnable handler) {
            onReady = handler;
        }

        @Override
        public void request(int count) {
            requestedMessages += count;
        }

        @Override
        public void onCompleted() {
            isCompleted = true;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void disableAutoRequest() {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void onError(Throwable failure) {}
    }
}
