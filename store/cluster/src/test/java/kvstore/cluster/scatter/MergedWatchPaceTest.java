package kvstore.cluster.scatter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import kvstore.net.WatchReceiver;
import kvstore.net.v1.Failure;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Races in the client readiness that a shard observes. */
class MergedWatchPaceTest {
    private final Group one = new Group("one");
    private final Group other = new Group("other");
    private final Client client = new Client();
    private final WatchReceiver.Source watch =
            MergedWatch.begin(WatchRequest.newBuilder().setOnlyNew(true).build(), List.of(one, other), client);

    MergedWatchPaceTest() {
        one.send();
        other.send();
    }

    @Test
    void aGroupWhoseMessageWaitsForItsTurnIsNotReadyUntilItIsSent() {
        client.onSend = () -> {
            client.onSend = () -> {};
            other.send();
            assertThat(other.client().isReady()).isFalse();
            assertThat(other.called).isZero();
        };

        one.send();

        assertThat(client.sent).isEqualTo(3);
        assertThat(other.called).isEqualTo(1);
    }

    @Test
    void aGroupThatAsksJustBeforeTheClientIsReadyHearsOfIt() {
        client.ready = false;
        client.onAsked = () -> {
            client.onAsked = () -> {};
            client.ready = true;
            watch.proceed();
        };

        assertThat(one.client().isReady()).isTrue();
    }

    @Test
    void onlyGroupsThatWereRefusedAreCalled() {
        client.ready = false;
        assertThat(one.client().isReady()).isFalse();
        client.ready = true;

        watch.proceed();
        watch.proceed();

        assertThat(one.called).isEqualTo(1);
        assertThat(other.called).isZero();
    }

    /** Sends when the test triggers it. */
    private static final class Group implements MergedWatch.Part, WatchReceiver.Source {
        private final String name;
        private @Nullable WatchReceiver client;
        private int called;
        private int revision;

        Group(String name) {
            this.name = name;
        }

        @Override
        public String group() {
            return name;
        }

        @Override
        public WatchReceiver.Source begin(WatchRequest request, WatchReceiver receiver) {
            client = receiver;
            return this;
        }

        WatchReceiver client() {
            return Objects.requireNonNull(client);
        }

        void send() {
            client().send(WatchReply.newBuilder()
                    .setCursor(DrivenGroup.cursor(name, ++revision))
                    .build());
        }

        @Override
        public void proceed() {
            called++;
        }

        @Override
        public void close() {}
    }

    private static final class Client implements WatchReceiver {
        private Runnable onAsked = () -> {};
        private Runnable onSend = () -> {};
        private boolean ready = true;
        private int sent;

        /** The result is correct at the time of the call, but may be stale on return. */
        @Override
        public boolean isReady() {
            boolean answer = ready;
            onAsked.run();
            return answer;
        }

        @Override
        public void send(WatchReply reply) {
            sent++;
            onSend.run();
        }

        @Override
        public void fail(Failure failure) {
            throw new AssertionError(failure.getMessage());
        }
    }
}
