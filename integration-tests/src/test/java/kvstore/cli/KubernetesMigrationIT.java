package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.ports.FreePorts;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Moves a Kubernetes control plane from etcd to this store and back through snapshot files, as in the manual. */
@LongTest
@Timeout(900)
class KubernetesMigrationIT {
    /** The kinds that a starting API server leaves unchanged; it does renew its own lease, for example. */
    private static final String KINDS =
            "namespaces,configmaps,secrets,services,deployments,replicasets,pods,events,priorityclasses";

    @TempDir
    Path directory;

    @Test
    void objectsAreIdenticalAfterMovingFromEtcdAndBack() throws Exception {
        Kubernetes.require();
        try (EtcdNodes nodes = EtcdNodes.unstarted(new KvProcess(directory));
                Daemons daemons = new Daemons(directory)) {
            nodes.kv("certs", "create", "127.0.0.1", "--dir", "certs");
            String url = nodes.endpoints("http://").get(0); // each store in turn listens here
            try (Kubernetes kubernetes = new Kubernetes(directory, directory.resolve("certs"), List.of(url))) {
                startEtcd(daemons, "original", url);
                kubernetes.startServer("--event-ttl=1h");
                deploy(kubernetes, "first");
                Saved inEtcd = stopAndSave(kubernetes, url, "etcd.db");
                daemons.kill("original");

                nodes.kv("etcd", "import", "etcd.db", "--data", "cluster/n1", "--address", nodes.address());
                nodes.start("cluster");
                startAndCompare(kubernetes, url, inEtcd);
                deploy(kubernetes, "second");
                Saved inStore = stopAndSave(kubernetes, url, "kv.db");
                nodes.kv("cluster", "stop");

                Programs.run(
                        directory, Programs.etcd("etcdutl"), "snapshot", "restore", "kv.db", "--data-dir=restored");
                startEtcd(daemons, "restored", url);
                startAndCompare(kubernetes, url, inStore);
                deploy(kubernetes, "third");
            }
        }
    }

    private static void startEtcd(Daemons daemons, String name, String url) throws Exception {
        daemons.start(
                name,
                List.of(
                        Programs.etcd("etcd"),
                        "--data-dir=" + name,
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--listen-peer-urls=http://127.0.0.1:" + FreePorts.one()));
        daemons.await(name, () -> daemons.log(name).contains("ready to serve client requests"));
    }

    /** Fills a namespace. The controllers add history and leased events, and the last change is a deletion. */
    private static void deploy(Kubernetes kubernetes, String namespace) throws Exception {
        kubernetes.startControllers();
        kubernetes.kubectl("create", "namespace", namespace);
        kubernetes.kubectl(
                "-n", namespace, "create", "secret", "generic", "large", "--from-literal=v=" + "x".repeat(50_000));
        kubernetes.kubectl("-n", namespace, "create", "configmap", "deleted");
        kubernetes.kubectl("-n", namespace, "create", "deployment", "web", "--image=none", "--replicas=5");
        String path = "/api/v1/namespaces/" + namespace;
        kubernetes.await(
                () -> kubernetes.get(path + "/pods").getAsJsonArray("items").size() == 5
                        && !kubernetes
                                .get(path + "/events")
                                .getAsJsonArray("items")
                                .isEmpty());
        kubernetes.stopControllers();
        kubernetes.kubectl("-n", namespace, "delete", "configmap", "deleted");
    }

    /** The objects as Kubernetes shows them, and the response to a read of all keys. */
    private record Saved(String objects, JsonObject range) {}

    private Saved stopAndSave(Kubernetes kubernetes, String url, String file) throws Exception {
        String objects = objects(kubernetes);
        kubernetes.stopServer();
        Programs.run(directory, Programs.etcd("etcdctl"), "--endpoints=" + url, "snapshot", "save", file);
        return new Saved(objects, allKeys(url));
    }

    private void startAndCompare(Kubernetes kubernetes, String url, Saved saved) throws Exception {
        JsonObject range = allKeys(url);
        // As text, because Gson compares numbers such as lease IDs as doubles.
        assertThat(range.get("kvs").toString())
                .contains("\"lease\"")
                .isEqualTo(saved.range.get("kvs").toString());
        assertThat(revision(range)).isGreaterThanOrEqualTo(revision(saved.range));
        kubernetes.startServer("--event-ttl=1h");
        assertThat(objects(kubernetes)).contains("resourceVersion", "web-").isEqualTo(saved.objects);
    }

    private static String objects(Kubernetes kubernetes) throws Exception {
        return kubernetes.kubectl("get", KINDS, "--all-namespaces", "--show-managed-fields", "-o", "json");
    }

    private JsonObject allKeys(String url) throws IOException {
        return JsonParser.parseString(Programs.run(
                        directory,
                        Programs.etcd("etcdctl"),
                        "--endpoints=" + url,
                        "--command-timeout=60s",
                        "get",
                        "",
                        "--from-key",
                        "-w",
                        "json"))
                .getAsJsonObject();
    }

    private static long revision(JsonObject range) {
        return range.getAsJsonObject("header").get("revision").getAsLong();
    }
}
