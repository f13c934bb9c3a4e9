package kvstore.cli;

import static kvstore.cli.Kubernetes.metadata;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs Kubernetes on three nodes with TLS. The steps share one control plane and build on each other. The API server
 * first runs without its cache, so that every page and watch reaches the store.
 */
@LongTest
@Timeout(900)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubernetesIT {
    private static final String MAPS = "/api/v1/namespaces/shop/configmaps";
    private static final String EVENTS = "/api/v1/namespaces/shop/events";
    private static final int COUNT = 120;

    @TempDir
    static Path directory;

    @AutoClose
    private static EtcdNodes nodes;

    @AutoClose
    private static Kubernetes kubernetes;

    private static String firstVersion;
    private static long eventsCreatedNanos;

    @BeforeAll
    static void start() throws Exception {
        Kubernetes.require();
        nodes = new EtcdNodes(directory, "--secure");
        nodes.kv("users", "add", "kubernetes", "--etcd-write-all");
        nodes.kv("certs", "user", "kubernetes", "--dir", "cluster/certs");
        kubernetes = new Kubernetes(directory, directory.resolve("cluster/certs"), nodes.endpoints("https://"));
        kubernetes.startServer("--watch-cache=false", "--etcd-compaction-interval=0");
        kubernetes.kubectl("create", "namespace", "shop");
        firstVersion = metadata(kubernetes.get(MAPS), "resourceVersion");
        eventsCreatedNanos = System.nanoTime();
        for (int i = 0; i < 5; i++) {
            create(EVENTS, "{\"metadata\":{\"name\":\"e" + i + "\"},\"involvedObject\":{\"namespace\":\"shop\"}}");
        }
    }

    private static String configMap(String name) {
        return "{\"metadata\":{\"name\":\"" + name + "\"},\"data\":{\"v\":\"" + "x".repeat(1_000) + "\"}}";
    }

    /** Retries as a controller does. After an attempt with an unknown outcome, the object may exist already. */
    private static void create(String path, String object) throws Exception {
        kubernetes.await(() ->
                Set.of(201, 409).contains(kubernetes.call("POST", path, object).status()));
    }

    private static List<String> names(JsonObject list) {
        return list.getAsJsonArray("items").asList().stream()
                .map(item -> metadata(item, "name"))
                .toList();
    }

    private static List<String> allNames() {
        return IntStream.range(0, COUNT).mapToObj(i -> "m" + (1_000 + i)).toList();
    }

    @Test
    @Order(1)
    void runningWatchSeesEveryObjectOnceWhileTheLeaderIsKilled() throws Exception {
        try (Stream<String> events = kubernetes.watch(MAPS, firstVersion)) {
            CompletableFuture<String> killed = null;
            for (String name : allNames()) {
                if (name.endsWith("020")) {
                    killed = CompletableFuture.supplyAsync(KubernetesIT::killLeader);
                } else if (name.endsWith("100")) {
                    Objects.requireNonNull(killed).join();
                }
                create(MAPS, configMap(name));
            }

            assertThat(events.limit(COUNT).toList())
                    .isEqualTo(allNames().stream().map(name -> "ADDED " + name).toList());
        }
        nodes.kv("cluster", "restart");
    }

    private static String killLeader() {
        try {
            return nodes.kv("cluster", "kill", "leader");
        } catch (IOException | InterruptedException e) {
            throw new CompletionException(e);
        }
    }

    @Test
    @Order(2)
    void pagesShowOneMomentAlthoughTheObjectsChange() throws Exception {
        JsonObject page = kubernetes.get(MAPS + "?limit=25");
        List<String> listed = new ArrayList<>(names(page));
        kubernetes.call("DELETE", MAPS + "/m1100", "").json();
        create(MAPS, configMap("m1050a"));

        while (!metadata(page, "continue").isEmpty()) {
            assertThat(metadata(page, "remainingItemCount")).isEqualTo("" + (COUNT - listed.size()));
            page = kubernetes.get(MAPS + "?limit=25&continue=" + metadata(page, "continue"));
            listed.addAll(names(page));
        }

        assertThat(listed).isEqualTo(allNames());
    }

    @Test
    @Order(3)
    void staleUpdateIsRefused() throws Exception {
        JsonObject read = kubernetes.get(MAPS + "/m1000");
        read.getAsJsonObject("data").addProperty("v", "first");
        kubernetes.call("PUT", MAPS + "/m1000", read.toString()).json();
        read.getAsJsonObject("data").addProperty("v", "second");

        assertThat(kubernetes.call("PUT", MAPS + "/m1000", read.toString()).status())
                .isEqualTo(409);
    }

    @Test
    @Order(4)
    void eventsExpireButNotEarly() throws Exception {
        try (Stream<String> events = kubernetes.watch(EVENTS, firstVersion)) {
            assertThat(events.filter(event -> event.startsWith("DELETED"))
                            .limit(5)
                            .toList())
                    .hasSize(5);
        }

        assertThat(Duration.ofNanos(System.nanoTime() - eventsCreatedNanos)).isGreaterThan(Kubernetes.EVENT_TTL);
    }

    @Test
    @Order(5)
    void consistentListsComeFromTheCacheThroughProgressRequests() throws Exception {
        kubernetes.startServer("--etcd-compaction-interval=3s");

        for (int i = 0; i < 10; i++) {
            JsonElement written = kubernetes
                    .call("POST", "/api/v1/namespaces/shop/secrets", "{\"metadata\":{\"name\":\"s" + i + "\"}}")
                    .json();
            assertThat(Long.parseLong(metadata(kubernetes.get(MAPS), "resourceVersion")))
                    .isGreaterThanOrEqualTo(Long.parseLong(metadata(written, "resourceVersion")));
        }

        assertThat(kubernetes.call("GET", "/metrics", "").body().lines())
                .anyMatch(line -> line.matches(
                        "apiserver_watch_cache_consistent_read_total.*fallback=.false.*configmaps.*success=.true.*"));
    }

    @Test
    @Order(6)
    void oldListsAndWatchesAreGoneAfterACompaction() throws Exception {
        kubernetes.await(() -> kubernetes
                        .call("GET", EVENTS + "?resourceVersionMatch=Exact&resourceVersion=" + firstVersion, "")
                        .status()
                == 410);

        try (Stream<String> events = kubernetes.watch(EVENTS, firstVersion)) {
            assertThat(events.findFirst()).hasValue("ERROR 410");
        }
    }

    @Test
    @Order(7)
    void cacheForgetsWhatARestoreHasUndone() throws Exception {
        List<String> backedUp = names(kubernetes.get(MAPS));
        nodes.kv("backup", "backups");
        create(MAPS, configMap("undone"));
        kubernetes.await(
                () -> names(kubernetes.get(MAPS + "?resourceVersion=0")).contains("undone"));

        nodes.kv("cluster", "stop");
        nodes.kv("restore", "backups", "--data", "restored/n1", "--address", nodes.address());
        Programs.run(directory, "cp", "-r", "cluster/certs", "restored/certs");
        nodes.start("restored");

        kubernetes.await(() -> {
            Kubernetes.Response cached = kubernetes.call("GET", MAPS + "?resourceVersion=0", "");
            return cached.status() == 200 && names(cached.json()).equals(backedUp);
        });
    }

    @Test
    @Order(8)
    void controllersRollOutADeploymentOnTheRestoredCluster() throws Exception {
        kubernetes.await(() -> kubernetes.call("GET", "/readyz", "").status() == 200);
        kubernetes.startControllers();

        create(
                "/apis/apps/v1/namespaces/shop/deployments",
                kubernetes.kubectl(
                        "create",
                        "deployment",
                        "web",
                        "--image=none",
                        "--replicas=10",
                        "--dry-run=client",
                        "-o",
                        "json"));

        kubernetes.await(() -> kubernetes
                        .call("GET", "/api/v1/namespaces/shop/pods", "")
                        .body()
                        .split("\"generateName\":\"web-", -1)
                        .length
                == 11);
        assertThat(kubernetes.serverLog()).doesNotContain("PrevKv=nil", "Observed a panic");
    }
}
