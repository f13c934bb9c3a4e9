package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import kvstore.net.Address;
import kvstore.ports.FreePorts;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the operator's manual with real processes, certificates and Prometheus. */
@Timeout(1_800)
@LongTest
class OperatorsFirstDayIT {
    private static final int NODES = 3;
    private static final int LOG_DISTANCE = 200;
    private static final String HOST = "127.0.0.1";
    private static final Pattern QUERY = Pattern.compile("\"expr\": (\".*\")}]");

    @TempDir
    private Path directory;

    private final List<Process> running = new ArrayList<>();
    private int firstPort;

    @AfterEach
    void endAll() throws InterruptedException {
        for (Process process : running) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void threeNodesAreSecuredWatchedBackedUpRecoveredAndRestarted() throws Exception {
        Programs.require("prometheus", "an operator's first day");
        firstPort = FreePorts.firstOf(LOG_DISTANCE + NODES + 1);
        done(new KvProcess(directory), "certs create " + HOST);
        start("n1", "--new --address " + address(0));
        start("n2", "--join " + address(0) + " --address " + address(1));
        start("n3", "--join " + address(0) + " --address " + address(2));

        done(admin(0), "users add shop --write shop: --password-file shop.txt");
        done(shop(1), "put shop:1 before");
        assertThat(shop(2).kv("get", "secret").err())
                .contains("shop may read keys that begin with shop:, not 'secret'");
        assertThat(shop(2).kv("cluster", "status").err()).contains("shop is not an administrator");

        done(admin(0), "backup backups");
        assertThat(Eventually.present(() -> output(admin(0), "cluster status")))
                .contains("364 days")
                .containsPattern("last backup: \\d");
        watchWithPrometheus();

        done(shop(1), "put shop:2 after");
        done(admin(0), "cluster check"); // so the surviving node has the write
        endAll();
        assertThat(done(new KvProcess(directory), "cluster recover --from n1")).contains("nothing was changed");
        done(
                new KvProcess(directory),
                "cluster recover --from n1 --accept-loss --data new --address " + address(NODES));
        Process recovered = start("new", "");
        assertThat(done(shop(NODES), "get shop:2")).contains("after");

        recovered.destroy();
        recovered.waitFor();
        assertThat(done(new KvProcess(directory), "node --check --data new")).contains("2 entries");
        Files.delete(directory.resolve("new.log"));
        running.add(new KvProcess(directory).startShell("exec \"$KV\" node --data new > new.log 2>&1"));
        awaitListening("new");
        assertThat(done(shop(NODES), "get shop:1"))
                .as("the node has remembered its certificates")
                .contains("before");
    }

    private void watchWithPrometheus() throws Exception {
        done(admin(0), "cluster monitoring monitoring");
        done(admin(0), "users add prometheus --password-file monitoring/password");
        Path settings = directory.resolve("monitoring/prometheus.yml");
        Files.writeString(settings, Files.readString(settings).replace("scrape_interval: 15s", "scrape_interval: 2s"));
        String web = HOST + ":" + FreePorts.one();
        running.add(new ProcessBuilder(
                        "prometheus",
                        "--config.file=" + settings,
                        "--web.listen-address=" + web,
                        "--storage.tsdb.path=" + directory.resolve("tsdb"))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("prometheus.log").toFile())
                .start());
        Eventually.isTrue(() -> Address.parse(web).takesConnections() && answers(web, "up == 1") == NODES);

        List<String> queries = QUERY.matcher(Files.readString(directory.resolve("monitoring/dashboard.json")))
                .results()
                .map(found -> JsonParser.parseString(found.group(1)).getAsString())
                .map(query ->
                        query.replace("$cluster", ".+")) // as Grafana would; matches only targets that have the label
                .toList();
        assertThat(queries).hasSize(21);
        for (String query : queries) {
            Eventually.present(
                    () -> Optional.of(answers(web, query)).filter(series -> series > 0), () -> "no data for " + query);
        }
        running.removeLast().destroyForcibly().waitFor();
    }

    /** Returns the number of series that a query matches; 0 while Prometheus starts. */
    private static int answers(String web, String query) throws IOException {
        URI uri =
                URI.create("http://" + web + "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8));
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        if (connection.getResponseCode() == HttpURLConnection.HTTP_UNAVAILABLE) {
            return 0;
        }
        try (InputStream in = connection.getInputStream()) {
            JsonObject answer = JsonParser.parseString(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .getAsJsonObject();
            return answer.getAsJsonObject("data").getAsJsonArray("result").size();
        }
    }

    private Process start(String name, String options) throws Exception {
        Process node = new KvProcess(directory)
                .startShell("exec \"$KV\" node --data %s --certs certs/%s --http-port 0 %s > %s.log 2>&1"
                        .formatted(name, HOST, options, name));
        running.add(node);
        awaitListening(name);
        return node;
    }

    private void awaitListening(String name) throws Exception {
        Path log = directory.resolve(name + ".log");
        Eventually.isTrue(() -> {
            String said = Files.exists(log) ? Files.readString(log) : "";
            assertThat(running.getLast().isAlive()).as(said).isTrue();
            return said.contains(" leads");
        });
    }

    private String address(int node) {
        return HOST + ":" + (firstPort + node);
    }

    private KvProcess admin(int node) {
        return new KvProcess(directory).variable("KV_CONNECT", address(node)).variable("KV_CERTS", "certs/admin");
    }

    private KvProcess shop(int node) throws IOException {
        return admin(node)
                .variable("KV_CERTS", "certs/admin/ca.crt")
                .variable("KV_USER", "shop")
                .variable("KV_PASSWORD", Files.readString(directory.resolve("shop.txt")));
    }

    /** Returns the command's output, or empty if it failed. */
    private static Optional<String> output(KvProcess process, String line) throws IOException, InterruptedException {
        return Optional.of(process.kv(line.split(" ", -1)))
                .filter(ended -> ended.status() == 0)
                .map(KvProcess.Ended::out);
    }

    private static String done(KvProcess process, String line) throws IOException, InterruptedException {
        KvProcess.Ended ended = process.kv(line.split(" ", -1));
        assertThat(ended.status()).as("kv %s: %s", line, ended).isZero();
        return ended.out();
    }
}
