package kvstore.simple.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.operations.Stores.ITERATIONS;
import static kvstore.simple.operations.Stores.PASSWORD;
import static kvstore.simple.operations.Stores.send;
import static kvstore.simple.operations.Stores.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.KeyValueStore;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.server.Client;
import kvstore.simple.server.Command;
import kvstore.simple.server.Reply;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the assembled server over sockets. */
class SimpleOperationsTest {
    /** Puts the keys "a" and "z" on different pages of a backup. */
    private static final int KEYS_BETWEEN = 500;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final BackupFolder folder = new BackupFolder(new SimulatedDisk(), Path.of("/backups"));
    private final Backend backend;
    private final Service service;

    /** The last replies of the client that increments "a" and "z" in turn. */
    private final AtomicLong a = new AtomicLong();

    private final AtomicLong z = new AtomicLong();

    SimpleOperationsTest() throws IOException {
        backend = Backend.of(Stores.open(disk));
        service = new Service(0, 0, PasswordHash.of(PASSWORD, ITERATIONS), backend, folder);
    }

    @AfterEach
    void stop() throws Exception {
        service.stop();
    }

    @Test
    void backupDuringWritesRestoresOneMoment() throws Exception {
        for (int key = 0; key < KEYS_BETWEEN; key++) {
            send(backend.commands(), "SET", "m" + key, key);
        }
        var _ = startWriter();

        try (Client client = loggedIn()) {
            for (int round = 0; round < 10; round++) {
                long acknowledged = z.get();
                assertThat(send(client, "BACKUP", round)).isEqualTo(new Reply.Int(KEYS_BETWEEN + 2));

                Backend empty = Backend.of(Stores.open(new SimulatedDisk()));
                send(new Backups(empty.commands(), empty.source(), folder), "RESTORE", round);
                Map<String, String> restored = text(empty.source().copy());
                long restoredZ = Long.parseLong(restored.getOrDefault("z", "absent"));
                assertThat(restoredZ).isGreaterThanOrEqualTo(acknowledged);
                assertThat(Long.parseLong(restored.getOrDefault("a", "absent"))).isBetween(restoredZ, restoredZ + 1);
            }
        }
    }

    @Test
    void everyExecutedWriteIsAcknowledgedAcrossAShutdown() throws Exception {
        FutureTask<String> writer = startWriter();

        assertThat(service.stop()).isTrue();

        String end = writer.get();
        try (KeyValueStore reopened = Stores.open(disk)) {
            assertThat(reopened.get(bytes("a"))).as("a, after: %s", end).isEqualTo(bytes(a.toString()));
            assertThat(reopened.get(bytes("z"))).as("z, after: %s", end).isEqualTo(bytes(z.toString()));
        }
    }

    @Test
    void noCommandBypassesTheLogin() throws IOException {
        try (Client client = new Client(service.port())) {
            for (String name : List.of("GET", "INFO", "BACKUP", "RESTORE")) {
                assertThat(send(client, name, "monday")).isEqualTo(Login.NO_AUTH);
            }
            Command set = Command.of("SET", "a", 1);
            assertThat(client.handle(new Peers("guess").wrap(set))).isInstanceOf(Reply.Failure.class);
            assertThat(backend.source().copy()).isEmpty();
            assertThat(client.handle(backend.peers().wrap(set))).isEqualTo(Reply.ok());
        }
    }

    @Test
    void metricsAreServedOverHttp() throws IOException {
        try (Client client = loggedIn()) {
            send(client, "SET", "a", 1);
        }

        URI page = URI.create("http://localhost:" + service.metricsPort() + "/metrics");
        try (InputStream in = page.toURL().openStream()) {
            assertThat(new String(in.readAllBytes(), UTF_8).lines())
                    .contains("store_commands_total{command=\"SET\"} 1", "store_latency_seconds_count 1");
        }
    }

    /** Increments "a" and "z" until a command fails. The task returns that failure's message. */
    private FutureTask<String> startWriter() throws Exception {
        Client client = loggedIn();
        FutureTask<String> writer = new FutureTask<>(() -> {
            try (client) {
                while (true) {
                    a.set(send(client, "INCR", "a").as(Reply.Int.class).value());
                    z.set(send(client, "INCR", "z").as(Reply.Int.class).value());
                }
            } catch (IOException e) {
                return e.toString();
            }
        });
        new Thread(writer).start();
        Eventually.isTrue(() -> z.get() > 0 || writer.isDone());
        return writer;
    }

    private Client loggedIn() throws IOException {
        Client client = new Client(service.port());
        assertThat(send(client, "AUTH", PASSWORD)).isEqualTo(Reply.ok());
        return client;
    }
}
