package kvstore.production.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeGrpc;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.link.Authentication;
import kvstore.net.link.Channels;
import kvstore.net.v1.StoreGrpc;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the ports of a three-node TLS cluster expose to callers that are unauthenticated or are not nodes. */
@Timeout(600)
@LongTest
class UnauthorizedAccessIT {
    @TempDir
    private static Path directory;

    private static SupervisedCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = new SupervisedCluster(directory);
        cluster.startAll(cluster.tls());
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @Test
    void noMethodOfAnyServiceAnswersWithoutALogin() throws Exception {
        for (Login login : List.of(Login.NONE, cluster.nobody())) {
            for (MethodDescriptor<?, ?> method :
                    methodsOf(StoreGrpc.getServiceDescriptor(), NodeGrpc.getServiceDescriptor())) {
                assertThat(call(method, login)).as(method.getFullMethodName()).isEqualTo(Status.Code.UNAUTHENTICATED);
            }
        }
    }

    @Test
    void noMethodForOperatorsAnswersAUser() throws Exception {
        Login login = cluster.nobody().withPassword("plain", cluster.addUser("plain"));

        for (MethodDescriptor<?, ?> method : methodsOf(NodeGrpc.getServiceDescriptor())) {
            assertThat(call(method, login)).as(method.getFullMethodName()).isEqualTo(Status.Code.PERMISSION_DENIED);
        }
    }

    @Test
    void notEvenTheAdminIsTakenForANode() throws Exception {
        for (MethodDescriptor<?, ?> method : List.of(NodeGrpc.getFetchStateMethod(), NodeGrpc.getConfirmMethod())) {
            assertThat(call(method, cluster.admin()))
                    .as(method.getFullMethodName())
                    .isEqualTo(Status.Code.PERMISSION_DENIED);
        }
    }

    @Test
    void aHealthCheckNeedsNoLogin() throws Exception {
        assertThat(call(HealthGrpc.getCheckMethod(), cluster.nobody())).isEqualTo(Status.Code.OK);
    }

    @Test
    void aLargeHealthCheckEndsItsConnection() throws Exception {
        ManagedChannel channel = channelToFirstNode(cluster.nobody());
        try {
            HealthCheckRequest large = HealthCheckRequest.newBuilder()
                    .setService("x".repeat(8 << 20))
                    .build();

            assertThatThrownBy(() -> HealthGrpc.newBlockingStub(channel)
                            .withWaitForReady()
                            .check(large))
                    .isInstanceOfSatisfying(
                            StatusRuntimeException.class,
                            ended -> assertThat(ended.getStatus().getCode())
                                    .isIn(Status.Code.UNAVAILABLE, Status.Code.UNKNOWN));
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void healthChecksMayFollowEachOtherForEver() throws Exception {
        ManagedChannel channel = channelToFirstNode(cluster.nobody());
        try {
            for (int i = 0; i < 300; i++) {
                assertThat(HealthGrpc.newBlockingStub(channel)
                                .withWaitForReady()
                                .check(HealthCheckRequest.getDefaultInstance())
                                .getStatus())
                        .isEqualTo(HealthCheckResponse.ServingStatus.SERVING);
            }
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void theLogIsForNodesAlone() throws Exception {
        for (Login login : List.of(Login.NONE, cluster.nobody(), cluster.admin())) {
            try (TlsLineClient log = new TlsLineClient(cluster.member("n1").getLogAddress(), login)) {
                assertThat(log.sendToLog()).containsAnyOf("speaks only TLS", "this port is for the nodes");
            }
        }
    }

    @Test
    void aHugeLoginIsRefusedWithoutAnEcho() throws Exception {
        try (TlsLineClient redis = new TlsLineClient(cluster.running("n1").redis(), cluster.nobody())) {
            assertThat(redis.ask("AUTH " + "x".repeat(20_000) + " y"))
                    .containsExactly("-ERR a login has at most 16384 bytes");
        }
    }

    private static List<MethodDescriptor<?, ?>> methodsOf(ServiceDescriptor... services) {
        return Stream.of(services)
                .flatMap(service -> service.getMethods().stream())
                .toList();
    }

    private static ManagedChannel channelToFirstNode(Login login) {
        Member node = cluster.member("n1");
        return Channels.toNode(Address.parse(node.getAddress()), login, Authentication.asNodeTo(node.getId()));
    }

    /** Sends an empty request that claims to be from a node, and returns the call's status. */
    private static <Q, A> Status.Code call(MethodDescriptor<Q, A> method, Login login) throws Exception {
        ManagedChannel channel = channelToFirstNode(login);
        try {
            CompletableFuture<Status> ended = new CompletableFuture<>();
            ClientCall<Q, A> call = channel.newCall(method, CallOptions.DEFAULT.withWaitForReady());
            call.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            ended.complete(status);
                        }
                    },
                    new Metadata());
            call.request(Integer.MAX_VALUE);
            call.sendMessage(method.parseRequest(InputStream.nullInputStream()));
            call.halfClose();
            return ended.get().getCode();
        } finally {
            channel.shutdownNow();
        }
    }
}
