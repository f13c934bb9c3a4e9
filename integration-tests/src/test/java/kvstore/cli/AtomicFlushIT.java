package kvstore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.state.ClusterVersion;
import kvstore.net.KvClient;
import kvstore.net.Watch;
import kvstore.net.WatchQuery;
import kvstore.ports.FreePorts;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Redis' {@code FLUSHDB} in the processes that users start, as the clients of other nodes and protocols see it. */
class AtomicFlushIT {
    /** Several times as many as a flush in batches deletes at once. */
    private static final int KEYS = 5_000;

    private static final String HOST = "127.0.0.1";

    /** The ports of a local cluster: gRPC at the start of the range, Redis 100 further, and Raft at its end. */
    private static final int PORTS = 210;

    private static final int REDIS = 100;

    @TempDir
    Path directory;

    @Test
    @GateTest
    void serverFlushesAtOneInstant() throws Exception {
        int port = FreePorts.firstOf(2);
        Process server = new KvProcess(directory).start("serve", "--port", "" + port, "--redis-port", "" + (port + 1));
        try (BufferedReader out = server.inputReader(UTF_8)) {
            assertThat(out.readLine()).contains("Serving");

            checkFlush(port, port + 1, port + 1);
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    @LongTest
    void clusterFlushesAtOneInstantBeforeAndAfterShardingAndAFailover() throws Exception {
        int port = FreePorts.firstOf(PORTS);
        try {
            kv("cluster start 4 --port " + port);
            for (int node = 0; node < 4; node++) {
                awaitNewestVersion(port + node);
            }
            checkFlush(port, port + REDIS + 1, port + REDIS + 2);

            kv("cluster balance --shards 3");
            checkFlush(port, port + REDIS + 1, port + REDIS + 2);

            kv("cluster kill n4");
            checkFlush(port, port + REDIS + 1, port + REDIS + 2);
        } finally {
            kv("cluster stop");
        }
    }

    private void kv(String line) throws Exception {
        KvProcess.Ended ended = new KvProcess(directory).kv(line.split(" ", -1));
        assertThat(ended.status()).as("kv %s: %s", line, ended.err()).isZero();
    }

    private static void awaitNewestVersion(int port) throws Exception {
        try (NodeClient node = new NodeClient(HOST + ":" + port)) {
            Eventually.isTrue(() ->
                    node.status(Duration.ofMinutes(1)).getFormat().getRequiredLogVersion() == ClusterVersion.NEWEST);
        }
    }

    private static void checkFlush(int port, int flushingPort, int watchingPort) throws Exception {
        try (KvClient client = KvClient.connect(HOST + ":" + port);
                Redis flushing = new Redis(flushingPort);
                Redis watching = new Redis(watchingPort)) {
            WriteBatch batch = new WriteBatch();
            for (int i = 0; i < KEYS; i++) {
                batch.put(("key" + i).getBytes(UTF_8), new byte[1]);
            }
            client.write(batch);
            assertThat(watching.ask("WATCH key0")).isEqualTo("+OK");
            try (Watch watch = client.watch(WatchQuery.key("key0".getBytes(UTF_8)))) {
                assertThat(watch.next().events()).hasSize(1);

                FutureTask<String> reply = new FutureTask<>(() -> flushing.ask("FLUSHDB"));
                Thread.ofVirtual().start(reply);
                List<Integer> counts = new ArrayList<>();
                while (!reply.isDone()) {
                    counts.add(countKeys(client));
                }
                counts.add(countKeys(client));

                assertThat(reply.get()).isEqualTo("+OK");
                assertThat(counts).isSubsetOf(KEYS, 0).endsWith(0);
                assertThat(watch.next().isReset()).isTrue();
            }
            watching.ask("MULTI");
            watching.ask("SET key0 late");
            assertThat(watching.ask("EXEC")).isEqualTo("*-1");
        }
    }

    private static int countKeys(KvClient client) throws IOException {
        try (Snapshot snapshot = client.snapshot();
                Cursor cursor = snapshot.scan(KeyRange.all())) {
            int count = 0;
            while (cursor.next()) {
                count++;
            }
            return count;
        }
    }

    /** Sends inline commands, and returns the first line of each reply. */
    private static final class Redis implements Closeable {
        private final Socket socket;
        private final BufferedReader replies;

        Redis(int port) throws IOException {
            socket = new Socket(InetAddress.ofLiteral(HOST), port);
            replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        }

        String ask(String command) throws IOException {
            socket.getOutputStream().write((command + "\r\n").getBytes(UTF_8));
            return replies.readLine();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
