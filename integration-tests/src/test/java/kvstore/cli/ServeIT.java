package kvstore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.net.KvClient;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code kv serve} as a process, and commands that connect to it. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@LongTest
class ServeIT {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @Test
    void aServerSaysWhenItIsReadyAndClosesItsStoreWhenItIsTerminated() throws Exception {
        Process server = new KvProcess(directory).start("serve", "--port", "0");
        try (BufferedReader out = new BufferedReader(new InputStreamReader(server.getInputStream(), UTF_8))) {
            String ready = out.readLine();
            assertThat(ready).startsWith("🚀 Serving ./data at 127.0.0.1:");
            String address = ready.substring(ready.lastIndexOf(' ') + 1);
            KvProcess kv = new KvProcess(directory);
            assertThat(kv.kv("--connect", address, "put", "k", "v").err()).isEmpty();
            assertThat(kv.kv("get", "k").err()).contains("is already open in process");

            server.toHandle().destroy(); // SIGTERM; Process.destroy() would also close the streams
            assertThat(server.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(server.getErrorStream().readAllBytes())
                    .asString(UTF_8)
                    .isEqualTo("kv: shutting down; completing the requests in flight\nkv: closed ./data\n");

            assertThat(kv.kv("get", "k").out()).isEqualTo("v");
            assertThat(kv.kv("verify").status()).isZero();
        } finally {
            server.destroyForcibly();
        }
    }

    @Test
    void serverNamesItsEngineAfterTheWeek() throws Exception {
        Process server = new KvProcess(directory).start("serve", "-e", "week2", "--port", "0");
        try (BufferedReader out = new BufferedReader(new InputStreamReader(server.getInputStream(), UTF_8))) {
            String ready = out.readLine();
            try (KvClient client = KvClient.connect(ready.substring(ready.lastIndexOf(' ') + 1))) {
                assertThat(client.engine()).isEqualTo("week2");
            }
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void terminatedElectedLeaderYieldsToTheNext() throws Exception {
        Process server = new KvProcess(directory).start("serve", "--port", "0");
        try (BufferedReader out = new BufferedReader(new InputStreamReader(server.getInputStream(), UTF_8))) {
            String ready = out.readLine();
            String address = ready.substring(ready.lastIndexOf(' ') + 1);
            KvProcess kv = new KvProcess(directory);
            Process leader = kv.start("--connect", address, "elect", "office", "--value", "me");
            try (BufferedReader said = new BufferedReader(new InputStreamReader(leader.getInputStream(), UTF_8))) {
                assertThat(said.readLine()).startsWith("leading");

                leader.toHandle().destroy(); // SIGTERM
                assertThat(leader.waitFor(1, TimeUnit.MINUTES)).isTrue();
            } finally {
                leader.destroyForcibly();
            }

            assertThat(kv.kv("--connect", address, "get", "office").err()).contains("key not found");
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void nodeAwaitingPeersDoesNotBlockBootAndNamesThem() throws Exception {
        Path told = Files.createFile(directory.resolve("told"));
        Path program = Files.createDirectories(directory.resolve("bin")).resolve("systemd-notify");
        Files.writeString(program, "#!/bin/sh\necho \"$@\" >> " + told + "\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        String away = "127.0.0.1:" + FreePorts.one();
        Process node = new KvProcess(directory)
                .variable("NOTIFY_SOCKET", directory.resolve("socket").toString())
                .variable("PATH", program.getParent() + ":" + System.getenv("PATH"))
                .variable("KV_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Dkv.ready.seconds=0")
                .start("node", "--join", away);
        try {
            Eventually.isTrue(() -> Files.readAllLines(told).contains("--ready")
                    && Files.readString(told).contains(away));
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    /** Replaces the systemd notifier with a stub that records its arguments. */
    @Test
    void clientsOfRedisUseTheSameStoreAndSystemdLearnsWhenTheyCan() throws Exception {
        Path program = Files.createDirectories(directory.resolve("bin")).resolve("systemd-notify");
        Files.writeString(program, "#!/bin/sh\necho \"$@\" > " + directory.resolve("told") + "\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        Process server = new KvProcess(directory)
                .variable("NOTIFY_SOCKET", directory.resolve("socket").toString())
                .variable("PATH", program.getParent() + ":" + System.getenv("PATH"))
                .start("serve", "--port", "0", "--redis-port", "0");
        try (BufferedReader out = new BufferedReader(new InputStreamReader(server.getInputStream(), UTF_8))) {
            Matcher ready = Pattern.compile("🚀 Serving ./data at (.+:\\d+), and to Redis clients at 127.0.0.1:(\\d+)")
                    .matcher(out.readLine());
            assertThat(ready.matches()).isTrue();
            KvProcess kv = new KvProcess(directory);
            assertThat(kv.kv("--connect", ready.group(1), "put", "k", "v").err())
                    .isEmpty();

            try (Socket redis = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(ready.group(2)))) {
                redis.getOutputStream().write("GET k\r\nQUIT\r\n".getBytes(UTF_8));

                assertThat(redis.getInputStream().readAllBytes())
                        .asString(UTF_8)
                        .isEqualTo("$1\r\nv\r\n+OK\r\n");
            }
            Eventually.isTrue(() -> directory.resolve("told").toFile().length() > 0);
            assertThat(directory.resolve("told")).hasContent("--ready");
        } finally {
            server.destroyForcibly().waitFor();
        }
    }
}
