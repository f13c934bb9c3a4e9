package kvstore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kvstore.net.KvClient;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code kv follow} and {@code kv promote} as processes: a leader is killed, and returns after the failover. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@LongTest
class StandbyIT {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void endProcesses() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void standbyIsPromotedAndTheOldLeaderIsNotified() throws Exception {
        String port = Integer.toString(FreePorts.one()); // an ephemeral port could be reused while the leader is down
        String old = start("serve", "--data", "shop", "--port", port, "--sync-standbys", "1");
        String reads = start("follow", old, "--data", "copy", "--port", "0");
        try (KvClient client = KvClient.connect(old)) {
            client.put(bytes("k"), bytes("v")); // waits until the standby has it
        }
        try (KvClient reader = KvClient.connect(reads)) {
            assertThat(reader.get(bytes("k"))).isEqualTo(bytes("v"));
        }
        KvProcess kv = new KvProcess(directory);
        assertThat(kv.kv("--connect", reads, "get", "k", "--show", "version").err())
                .contains("this server does not report versions");

        for (Process process : processes) {
            process.destroyForcibly().waitFor(); // SIGKILL
        }
        assertThat(kv.kv("promote", "--data", "copy").status()).isZero();
        String successor = start("serve", "--data", "copy", "--port", "0");

        try (KvClient client = KvClient.connect(successor)) {
            assertThat(client.get(bytes("k"))).isEqualTo(bytes("v"));
        }
        start("serve", "--data", "shop", "--port", port);
        try (KvClient client = KvClient.connect(old)) {
            assertThatThrownBy(
                            () -> Eventually.isTrue(() -> client.get(bytes("k")) == null)) // until it sees the failover
                    .hasMessageContaining(successor + " leads since");
        }
    }

    @Test
    void promotionBesideARunningPrimaryFencesItAndKeepsItsLastWrite() throws Exception {
        String old = start("serve", "--data", "shop", "--port", "0");
        String reads = start("follow", old, "--data", "copy", "--port", "0");
        KvProcess kv = new KvProcess(directory);
        try (KvClient client = KvClient.connect(old)) {
            try (KvClient reader = KvClient.connect(reads)) {
                client.put(bytes("k"), bytes("old"));
                Eventually.isTrue(() -> reader.get(bytes("k")) != null);
            }
            processes.get(1).destroyForcibly().waitFor();
            client.put(bytes("k"), bytes("new"));

            assertThat(kv.kv("promote", "--data", "copy").status()).isZero();

            assertThatThrownBy(() -> client.put(bytes("k"), bytes("lost"))).hasMessageContaining("was replaced");
        }
        try (KvClient client = KvClient.connect(old + "," + start("serve", "--data", "copy", "--port", "0"))) {
            assertThat(client.get(bytes("k"))).isEqualTo(bytes("new"));
        }
    }

    /** Starts a process, and returns the address at the end of its first line. */
    private String start(String... arguments) throws IOException {
        Process process = new KvProcess(directory).start(arguments);
        processes.add(process);
        BufferedReader out = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8));
        String ready = String.valueOf(out.readLine());
        assertThat(ready).contains("127.0.0.1:");
        return ready.substring(ready.lastIndexOf(' ') + 1);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
