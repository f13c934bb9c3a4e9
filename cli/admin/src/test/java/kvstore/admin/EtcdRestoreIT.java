package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import kvstore.StoreOptions;
import kvstore.cli.Run;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.v1.Member;
import kvstore.etcd.server.EtcdServer;
import kvstore.etcd.v3.DeleteRangeRequest;
import kvstore.etcd.v3.KVGrpc;
import kvstore.etcd.v3.LeaseGrantRequest;
import kvstore.etcd.v3.LeaseGrpc;
import kvstore.etcd.v3.LeaseRevokeRequest;
import kvstore.etcd.v3.PutRequest;
import kvstore.etcd.v3.RangeRequest;
import kvstore.io.RealDisk;
import kvstore.net.Address;
import kvstore.net.link.Channels;
import kvstore.net.link.Encryption;
import kvstore.ports.FreePorts;
import kvstore.production.node.Supervision;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A restore either writes the selected keys of the etcd API, or fails, unless it is told to leave them out. */
@LongTest
@Timeout(300)
class EtcdRestoreIT {
    private static final ByteString FIRST = ByteString.copyFromUtf8("/");
    private static final ByteString END = ByteString.copyFromUtf8("0");

    private final Supervision supervision = new Supervision(Encryption.NONE);

    @TempDir
    private Path directory;

    private ClusterNode node;
    private EtcdServer server;
    private ManagedChannel channel;
    private Run run;
    private String backups;

    @BeforeEach
    void backUpAndDeleteAll() throws IOException {
        Member self = Member.newBuilder()
                .setId("n1-000001")
                .setAddress("127.0.0.1:" + FreePorts.one())
                .setLogAddress("127.0.0.1:" + FreePorts.one())
                .build();
        Path home = directory.resolve("n1");
        ClusterNode.create(home, UUID.randomUUID(), UUID.randomUUID(), self, List.of(self), RealDisk.instance());
        node = ClusterNode.start(home, StoreOptions.defaults());
        server = EtcdServer.start(node, supervision, 0);
        channel = Channels.toOtherProduct(
                Address.parse(URI.create(server.url()).getAuthority()), InsecureChannelCredentials.create());
        run = new Run(directory.resolve("data")).variable("KV_CONNECT", node.address());
        backups = directory.resolve("backups").toString();
        succeeds("etcd", "enable");
        for (long lease = 1; lease <= 2; lease++) {
            var _ = LeaseGrpc.newBlockingStub(channel)
                    .leaseGrant(LeaseGrantRequest.newBuilder()
                            .setID(lease)
                            .setTTL(3_600)
                            .build());
        }
        put("/config/deleted", "old", 0);
        put("/config/leased", "old", 1);
        put("/config/rewritten", "old", 2);
        put("/config/revoked", "old", 2);
        put("/other", "old", 0);
        succeeds("backup", backups);
        var _ = KVGrpc.newBlockingStub(channel)
                .deleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(FIRST)
                        .setRangeEnd(END)
                        .build());
    }

    @AfterEach
    void stop() throws IOException {
        channel.shutdownNow();
        server.close();
        supervision.close();
        node.close();
    }

    @Test
    void missingKeysWithThePrefixReturnUnlessTheirLeaseHasEnded() {
        put("/config/rewritten", "new", 0);
        var _ = LeaseGrpc.newBlockingStub(channel)
                .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(2).build());

        succeeds("restore", backups, "--prefix", "/config/");

        assertThat(keys()).containsExactly("/config/deleted=old 0", "/config/leased=old 1", "/config/rewritten=new 0");
        assertThat(run.output())
                .contains("In the etcd API: 2 entries restored; 1 entry already present and left unchanged;"
                        + " 1 entry expired");
    }

    @Test
    void releasedLockDoesNotReturnAlthoughItsLeaseLives() {
        put("/lock/1", "", 1);
        put("/lock/2", "", 2);
        succeeds("backup", backups);
        var _ = KVGrpc.newBlockingStub(channel)
                .deleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("/lock/1"))
                        .build());

        succeeds("restore", backups, "--prefix", "/lock/");

        assertThat(keys()).containsExactly("/lock/2= 2");
        assertThat(run.output()).contains("API: 0 entries restored; 1 entry already present", "1 entry expired");
    }

    @Test
    void allKeysReturnOnlyIfTheyAreAskedFor() {
        assertThat(run.kv("restore", backups, "--yes")).isEqualTo(2);
        assertThat(run.errors()).contains("nothing was restored", "--with-etcd", "--without-etcd");
        assertThat(run.kv("restore", backups, "--with-etcd", "--without-etcd")).isEqualTo(2);
        succeeds("restore", backups, "--without-etcd");
        assertThat(keys()).isEmpty();

        succeeds("restore", backups, "--with-etcd");
        assertThat(keys()).hasSize(5);
    }

    @Test
    void restoreFailsWithoutTheEtcdPortOnlyIfItNeedsIt() {
        server.close();

        assertThat(run.kv("restore", backups, "--prefix", "/config/")).isNotZero();
        assertThat(run.errors()).contains("cannot restore the keys of the etcd API", "--without-etcd");
        succeeds("restore", backups, "--prefix", "shop:");
    }

    @Test
    void newClusterIsNotCreatedWithoutTheEtcdKeysOfItsPrefixUnlessAsked() {
        Run offline = new Run(directory.resolve("data"));
        Path next = directory.resolve("next");

        assertThat(offline.kv("restore", backups, "--prefix", "/config/", "--data", next.toString()))
                .isEqualTo(2);
        assertThat(offline.errors()).contains("nothing was restored", "--without-etcd");
        assertThat(next).doesNotExist();
        assertThat(offline.kv("restore", backups, "--prefix", "/config/", "--data", next.toString(), "--without-etcd"))
                .as(offline::errors)
                .isZero();
    }

    private void succeeds(String... words) {
        assertThat(run.kv(words)).as(run::errors).isZero();
    }

    private void put(String key, String value, long lease) {
        var _ = KVGrpc.newBlockingStub(channel)
                .put(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFromUtf8(value))
                        .setLease(lease)
                        .build());
    }

    /** Returns each key with its value and lease. */
    private List<String> keys() {
        return KVGrpc.newBlockingStub(channel)
                .range(RangeRequest.newBuilder().setKey(FIRST).setRangeEnd(END).build())
                .getKvsList()
                .stream()
                .map(pair ->
                        pair.getKey().toStringUtf8() + "=" + pair.getValue().toStringUtf8() + " " + pair.getLease())
                .toList();
    }
}
