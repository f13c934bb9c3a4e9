package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.ratis.StoppedLog;
import kvstore.cluster.v1.FetchStateRequest;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.NodeGrpc;
import kvstore.consensus.LogPosition;
import kvstore.io.RealDisk;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.StoreConnection;
import kvstore.net.link.Authentication;
import kvstore.net.link.Channels;
import kvstore.net.v1.Change;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** How a node identifies its callers. */
@Timeout(600)
@ExtendWith(SharedCluster.class)
@LongTest
class CallersIT {
    private final TestCluster cluster;

    CallersIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void aClientCannotFetchTheStoreAsNodesDo() throws Exception {
        Eventually.isTrue(() -> fetchState(cluster.address("n1")) == Status.Code.PERMISSION_DENIED);
    }

    @Test
    void aNodeCanFetchTheStore() {
        ClientInterceptor asNode =
                Authentication.asNodeTo(cluster.node("n1").status().getNode());

        assertThat(fetchState(cluster.address("n1"), asNode)).isEqualTo(Status.Code.OK);
    }

    @Test
    void aCallForAnotherNodeIsRefused() {
        ClientInterceptor asNode =
                Authentication.asNodeTo(cluster.node("n2").status().getNode());

        assertThat(fetchState(cluster.address("n1"), asNode)).isEqualTo(Status.Code.FAILED_PRECONDITION);
    }

    @Test
    void aClientThatSaysItPassesAWriteOnIsServedAsAClient() throws Exception {
        Request passedOn = put("callers/passed-on", "").toBuilder()
                .setForwarded(true)
                .setGroup("none")
                .build();

        assertThat(written(cluster.address(cluster.follower()), passedOn).hasFailure())
                .isFalse();
    }

    @Test
    void clientIsNoNodeWhileOneIsDown(@TempDir Path directory) throws Exception {
        try (TestCluster own = TestCluster.started(3, directory)) {
            own.stop("n3");

            Eventually.isTrue(() -> own.node("n1").status().getHeardCount() == 1);
            assertThat(fetchState(own.address("n1"))).isEqualTo(Status.Code.PERMISSION_DENIED);
        }
    }

    @Test
    void theLogKeepsTheCallerOfAWriteWhateverItClaims(@TempDir Path directory) throws Exception {
        try (TestCluster own = TestCluster.started(3, directory, TestCluster.STABLE)) {
            String leader = own.leader();
            String group = own.node(leader).status().getGroups(0).getGroup();

            written(own.address(own.follower()), put("key", "10.9.8.7"));
            own.stopAll();

            assertThat(writesIn(own.directoryOf(leader).resolve(group), UUID.fromString(group)))
                    .filteredOn(write -> write.getChanges(0).getKind() != Change.Kind.SETTING)
                    .extracting(Write::getCaller)
                    .containsOnly("127.0.0.1");
        }
    }

    private static Status.Code fetchState(String address, ClientInterceptor... interceptors) {
        ManagedChannel channel = Channels.toNode(Address.parse(address), Login.NONE, interceptors);
        try {
            NodeGrpc.newBlockingStub(channel)
                    .fetchState(FetchStateRequest.getDefaultInstance())
                    .forEachRemaining(chunk -> {});
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        } finally {
            channel.shutdownNow();
        }
    }

    private static Request put(String key, String claimedCaller) {
        Change.Builder change = Change.newBuilder().setKey(ByteString.copyFromUtf8(key));
        return Request.newBuilder()
                .setWrite(Write.newBuilder().setCaller(claimedCaller).addChanges(change))
                .build();
    }

    /** Retries while the nodes elect a leader or discover each other. */
    private static Reply written(String address, Request write) throws Exception {
        try (StoreConnection node = StoreConnection.open(address)) {
            return Eventually.present(
                    () -> Optional.of(node.ask(write).get(5, TimeUnit.MINUTES)).filter(Reply::hasWritten));
        }
    }

    private static List<Write> writesIn(Path files, UUID group) throws Exception {
        List<Write> writes = new ArrayList<>();
        StoppedLog.of(files, group, RealDisk.instance())
                .readAfter(
                        LogPosition.NONE,
                        (term, index, entry) ->
                                writes.addAll(LogEntry.parseFrom(entry).getWritesList()));
        return writes;
    }
}
