package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kvstore.ports.FreePorts;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unmodified clients of etcd, on three node processes. */
@LongTest
class EtcdClientsIT {
    private static final Path JETCD = Path.of(System.getProperty("user.home"), ".cache/kvstore/jetcd");
    private static final Path POSTGRESQL = Path.of("/usr/lib/postgresql");

    @TempDir
    static Path directory;

    @AutoClose
    private static EtcdNodes nodes;

    @BeforeAll
    static void start() throws Exception {
        nodes = new EtcdNodes(directory);
    }

    private static List<String> etcdctl(String... arguments) {
        String endpoints = "--endpoints=" + String.join(",", nodes.endpoints(""));
        return Stream.concat(
                        Stream.of(
                                "env",
                                "ETCDCTL_API=3",
                                Programs.etcd("etcdctl"),
                                endpoints,
                                "--dial-timeout=50s",
                                "--command-timeout=50s"),
                        Stream.of(arguments))
                .toList();
    }

    private static String run(List<String> command) throws Exception {
        return Programs.run(directory, command.toArray(String[]::new));
    }

    @Test
    void etcdctlReadsWritesAndDescribesTheCluster() throws Exception {
        run(etcdctl("put", "city", "Oslo"));

        assertThat(run(etcdctl("get", "--prefix", "cit"))).isEqualTo("city\nOslo\n");
        assertThat(run(etcdctl("member", "list")).lines()).hasSize(3).allMatch(line -> line.contains("started"));
        assertThat(run(etcdctl("endpoint", "health")).lines()).hasSize(3).allMatch(line -> line.contains("is healthy"));
    }

    @Test
    void etcdctlLockAndElectionExcludeASecondContender() throws Exception {
        try (Daemons daemons = new Daemons(directory)) {
            daemons.start("first", etcdctl("elect", "boss", "first"));
            daemons.await("first", () -> daemons.log("first").contains("first"));
            daemons.start("second", etcdctl("lock", "boss", "echo", "second"));
            daemons.await(
                    "second",
                    () -> run(etcdctl("get", "--prefix", "boss/", "--keys-only"))
                                    .split("boss/", -1)
                                    .length
                            == 3);
            assertThat(daemons.log("second")).doesNotContain("second");

            run(etcdctl(
                    "del",
                    daemons.log("first")
                            .lines()
                            .filter(line -> line.startsWith("boss/"))
                            .findFirst()
                            .orElseThrow()));

            Eventually.isTrue(() -> daemons.log("second").contains("second"));
        }
    }

    /** Returns the command that runs a program of {@code clients/jetcd}. Skips the test without jetcd. */
    static List<String> jetcd(String source) {
        if (!Files.isDirectory(JETCD)) {
            Programs.skip("jetcd", "there is no " + JETCD + "; integration-tests/install-tools installs it");
        }
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                JETCD + "/*",
                Path.of("clients/jetcd", source).toAbsolutePath().toString());
    }

    @Test
    void jetcdUsesEveryService() throws Exception {
        List<String> command = new ArrayList<>(jetcd("Jetcd.java"));
        command.addAll(nodes.endpoints("http://"));

        assertThat(run(command).lines())
                .containsSubsequence(
                        "txn true",
                        "get 2",
                        "keep-alive 600",
                        "lock true",
                        "leader me",
                        "members 3",
                        "events PUT PUT DELETE");
    }

    @Test
    void patroniFailsPostgresqlOver(@TempDir Path home) throws Exception {
        Programs.require("patroni", "Patroni");
        if (!Files.isDirectory(POSTGRESQL)) {
            Programs.skip("Patroni", "there is no " + POSTGRESQL + "; integration-tests/install-tools installs it");
        }
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx")); // for the user postgres
        int first = FreePorts.one();
        int second = FreePorts.one();
        try (Daemons daemons = new Daemons(home)) {
            try {
                daemons.start("pg1", patroni(home, "pg1", first));
                daemons.await("pg1", () -> sql(home, first, "create table fruit as select 'fig' as name"));
                daemons.start("pg2", patroni(home, "pg2", second));
                daemons.await("pg2", () -> sql(home, second, "select from fruit"));
                daemons.await("pg2", () -> daemons.log("pg2").contains("following a leader (pg1)"));

                daemons.kill("pg1", postmaster(home, "pg1"));

                daemons.await("pg2", () -> sql(home, second, "insert into fruit values ('plum')"));
                assertThat(run(etcdctl("get", "/service/shop/leader", "--print-value-only")))
                        .isEqualTo("pg2\n");
            } finally {
                for (String name : List.of("pg1", "pg2")) {
                    Stream.of(postmaster(home, name)).forEach(ProcessHandle::destroyForcibly);
                }
            }
        }
    }

    /** Returns the PostgreSQL server of a member, which Patroni detaches from itself, if it is running. */
    private static ProcessHandle[] postmaster(Path home, String name) {
        String data = home.resolve(name).toString();
        return ProcessHandle.allProcesses()
                .filter(process -> process.info()
                        .arguments()
                        .map(List::of)
                        .orElse(List.of())
                        .contains(data))
                .toArray(ProcessHandle[]::new);
    }

    private static Path postgresql() throws IOException {
        try (Stream<Path> versions = Files.list(POSTGRESQL)) {
            return versions.map(version -> version.resolve("bin"))
                    .filter(bin -> Files.exists(bin.resolve("postgres")))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static boolean sql(Path home, int port, String statement) throws Exception {
        return Programs.succeeds(
                home,
                postgresql().resolve("psql").toString(),
                "-h",
                "127.0.0.1",
                "-p",
                "" + port,
                "-U",
                "postgres",
                "-c",
                statement);
    }

    private static List<String> patroni(Path home, String name, int port) throws IOException {
        Path file = Files.writeString(home.resolve(name + ".yml"), """
                scope: shop
                name: %1$s
                restapi: {listen: "127.0.0.1:%2$d", connect_address: "127.0.0.1:%2$d"}
                etcd3: {hosts: "%3$s"}
                watchdog: {mode: "off"}
                bootstrap:
                  dcs: {ttl: 20, loop_wait: 2, retry_timeout: 9}
                  initdb: [no-sync]
                  pg_hba: ["host all all 127.0.0.1/32 trust", "host replication all 127.0.0.1/32 trust"]
                postgresql:
                  listen: "127.0.0.1:%4$d"
                  connect_address: "127.0.0.1:%4$d"
                  data_dir: %5$s/%1$s
                  pgpass: %5$s/%1$s.pgpass
                  bin_dir: %6$s
                  parameters: {unix_socket_directories: ""}
                  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
                """.formatted(
                        name, FreePorts.one(), String.join(",", nodes.endpoints("")), port, home, postgresql()));
        List<String> patroni = List.of("patroni", file.toString());
        return System.getProperty("user.name").equals("root") // PostgreSQL refuses to run as root
                ? Stream.concat(
                                Stream.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"),
                                patroni.stream())
                        .toList()
                : patroni;
    }
}
