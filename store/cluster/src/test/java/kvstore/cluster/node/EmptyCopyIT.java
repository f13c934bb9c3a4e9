package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kvstore.cluster.v1.ConfirmReply;
import kvstore.cluster.v1.ConfirmRequest;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeGrpc;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.RealDisk;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.link.Authentication;
import kvstore.net.link.Channels;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A replica that returns empty may have held more entries before, so its last log index says nothing about how current
 * other replicas are.
 */
@LongTest
@Timeout(300)
class EmptyCopyIT {
    @TempDir
    private Path directory;

    @Test
    void aCopyWithoutALogDoesNotSayWhereItEnds() throws Exception {
        Member self = TestCluster.newMember("n1");
        ClusterNode.create(directory, TestCluster.anyId(), TestCluster.anyId(), self, List.of(), RealDisk.instance());

        try (ClusterNode empty = ClusterNode.start(directory, TestCluster.options())) {
            assertThat(answerOf(empty).hasLastIndex()).isFalse();
        }
    }

    @Test
    void aCopyWithALogDoes() throws Exception {
        try (TestCluster cluster = TestCluster.started(1, directory)) {
            assertThat(answerOf(cluster.node("n1")).hasLastIndex()).isTrue();
        }
    }

    private static ConfirmReply answerOf(ClusterNode node) throws Exception {
        NodeStatus status = node.status();
        CompletableFuture<ConfirmReply> answer = new CompletableFuture<>();
        ManagedChannel channel = Channels.toNode(
                Address.parse(status.getAddress()), Login.NONE, Authentication.asNodeTo(status.getNode()));
        try {
            StreamObserver<ConfirmRequest> questions = NodeGrpc.newStub(channel).confirm(new StreamObserver<>() {
                @Override
                public void onNext(ConfirmReply reply) {
                    answer.complete(reply);
                }

                @Override
                public void onError(Throwable failure) {
                    answer.completeExceptionally(failure);
                }

                @Override
                public void onCompleted() {
                    answer.cancel(false);
                }
            });
            questions.onNext(ConfirmRequest.newBuilder()
                    .setGroup(status.getGroups(0).getGroup())
                    .build());
            return answer.get();
        } finally {
            channel.shutdownNow();
        }
    }
}
