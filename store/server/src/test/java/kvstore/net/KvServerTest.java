package kvstore.net;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.reflection.v1.ServiceResponse;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import kvstore.Limits;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Get;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.StoreGrpc;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Server responses to invalid input and to clients of other protocols. */
@Timeout(300)
class KvServerTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");

    @SuppressWarnings("NullAway.Init")
    private ServedMap served;

    @BeforeEach
    void serve() throws IOException {
        served = new ServedMap();
    }

    @AfterEach
    void close() throws IOException {
        served.close();
    }

    /** Uses the same calls as {@code grpcurl list} and Kubernetes probes. */
    @Test
    void toolsThatKnowOnlyGrpcFindTheCallsAndTheHealth() throws Exception {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", served.server.port())
                .usePlaintext()
                .build();
        try {
            assertThat(HealthGrpc.newBlockingStub(channel)
                            .check(HealthCheckRequest.getDefaultInstance())
                            .getStatus())
                    .isEqualTo(ServingStatus.SERVING);

            CompletableFuture<ServerReflectionResponse> services = new CompletableFuture<>();
            StreamObserver<ServerReflectionRequest> asked = ServerReflectionGrpc.newStub(channel)
                    .serverReflectionInfo(new StreamObserver<>() {
                        @Override
                        public void onNext(ServerReflectionResponse answer) {
                            services.complete(answer);
                        }

                        @Override
                        public void onError(Throwable failure) {
                            services.completeExceptionally(failure);
                        }

                        @Override
                        public void onCompleted() {}
                    });
            asked.onNext(
                    ServerReflectionRequest.newBuilder().setListServices("").build());

            assertThat(services.get(20, TimeUnit.SECONDS)
                            .getListServicesResponse()
                            .getServiceList())
                    .extracting(ServiceResponse::getName)
                    .contains(
                            "kvstore.v1.Store",
                            "grpc.health.v1.Health",
                            "grpc.reflection.v1.ServerReflection",
                            "grpc.reflection.v1alpha.ServerReflection");
            asked.onCompleted();
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void aCallEndsAtItsDeadlineAndOthersAreAnswered() throws IOException {
        ScriptedService silent = new ScriptedService(HelloReply.getDefaultInstance(), request -> null);
        try (KvServer server = KvServer.start(silent, "127.0.0.1", 0)) {
            ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                    .usePlaintext()
                    .build();
            StoreGrpc.StoreBlockingStub store = StoreGrpc.newBlockingStub(channel);
            Request get =
                    Request.newBuilder().setGet(Get.newBuilder().setKey(KEY)).build();
            try {
                assertThatThrownBy(() -> store.withDeadlineAfter(100, TimeUnit.MILLISECONDS)
                                .ask(get))
                        .hasMessageStartingWith("DEADLINE_EXCEEDED");

                assertThat(store.hello(HelloRequest.getDefaultInstance())).isEqualTo(HelloReply.getDefaultInstance());
            } finally {
                channel.shutdownNow();
            }
        }
    }

    @Test
    void aPortThatIsInUseIsNamedWithTheNextStep() {
        int port = served.server.port();

        assertThatThrownBy(() -> KvServer.start(served.service, "127.0.0.1", port))
                .isInstanceOf(IOException.class)
                .hasMessage("port " + port + " is in use, so nothing can listen on 127.0.0.1:" + port
                        + "; choose another port, or stop the program that has it");
    }

    @Test
    void otherBindFailuresAreNotReportedAsAPortInUse() {
        assertThat(new Address("127.0.0.1", 80).cannotListen(new BindException("Permission non accordée")))
                .hasMessageContainingAll("(Permission non accordée)", "a port above 1023");
    }

    @Test
    void closingTwiceLogsNoWarning() throws IOException {
        try (GrpcWarnings warnings = new GrpcWarnings()) {
            served.server.close();
            served.server.close();

            assertThat(warnings.messages).isEmpty();
        }
    }

    @Test
    void failsFastIfNoAddressHasAServer() throws IOException {
        int free = served.server.port();
        served.server.close();
        Throwable inSystemLanguage = catchThrowable(() -> new Socket(InetAddress.getLoopbackAddress(), free).close());
        String refused = String.valueOf(inSystemLanguage.getMessage()).replaceFirst(": .*", "");

        assertThatThrownBy(() -> KvClient.connect("127.0.0.1:" + free + ",127.0.0.1:" + free))
                .isInstanceOf(IOException.class)
                .hasMessageMatching("no server answers at 127\\.0\\.0\\.1:" + free
                        + " \\(" + Pattern.quote(refused) + "(: [\\w ]+)?\\)" // Windows adds a detail
                        + "; check the address, and start the server if it is not running");
    }

    @Test
    void serverSurvivesPlainText() throws IOException {
        try (Socket browser = new Socket(InetAddress.getLoopbackAddress(), served.server.port());
                KvClient client = served.connect()) {
            browser.getOutputStream().write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII));
            while (browser.getInputStream().read() >= 0) {
                // Until the server ends the connection.
            }

            client.put("k".getBytes(UTF_8), "v".getBytes(UTF_8));

            assertThat(client.get("k".getBytes(UTF_8))).isEqualTo("v".getBytes(UTF_8));
        }
    }

    @Test
    void aServerOfAnotherKindIsRecognised() throws IOException {
        try (ServerSocket other = serverOfAnotherKind()) {
            assertThatThrownBy(() -> KvClient.connect("127.0.0.1:" + other.getLocalPort()))
                    .isInstanceOf(IOException.class)
                    .hasMessage(isNoServerOfOurs(other));
        }
    }

    @Test
    void laterCallsReportWhyTheConnectionWasLost() throws IOException {
        try (ServerSocket other = serverOfAnotherKind();
                StoreConnection connection = StoreConnection.open("127.0.0.1:" + other.getLocalPort())) {
            assertThatThrownBy(
                            () -> connection.ask(Request.getDefaultInstance()).join())
                    .hasMessageContaining(isNoServerOfOurs(other));

            assertThatThrownBy(() ->
                            connection.hello(HelloRequest.getDefaultInstance()).join())
                    .hasMessageContaining(isNoServerOfOurs(other));
        }
    }

    /** Starts a server that responds to any input in another protocol. */
    private static ServerSocket serverOfAnotherKind() throws IOException {
        ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var _ = CompletableFuture.runAsync(() -> {
            try (Socket client = other.accept()) {
                client.getOutputStream()
                        .write("-ERR unknown command\r\n".repeat(9).getBytes(US_ASCII));
                client.getInputStream().readAllBytes();
            } catch (IOException e) {
                return; // the client is gone, as it should be
            }
        });
        return other;
    }

    private static String isNoServerOfOurs(ServerSocket other) {
        return "what answers at 127.0.0.1:" + other.getLocalPort() + " is no server of this program; check the port";
    }

    @Test
    void theServerChecksTheLimitsAgain() {
        ByteString longKey = ByteString.copyFrom(new byte[Limits.MAX_KEY_BYTES + 1]);

        Reply reply =
                ask(write(Write.newBuilder().addChanges(Change.newBuilder().setKey(longKey))));

        assertThat(reply.getFailure().getReason()).isEqualTo(Reason.INVALID);
        assertThat(reply.getFailure().getMessage()).endsWith("keyBytes=65537");
    }

    @Test
    void whatTheServerDoesNotKnowIsRefusedAndNotIgnored() {
        Write.Builder otherCondition = Write.newBuilder()
                .addConditions(Condition.newBuilder().setKey(KEY))
                .addChanges(Change.newBuilder().setKey(KEY));
        Write.Builder otherChange =
                Write.newBuilder().addChanges(Change.newBuilder().setKey(KEY).setKindValue(99));

        for (Write.Builder write : new Write.Builder[] {otherCondition, otherChange}) {
            assertThat(ask(write(write)).getFailure().getReason()).isEqualTo(Reason.UNSUPPORTED);
        }
        assertThat(ask(Request.newBuilder().setGet(Get.newBuilder().setKey(KEY)))
                        .getFound()
                        .hasValue())
                .isFalse();
    }

    @Test
    void aRequestOfANewerClientIsRefused() {
        Reply reply = ask(Request.newBuilder());

        assertThat(reply.getFailure().getReason()).isEqualTo(Reason.UNSUPPORTED);
        assertThat(reply.getFailure().getMessage()).contains("older than its client");
    }

    @Test
    void unknownSnapshotIsReportedAsGone() {
        Reply reply =
                ask(Request.newBuilder().setGet(Get.newBuilder().setKey(KEY).setSnapshot(12345)));

        assertThat(reply.getFailure().getReason()).isEqualTo(Reason.SNAPSHOT_GONE);
        assertThat(reply.getFailure().getMessage()).endsWith("take another one");
    }

    private Reply ask(Request.Builder request) {
        try (StoreConnection connection = StoreConnection.open(served.server.address())) {
            return connection.ask(request.setId(17).build()).join();
        }
    }

    private static Request.Builder write(Write.Builder write) {
        return Request.newBuilder().setWrite(write);
    }
}
