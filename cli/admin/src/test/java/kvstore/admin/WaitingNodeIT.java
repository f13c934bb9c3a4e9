package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import kvstore.StoreOptions;
import kvstore.cli.Run;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node that starts before its peers, since service managers start nodes in any order. */
@Timeout(600)
@LongTest
class WaitingNodeIT {
    @TempDir
    private Path directory;

    @Test
    void aNodeThatComesBeforeTheOthersWaitsForThem() throws Exception {
        Member first = Member.newBuilder()
                .setId(NodeName.newId("n1"))
                .setAddress("127.0.0.1:" + FreePorts.one())
                .setLogAddress("127.0.0.1:" + FreePorts.one())
                .build();
        String address = "127.0.0.1:" + FreePorts.one();
        String logAddress = "127.0.0.1:" + FreePorts.one();
        Run run = new Run(directory.resolve("n2")).variable("KV_ENGINE", "").variable("KV_DURABILITY", "");
        int httpPort = FreePorts.one();
        Thread second = new Thread(() -> run.kv(
                "node",
                "--join",
                first.getAddress(),
                "--address",
                address,
                "--log-address",
                logAddress,
                "--http-port",
                Integer.toString(httpPort)));
        second.start();
        run.awaitOutput("waiting: no server answers at " + first.getAddress());
        assertThat(httpStatus(httpPort, "/livez")).as("/livez while waiting").isEqualTo(200);
        assertThat(httpStatus(httpPort, "/readyz")).as("/readyz while waiting").isEqualTo(503);
        assertThat(httpStatus(httpPort, "/metrics"))
                .as("/metrics while waiting")
                .isEqualTo(503);

        Path home = directory.resolve("n1");
        ClusterNode.create(home, UUID.randomUUID(), UUID.randomUUID(), first, List.of(first), RealDisk.instance());
        try (ClusterNode node = ClusterNode.start(home, StoreOptions.defaults())) {
            Eventually.isTrue(() -> node.status().getGroups(0).getMembersCount() == 2);
            run.awaitOutput("node n2 listens on " + address);
            Eventually.isTrue(() -> httpStatus(httpPort, "/readyz") == 200);
            assertThat(httpStatus(httpPort, "/metrics")).isEqualTo(200);
            second.interrupt(); // stops the command; a real process is never interrupted
            second.join();
        }
    }

    private static int httpStatus(int port, String path) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + port + path).toURL().openConnection(Proxy.NO_PROXY);
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    @Test
    void aNodeWhoseRedisPortIsTakenDoesNotSayThatItIsReady() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Run run = new Run(directory).variable("KV_ENGINE", "").variable("KV_DURABILITY", "");
            String taken = Integer.toString(other.getLocalPort());
            String address = "127.0.0.1:" + FreePorts.one();
            String logAddress = "127.0.0.1:" + FreePorts.one();

            assertThat(run.kv(
                            "node", "--new", "--address", address, "--log-address", logAddress, "--redis-port", taken))
                    .isEqualTo(4);
            assertThat(run.errors()).startsWith("kv: port " + taken + " is in use");
            assertThat(run.output()).isEmpty();
        }
    }
}
