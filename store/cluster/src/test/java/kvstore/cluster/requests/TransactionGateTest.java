package kvstore.cluster.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import kvstore.net.Slots;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class TransactionGateTest {
    private static final Write COMMIT =
            ClusterLimitsTest.commit("a", "z", 0, Slots.COUNT).build();

    @Test
    void firstCommitRaisesTheFormatAndProceeds() {
        TransactionGate gate = new TransactionGate(() -> false, () -> {});

        assertThat(send(COMMIT, gate).hasFailure()).isFalse();
        assertThat(gate.isOpen()).isTrue();
    }

    @Test
    void invalidCommitDoesNotRaiseTheFormat() {
        TransactionGate gate = new TransactionGate(() -> false, () -> {});

        Reply reply = send(COMMIT.toBuilder().clearReadPoint().build(), gate);

        assertThat(reply.getFailure().getReason()).isEqualTo(Reason.INVALID);
        assertThat(gate.isOpen()).isFalse();
    }

    @Test
    void olderNodeIsAFinalRejection() {
        TransactionGate gate = new TransactionGate(() -> false, () -> {
            throw new UnsupportedOperationException("upgrade n2");
        });

        assertThat(send(COMMIT, gate).getFailure().getReason()).isEqualTo(Reason.UNSUPPORTED);
        assertThat(gate.isOpen()).isFalse();
    }

    @Test
    void unreachableNodeMakesTheClientRetry() {
        TransactionGate gate = new TransactionGate(() -> false, () -> {
            throw new IOException("start n2");
        });

        assertThat(send(COMMIT, gate).getFailure().getReason()).isEqualTo(Reason.UNAVAILABLE);
        assertThat(gate.isOpen()).isFalse();
    }

    /** Returns the rejection, or an empty reply if the commit may proceed. */
    private static Reply send(Write commit, TransactionGate gate) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        gate.open(
                Request.newBuilder().setWrite(commit).build(),
                reply::complete,
                () -> reply.complete(Reply.getDefaultInstance()));
        return reply.join();
    }
}
