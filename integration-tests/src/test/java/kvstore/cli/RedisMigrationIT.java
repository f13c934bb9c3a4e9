package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.ports.FreePorts;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import kvstore.repeat.Project;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the script of "Migrate from Redis" in {@code docs/program/redis.md} with a real Redis and {@code kv serve}. */
@LongTest
@Timeout(300)
class RedisMigrationIT {
    private final List<Process> servers = new ArrayList<>();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    private int source;
    private int target;

    @BeforeEach
    void startKv() throws Exception {
        Programs.require("redis-server", "migration from Redis");
        target = FreePorts.firstOf(7);
        source = target + 1;
        start("\"$KV\" serve --port 0 --redis-port " + target + " 2> kv.log", target);
    }

    @AfterEach
    void stopServers() {
        servers.forEach(server -> server.destroyForcibly().onExit().join());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--appendonly no", "--appendonly yes", "--appendonly yes --aof-use-rdb-preamble no"})
    void keysArriveWithTheirTtlsWhateverThePersistence(String options) throws Exception {
        startRedis(options);
        redis(source, "MSET a 1 b \"$(printf 'two\\r\\nSELECT 1')\"");
        redis(source, "SET session Alice EX 3600");
        String settings = redis(source, "CONFIG GET appendonly");

        KvProcess.Ended migration = migrate(0);

        assertThat(migration.status()).as(migration.toString()).isZero();
        assertThat(migration.out()).contains("3 of 3 keys");
        assertThat(redis(target, "MGET a b session")).isEqualTo("1\ntwo\r\nSELECT 1\nAlice");
        assertThat(Integer.parseInt(redis(target, "TTL session"))).isBetween(3000, 3601);
        assertThat(redis(source, "CONFIG GET appendonly")).isEqualTo(settings);
    }

    @ParameterizedTest
    @CsvSource({"0, production, 1", "1, staging, 2"})
    void onlyTheChosenDatabaseArrives(int database, String value, String keys) throws Exception {
        startRedis("");
        redis(source, "SET user:1 production");
        redis(source, "-n 1 MSET user:1 staging only:staging 1");

        KvProcess.Ended migration = migrate(database);

        assertThat(migration.status()).as(migration.toString()).isZero();
        assertThat(redis(target, "GET user:1")).isEqualTo(value);
        assertThat(redis(target, "DBSIZE")).isEqualTo(keys);
        assertThat(redis(source, "INFO keyspace")).contains("db0:keys=1,", "db1:keys=2,");
    }

    @Test
    void keyOfAnotherTypeFailsTheMigration() throws Exception {
        startRedis("");
        redis(source, "RPUSH queue job");

        KvProcess.Ended migration = migrate(0);

        assertThat(migration.status()).isNotZero();
        assertThat(migration.out() + migration.err()).contains("unknown command 'RPUSH'");
    }

    @Test
    void differentKeyCountsFailTheMigration() throws Exception {
        startRedis("");
        redis(source, "SET a 1");
        redis(target, "SET earlier 1");

        KvProcess.Ended migration = migrate(0);

        assertThat(migration.status()).isNotZero();
        assertThat(migration.out()).contains("2 of 1 keys");
    }

    @Test
    void allMastersOfARedisClusterAreCopied() throws Exception {
        startRedisCluster();

        KvProcess.Ended migration = migrate(0);

        assertThat(migration.status()).as(migration.toString()).isZero();
        assertThat(migration.out()).contains("3 of 3 keys");
        assertThat(redis(target, "MGET a b c")).isEqualTo("1\n1\n1");
    }

    @Test
    void unreachableMasterFailsTheMigration() throws Exception {
        startRedisCluster();
        servers.getLast().destroyForcibly().onExit().join();

        assertThat(migrate(0).status()).isNotZero();
    }

    /** Starts three masters with one key each. */
    private void startRedisCluster() throws Exception {
        List<Integer> ports = List.of(source, source + 2, source + 4);
        String create = "--cluster-yes --cluster create";
        for (int port : ports) {
            startRedis(
                    port,
                    "--cluster-enabled yes --cluster-config-file %d.conf --cluster-port %d".formatted(port, port + 1));
            create += " 127.0.0.1:" + port;
        }
        redis(source, create);
        for (String key : List.of("a", "b", "c")) {
            Eventually.isTrue(() -> redis(source, "-c SET " + key + " 1").equals("OK"));
        }
        assertThat(redis(source, "DBSIZE")).isEqualTo("1");
    }

    private void startRedis(String options) throws Exception {
        startRedis(source, options);
    }

    private void startRedis(int port, String options) throws Exception {
        start(
                "redis-server --bind 127.0.0.1 --save '' --repl-diskless-sync-delay 0 --port " + port + " " + options,
                port);
    }

    private void start(String command, int port) throws Exception {
        servers.add(new KvProcess(directory).startShell("exec " + command + " > /dev/null"));
        Eventually.isTrue(() -> redis(port, "PING").equals("PONG"));
    }

    private String redis(int port, String command) throws IOException, InterruptedException {
        return new KvProcess(directory)
                .shell("redis-cli -p " + port + " " + command)
                .out()
                .strip();
    }

    private KvProcess.Ended migrate(int database) throws IOException, InterruptedException {
        String page = Files.readString(Project.root().resolve("docs/program/redis.md"));
        int start = page.indexOf("```sh\n", page.indexOf("## Migrate from Redis")) + "```sh\n".length();
        String script = page.substring(start, page.indexOf("```", start))
                .replace(":6379", ":" + source)
                .replace("-p 7379", "-p " + target)
                .replace("database=0", "database=" + database);
        Files.writeString(directory.resolve("migrate.sh"), script);
        return new KvProcess(directory).shell("sh migrate.sh");
    }
}
