package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tested etcd clients that can log in with a password; Kubernetes has only certificates. Their node restarts after
 * their tokens' lifetime, which breaks their streams, and makes it forget that the tokens were in use.
 */
@LongTest
class EtcdTokenExpiryIT {
    private static final int LIFETIME_SECONDS = 5;

    /** Patroni's client, without PostgreSQL. It renews its lease and reads its watched keys, as in each of its loops. */
    private static final String PATRONI = """
            import sys, time
            from patroni.dcs.etcd3 import Etcd3
            host, ca, user, password = sys.argv[1:]
            dcs = Etcd3({"namespace": "/app", "scope": "shop", "name": "pg", "ttl": 120, "retry_timeout": 30,
                         "hosts": [host], "use_proxies": True, "protocol": "https", "cacert": ca,
                         "username": user, "password": password})
            assert dcs.attempt_to_acquire_leader()
            while True:
                try:
                    cluster = dcs.get_cluster(True)
                    if cluster.config and dcs.update_leader(None):
                        print("leader", cluster.leader.name, "sees", cluster.config.data["step"], flush=True)
                except Exception as e:
                    print(repr(e), flush=True)
                time.sleep(1)
            """;

    @TempDir
    Path directory;

    @Test
    void clientsKeepTheirLeasesAndWatchesAfterTheirTokensHaveExpired() throws Exception {
        Programs.require("patroni", "Patroni");
        List<String> jetcd = EtcdClientsIT.jetcd("Expiry.java");
        KvProcess process = new KvProcess(directory)
                .variable("KV_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Dkvstore.etcd.tokenSeconds=" + LIFETIME_SECONDS);
        try (EtcdNodes nodes = EtcdNodes.unstarted(process);
                Daemons clients = new Daemons(directory)) {
            nodes.start("cluster", "--secure");
            nodes.kv("users", "add", "app", "--etcd-write", "/app/", "--password-file", "password");
            String password = Files.readString(directory.resolve("password")).strip();
            String url = nodes.endpoints("https://").getFirst();
            String ca = "cluster/certs/admin/ca.crt";
            List<String> etcdctl = List.of(
                    Programs.etcd("etcdctl"),
                    "--endpoints=" + url,
                    "--cacert=" + ca,
                    "--user=app:" + password,
                    "--dial-timeout=50s",
                    "--command-timeout=50s");
            String lease = run(with(etcdctl, "lease", "grant", "30")).split(" ", -1)[1];

            clients.start("jetcd", with(jetcd, url, ca, "app", password));
            clients.start("watch", with(etcdctl, "watch", "/app/config"));
            clients.start("lease", with(etcdctl, "lease", "keep-alive", lease));
            clients.start(
                    "patroni",
                    List.of(
                            "/usr/bin/python3",
                            "-c",
                            PATRONI,
                            nodes.endpoints("").getFirst(),
                            ca,
                            "app",
                            password));
            awaitClients(clients, etcdctl, "before");

            Instant expiry = Instant.now().plusSeconds(LIFETIME_SECONDS + 1);
            Eventually.isTrue(() -> Instant.now().isAfter(expiry));
            nodes.kv("cluster", "kill", "n1");
            nodes.kv("cluster", "start");

            awaitClients(clients, etcdctl, "after");
            assertThat(run(with(etcdctl, "lease", "timetolive", lease))).contains("remaining");
        }
    }

    /** Waits until each watch reports a new value, and each lease is renewed once more. */
    private void awaitClients(Daemons clients, List<String> etcdctl, String step) throws Exception {
        int jetcdStart = clients.log("jetcd").length();
        int leaseStart = clients.log("lease").length();
        run(with(etcdctl, "put", "/app/shop/config", "{\"step\":\"" + step + "\"}"));
        clients.await("jetcd", () -> {
            run(with(etcdctl, "put", "/app/config", step));
            return Stream.of("event " + step, "renewed by the stream", "renewed once")
                    .allMatch(clients.log("jetcd").substring(jetcdStart)::contains);
        });
        clients.await("watch", () -> clients.log("watch").contains(step));
        clients.await("lease", () -> clients.log("lease").substring(leaseStart).contains("keepalived"));
        clients.await("patroni", () -> clients.log("patroni").contains("leader pg sees " + step));
    }

    private static List<String> with(List<String> command, String... arguments) {
        return Stream.concat(command.stream(), Stream.of(arguments)).toList();
    }

    private String run(List<String> command) throws Exception {
        return Programs.run(directory, command.toArray(String[]::new));
    }
}
