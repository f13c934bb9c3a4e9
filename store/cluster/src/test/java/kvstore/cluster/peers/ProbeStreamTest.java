package kvstore.cluster.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kvstore.cluster.peers.ProbeStream.Probe;
import kvstore.cluster.v1.ConfirmReply;
import kvstore.cluster.v1.ConfirmRequest;
import org.junit.jupiter.api.Test;

class ProbeStreamTest {
    private final List<ConfirmRequest> messages = new ArrayList<>();
    private final List<String> terms = new ArrayList<>();
    private final ProbeStream stream = new ProbeStream(replies -> new Wire(), status -> {});

    @Test
    void probesOfSeveralGroupsShareAMessage() {
        probe("first");
        stream.onNext(reply(messages.remove(0), 1).build());

        probe("a", "b");
        ConfirmRequest batch = messages.get(0);
        stream.onNext(reply(batch, 5).addOthers(reply(batch.getOthers(0), 7)).build());

        assertThat(messages).hasSize(1);
        assertThat(terms).containsExactly("first=1", "a=5", "b=7");
    }

    @Test
    void groupWithoutAReplicaIsNotConfirmedByTheNextReply() {
        probe("missing", "present");

        stream.onNext(reply(messages.get(0).getOthers(0), 3).build());

        assertThat(terms).containsExactly("present=3");
    }

    @Test
    void replyToAForgottenProbeConfirmsNoLaterOne() {
        for (int i = 0; i < 2_000; i++) {
            probe("a");
        }

        stream.onNext(reply(messages.get(0), 3).build());
        stream.onNext(reply(messages.get(1_999), 4).build());

        assertThat(terms).containsExactly("a=4");
    }

    @Test
    void streamIsStalledOnlyIfRepliesHaveStopped() {
        probe("a");
        assertThat(stream.isStalledFor(Duration.ZERO))
                .as("during the handshake")
                .isFalse();

        stream.onNext(reply(messages.get(0), 1).build());
        assertThat(stream.isStalledFor(Duration.ZERO)).as("while idle").isFalse();

        probe("a");
        assertThat(stream.isStalledFor(Duration.ofHours(1))).isFalse();
        assertThat(stream.isStalledFor(Duration.ZERO)).isTrue();
    }

    private void probe(String... groups) {
        stream.send(Stream.of(groups)
                .map(group -> new Probe(group, (used, reply, sentNanos) -> terms.add(group + "=" + reply.getTerm())))
                .toList());
    }

    private static ConfirmReply.Builder reply(ConfirmRequest probe, long term) {
        return ConfirmReply.newBuilder().setRound(probe.getRound()).setTerm(term);
    }

    private final class Wire implements StreamObserver<ConfirmRequest> {
        @Override
        public void onNext(ConfirmRequest message) {
            messages.add(message);
        }

        @Override
        public void onError(Throwable failure) {
            throw new AssertionError(failure);
        }

        @Override
        public void onCompleted() {
            throw new AssertionError("the sender must keep the stream open");
        }
    }
}
