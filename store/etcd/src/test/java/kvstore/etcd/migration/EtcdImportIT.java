package kvstore.etcd.migration;

import static kvstore.etcd.testing.Requests.all;
import static kvstore.etcd.testing.Requests.describe;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.grant;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.revoke;
import static kvstore.etcd.testing.Requests.txn;
import static kvstore.etcd.testing.Requests.watch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.node.TestCluster;
import kvstore.etcd.testing.EtcdClient;
import kvstore.etcd.testing.EtcdCluster;
import kvstore.etcd.testing.RealEtcd;
import kvstore.etcd.testing.WatchClient;
import kvstore.etcd.v3.RangeResponse;
import kvstore.io.RealDisk;
import kvstore.ports.FreePorts;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports of a real etcd. */
@LongTest
class EtcdImportIT {
    @TempDir
    Path directory;

    private EtcdImport.Result importFrom(SourceEtcd.Options options, EtcdImport.Progress progress) throws IOException {
        return importFrom(SourceEtcd.connect(options, RealDisk.instance()), progress);
    }

    private EtcdImport.Result importFrom(SourceEtcd source, EtcdImport.Progress progress) throws IOException {
        try (source;
                RestoredNodeBuilder cluster = RestoredNodeBuilder.begin(
                        directory.resolve("n1"), TestCluster.newMember("n1"), TestCluster.options())) {
            EtcdImport.Result result = EtcdImport.run(source, cluster, progress);
            assertThat(cluster.hasExtension()).isTrue();
            var _ = cluster.finish();
            return result;
        }
    }

    @Test
    void keysKeepTheirRevisionsAndLeasesAndWatchesResume() throws Exception {
        try (RealEtcd etcd = RealEtcd.start(directory);
                EtcdClient source = EtcdClient.to(etcd.url())) {
            source.call(
                    grant(1, 600),
                    grant(2, 300),
                    put("a", "1"),
                    put("a", "2"),
                    put("b", "1").setLease(1));
            for (int i = 0; i < 200; i++) {
                source.call(txn(put("p/" + i, "x"), put("q/" + i, "x".repeat(i == 100 ? 1_400_000 : i))));
            }
            RangeResponse before = source.range(all());

            EtcdImport.Result result = importFrom(SourceEtcd.Options.of(etcd.url()), (done, total) -> {});

            assertThat(result)
                    .isEqualTo(new EtcdImport.Result(402, 2, before.getHeader().getRevision(), Optional.empty()));
            try (EtcdCluster cluster = EtcdCluster.continued(directory);
                    WatchClient watches = cluster.leader().client().watches()) {
                EtcdClient target = cluster.leader().client();
                assertThat(target.range(all()).getKvsList().equals(before.getKvsList()))
                        .isTrue();
                long id = watches.create(watch("b")
                                .setStartRevision(result.revision() + 1)
                                .setPrevKv(true))
                        .getWatchId();
                target.call(revoke(2), revoke(1));
                assertThat(describe(watches.await(id, 1)))
                        .containsExactly((result.revision() + 2) + ": b deleted (was 1)");
            }
        }
    }

    @Test
    void writeDuringTheImportFailsItAndLeavesNothing() throws Exception {
        try (RealEtcd etcd = RealEtcd.start(directory);
                EtcdClient source = EtcdClient.to(etcd.url())) {
            source.call(put("a", "1"));

            assertThatThrownBy(() -> importFrom(
                            SourceEtcd.Options.of(etcd.url()), (done, total) -> source.call(put("late", "1"))))
                    .hasMessageContaining("'late' was changed during the import");

            assertThat(directory.resolve("n1")).isEmptyDirectory();
        }
    }

    @Test
    void writeWhileTheLeasesAreReadFailsTheImport() throws Exception {
        try (RealEtcd etcd = RealEtcd.start(directory);
                EtcdClient client = EtcdClient.to(etcd.url())) {
            client.call(grant(1, 600));
            ClientInterceptor lateWriter = new ClientInterceptor() {
                @Override
                public <Q, R> ClientCall<Q, R> interceptCall(
                        MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
                    if ("LeaseTimeToLive".equals(method.getBareMethodName())) {
                        client.call(put("late", "1"));
                    }
                    return next.newCall(method, options);
                }
            };
            ManagedChannel channel = NettyChannelBuilder.forAddress(new InetSocketAddress(
                            InetAddress.getLoopbackAddress(),
                            EtcdClient.addressOf(etcd.url()).port()))
                    .usePlaintext()
                    .intercept(lateWriter)
                    .build();

            assertThatThrownBy(() -> importFrom(new SourceEtcd(etcd.url(), channel), (done, total) -> {}))
                    .hasMessageContaining("'late' was changed during the import");
        }
    }

    @Test
    void leaseThatEndsDuringTheImportEndsInTheNewClusterToo() throws Exception {
        try (RealEtcd etcd = RealEtcd.start(directory);
                EtcdClient source = EtcdClient.to(etcd.url())) {
            source.call(grant(1, 600), put("a", "1").setLease(1));

            importFrom(
                    SourceEtcd.Options.of(etcd.url()), (done, total) -> source.call(done == 1 ? revoke(1) : get("a")));
        }
        try (EtcdCluster cluster = EtcdCluster.continued(directory)) {
            EtcdClient target = cluster.leader().client();
            Eventually.isTrue(() -> target.range(all()).getCount() == 0);
        }
    }

    @Test
    void etcdWithItsOwnAuthorityAndRsaKeysIsRead() throws Exception {
        Programs.require("openssl", "the import with TLS");
        Programs.run(
                directory,
                "sh",
                "-c",
                "openssl genrsa -traditional -out key.pem 2048 && openssl req -x509 -key key.pem"
                        + " -days 1 -subj /CN=etcd -addext subjectAltName=IP:127.0.0.1 -out cert.pem");
        Path certificate = directory.resolve("cert.pem");
        Path key = directory.resolve("key.pem");
        try (RealEtcd etcd = RealEtcd.start(
                directory,
                "--cert-file=" + certificate,
                "--key-file=" + key,
                "--trusted-ca-file=" + certificate,
                "--client-cert-auth")) {
            SourceEtcd.Options options = new SourceEtcd.Options(
                    etcd.url(), Optional.of(certificate), Optional.of(certificate), Optional.of(key), Optional.empty());

            assertThat(importFrom(options, (done, total) -> {}).revision()).isOne();
        }
    }

    @Test
    void unreachableEtcdIsNamed() throws Exception {
        String url = "http://127.0.0.1:" + FreePorts.one();

        assertThatThrownBy(() -> importFrom(SourceEtcd.Options.of(url), (done, total) -> {}))
                .hasMessageContaining("cannot read from etcd at " + url);
    }
}
