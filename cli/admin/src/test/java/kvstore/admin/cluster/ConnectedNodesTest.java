package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeGrpc;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.StatusRequest;
import kvstore.net.Login;
import kvstore.ports.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConnectedNodesTest {
    private Member busy;
    private Server server;

    @BeforeEach
    void startNodeThatMissesTheFirstRequest() throws IOException {
        int port = FreePorts.one();
        busy = LocalCluster.member("n2", port);
        AtomicBoolean isFirst = new AtomicBoolean(true);
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .addService(new NodeGrpc.NodeImplBase() {
                    @Override
                    public void status(StatusRequest request, StreamObserver<NodeStatus> reply) {
                        if (isFirst.getAndSet(false)) {
                            reply.onError(Status.DEADLINE_EXCEEDED.asException());
                        } else {
                            reply.onNext(statusOfLeader(busy, List.of(busy)));
                            reply.onCompleted();
                        }
                    }
                })
                .build()
                .start();
    }

    @AfterEach
    void stopNode() throws InterruptedException {
        server.shutdownNow().awaitTermination();
    }

    @Test
    void busySeedGetsASecondAttempt() throws IOException {
        ClusterState state = ConnectedNodes.at(busy.getAddress()).state();

        assertThat(state.nodes()).singleElement().matches(node -> node.status().isPresent(), "has responded");
    }

    @Test
    void pollAsksANodeOnlyOnce() throws Exception {
        int port = FreePorts.one();
        Member leader = LocalCluster.member("n1", port);
        Server other = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .addService(new NodeGrpc.NodeImplBase() {
                    @Override
                    public void status(StatusRequest request, StreamObserver<NodeStatus> reply) {
                        reply.onNext(statusOfLeader(leader, List.of(leader, busy)));
                        reply.onCompleted();
                    }
                })
                .build()
                .start();
        try {
            ClusterState state = ConnectedNodes.at(leader.getAddress() + "," + busy.getAddress())
                    .poll();

            assertThat(state.nodes()).map(node -> node.status().isPresent()).containsExactly(true, false);
        } finally {
            other.shutdownNow().awaitTermination();
        }
    }

    @Test
    void busyRemoteMemberOfALocalClusterGetsASecondAttempt() {
        Member local = LocalCluster.member("n1", 1);
        NodeState leader = NodeState.remote(local, Optional.of(statusOfLeader(local, List.of(local, busy))));

        ClusterState state = ConnectedNodes.withOthers(new ClusterState(List.of(leader)), Login.NONE);

        assertThat(state.nodes()).hasSize(2).allMatch(node -> node.status().isPresent(), "has responded");
    }

    @Test
    void seedsThatMissBothAttemptsAreDiagnosed() throws Exception {
        stopNode();

        assertThatThrownBy(ConnectedNodes.at(busy.getAddress() + ",127.0.0.1:" + FreePorts.one())::state)
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("none of the 2 addresses belongs to a reachable node")
                .hasMessageContaining(busy.getAddress());
    }

    private static NodeStatus statusOfLeader(Member self, List<Member> members) {
        return NodeStatus.newBuilder()
                .setNode(self.getId())
                .addGroups(GroupStatus.newBuilder()
                        .setRole(GroupStatus.Role.LEADER)
                        .addAllMembers(members))
                .build();
    }
}
