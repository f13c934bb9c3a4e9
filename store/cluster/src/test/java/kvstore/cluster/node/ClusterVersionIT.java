package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kvstore.WriteBatch;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.state.Settings;
import kvstore.cluster.v1.ConfirmReply;
import kvstore.cluster.v1.ConfirmRequest;
import kvstore.cluster.v1.JoinRequest;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeGrpc;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.StatusRequest;
import kvstore.io.RealDisk;
import kvstore.net.Address;
import kvstore.net.KvClient;
import kvstore.net.StoreConnection;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@LongTest
@Timeout(300)
@SuppressWarnings("try") // a node of an old release only needs to run
class ClusterVersionIT {
    private static final byte[] KEY = "key".getBytes(UTF_8);
    private static final String REFUSAL = "node n3 runs release 0.7.0";

    @TempDir
    private Path directory;

    private TestCluster cluster;

    @BeforeEach
    void create() throws IOException {
        cluster = TestCluster.of(3, directory, TestCluster.FAST);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void firstTransactionCommitsAlthoughANodeHasNeverStarted() throws Exception {
        startTwoNodes();

        try (KvClient client = cluster.client("n1")) {
            boolean existed = client.transact(transaction -> {
                byte[] before = transaction.get(KEY);
                transaction.put(KEY, KEY);
                return before != null;
            });

            assertThat(existed).isFalse();
            assertThat(client.get(KEY)).isEqualTo(KEY);
        }
    }

    @Test
    void conditionOnATtlIsCheckedAlthoughANodeHasNeverStarted() throws Exception {
        startTwoNodes();
        try (RedisConnection redis = new RedisConnection(cluster.node("n1"));
                StoreConnection node = StoreConnection.open(cluster.address(cluster.leader()))) {
            assertThat(redis.ask("SET old value EX 100000")).isEqualTo("+OK");
            Write.Builder outdated =
                    Write.newBuilder().setClient(TestCluster.newClientId(node)).setNumber(1);
            outdated.addConditionsBuilder()
                    .setKey(ByteString.copyFromUtf8("old"))
                    .setDeadlineMillis(1);
            outdated.addChangesBuilder().setKey(ByteString.copyFromUtf8("new"));

            assertThat(node.ask(Request.newBuilder().setWrite(outdated).build())
                            .get()
                            .getWritten()
                            .getRefusedCondition())
                    .as("the condition of a RENAME that a concurrent EXPIRE has overtaken")
                    .isEqualTo(1);
            assertThat(redis.ask("RENAME old new")).isEqualTo("+OK");
            assertThat(redis.ask("TTL new")).matches(":[0-9]{5,6}");
        }
    }

    @Test
    void firstWriteAcrossShardsSucceedsWhileANodeIsDown() throws Exception {
        cluster.startAll();
        cluster.add("n4");
        cluster.balance();
        cluster.stop("n4");
        WriteBatch batch = new WriteBatch();
        for (byte key = 0; key < 20; key++) {
            batch.put(new byte[] {key}, KEY);
        }

        try (KvClient client = cluster.client("n1")) {
            client.write(batch);

            for (byte key = 0; key < 20; key++) {
                assertThat(client.get(new byte[] {key})).isEqualTo(KEY);
            }
        }
    }

    @Test
    void versionIsRecordedOnceTheLastNodeHasReported() throws Exception {
        startTwoNodes();
        cluster.set("limit/any", "1");
        assertThat(settings()).containsOnlyKeys("limit/any");

        cluster.start("n3");

        Eventually.isTrue(() -> ClusterVersion.isRecorded(settings()));
    }

    @Test
    void holdOfOneNodeBecomesASettingOfTheCluster() throws Exception {
        Path file = Files.createFile(cluster.directoryOf("n3").resolve("FORMAT_HOLD"));

        cluster.startAll();

        Eventually.isTrue(() -> !Files.exists(file));
        assertThat(settings()).containsKey(ClusterVersion.HOLD);
        assertThat(ClusterVersion.of(settings())).isEqualTo(ClusterVersion.OLDEST);
    }

    @Test
    void nodeRefusesToStartBesideAnOldReleaseAndKeepsItsFormat() throws Exception {
        cluster.startAll();
        cluster.stopAll();
        identityOf("n1").withFormat(1).write(cluster.directoryOf("n1"), RealDisk.instance());

        try (Closeable old = oldRelease(identityOf("n3").self())) {
            assertThatThrownBy(() -> cluster.start("n1")).hasMessageContaining(REFUSAL);
            assertThat(identityOf("n1").format()).isEqualTo(1);
        }

        cluster.start("n1");
        Eventually.isTrue(() -> identityOf("n1").format() >= NodeIdentity.FORMAT);
    }

    @Test
    void oldReleaseThatStartsLaterIsCutOffUntilItIsUpgraded() throws Exception {
        startTwoNodes();
        Member n3 = identityOf("n3").self();

        try (Closeable old = oldRelease(n3)) {
            Eventually.isTrue(() -> warningsOf("n1").contains(REFUSAL));
            assertThat(cluster.node("n1").groups().first().member().partitions().has(n3.getId()))
                    .isTrue();
            assertThat(ClusterVersion.isRecorded(settings())).isFalse();
        }

        cluster.start("n3");
        Eventually.isTrue(() ->
                TestCluster.isReady(cluster.node("n3")) && !warningsOf("n1").contains(REFUSAL));
    }

    @Test
    void nodeThatReturnsBelowTheRaisedVersionIsCutOffUntilItIsUpgraded() throws Exception {
        cluster.startAll();
        Eventually.isTrue(() -> ClusterVersion.isNewest(settings()));
        Member n3 = identityOf("n3").self();
        cluster.stop("n3");

        try (Closeable old = release(n3, "0.8.0", ClusterVersion.OLDEST)) {
            for (String name : List.of("n1", "n2")) {
                Eventually.isTrue(() -> warningsOf(name).contains("0.8.0, which is below the cluster version"));
                assertThat(cluster.node(name)
                                .groups()
                                .first()
                                .member()
                                .partitions()
                                .has(n3.getId()))
                        .isTrue();
            }
        }

        cluster.start("n3");
        Eventually.isTrue(() ->
                TestCluster.isReady(cluster.node("n3")) && !warningsOf("n1").contains("0.8.0"));
    }

    @Test
    void nodeStopsOnceTheVersionIsAboveItsOwn() throws Exception {
        cluster.startAll();
        Eventually.isTrue(() -> ClusterVersion.isNewest(settings()));
        ByteString next = ByteString.copyFromUtf8(Integer.toString(ClusterVersion.NEWEST + 1));
        cluster.stop("n3");

        Write raise = Settings.change(
                ClusterVersion.SETTING, requireNonNull(settings().get(ClusterVersion.SETTING)), next);
        TestCluster.propose(cluster.node(cluster.leader()), raise);

        assertThatThrownBy(() -> cluster.node("n1").hasEnded(60_000)).hasMessageContaining("version has risen");
        assertThatThrownBy(() -> cluster.start("n3")).hasMessageContaining("version has risen");
    }

    @Test
    void endOfTheRollbackIsAnnouncedUnlessTheVersionIsHeld() throws Exception {
        String announcement = "upgrading n3 ends the rollback to 0.8.0";
        startTwoNodes();

        try (Closeable old = release(identityOf("n3").self(), "0.8.0", ClusterVersion.OLDEST)) {
            Eventually.isTrue(() -> warningsOf("n1").contains(announcement));
        }
        assertThat(warningsOf("n1")).as("while n3 is stopped for its upgrade").contains(announcement);

        cluster.set(ClusterVersion.HOLD, "on");
        Eventually.isTrue(() -> !warningsOf("n1").contains(announcement));
    }

    @Test
    void oldReleaseCannotJoin() throws Exception {
        startTwoNodes();
        Member joining = TestCluster.newMember("n4");
        JoinRequest request = JoinRequest.newBuilder()
                .setMember(joining)
                .setLogVersion(ClusterVersion.OLDEST - 1)
                .build();

        try (Closeable old = oldRelease(joining);
                NodeClient leader = new NodeClient(cluster.address(cluster.leader()))) {
            assertThatThrownBy(() -> leader.join(request)).hasMessageContaining("node n4 runs release 0.7.0");
        }
    }

    private void startTwoNodes() throws Exception {
        cluster.start("n1");
        cluster.start("n2");
        Eventually.isTrue(() -> TestCluster.isReady(cluster.node("n1")) && TestCluster.isReady(cluster.node("n2")));
    }

    private static Closeable oldRelease(Member member) throws IOException {
        return release(member, "0.7.0", ClusterVersion.OLDEST - 1);
    }

    /** Responds to probes and status requests as a node of an earlier release does. */
    private static Closeable release(Member member, String software, int logVersion) throws IOException {
        Address address = Address.parse(member.getAddress());
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(address.host(), address.port()))
                .addService(new NodeGrpc.NodeImplBase() {
                    @Override
                    public StreamObserver<ConfirmRequest> confirm(StreamObserver<ConfirmReply> caller) {
                        return new StreamObserver<>() {
                            @Override
                            public void onNext(ConfirmRequest probe) {
                                caller.onNext(ConfirmReply.newBuilder()
                                        .setRound(probe.getRound())
                                        .build());
                            }

                            @Override
                            public void onError(Throwable gone) {}

                            @Override
                            public void onCompleted() {}
                        };
                    }

                    @Override
                    public void status(StatusRequest request, StreamObserver<NodeStatus> caller) {
                        caller.onNext(NodeStatus.newBuilder()
                                .setNode(member.getId())
                                .setSoftware(software)
                                .setLogVersion(logVersion)
                                .build());
                        caller.onCompleted();
                    }
                })
                .build()
                .start();
        return () -> {
            try {
                server.shutdownNow().awaitTermination();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        };
    }

    private String warningsOf(String name) {
        return String.join("\n", cluster.node(name).status().getWarningsList());
    }

    private NodeIdentity identityOf(String name) throws IOException {
        return NodeIdentity.read(cluster.directoryOf(name), RealDisk.instance());
    }

    private Map<String, ByteString> settings() throws Exception {
        try (NodeClient leader = new NodeClient(cluster.address(cluster.leader()))) {
            return leader.settings().getSettingsMap();
        }
    }
}
