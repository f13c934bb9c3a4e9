package kvstore.bench.servers;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.Program;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.report.Provenance;
import kvstore.bench.survey.Survey;
import kvstore.bench.survey.Survey.Peer;
import kvstore.bench.survey.Survey.Row;
import kvstore.bench.survey.Survey.Side;
import kvstore.bench.workload.ClosedLoop;
import kvstore.bench.workload.Keys;
import org.jspecify.annotations.Nullable;

/** The second part of {@code benchmarks/run survey}: the command line, and the interfaces of a single server. */
public final class ProgramSurveyMain {

    /** Writes $N pairs, in random order and with values of 100 bytes, in the input format of each program. */
    private static final String INPUTS = """
            paste <(seq -f key:%012.0f 0 $((N - 1)) | shuf) <(head -c $((75 * N)) /dev/urandom | base64 -w 100) |
                awk -v to="$IN" '{
                    print $1 "," $2 > (to ".csv"); print $1 " ==> " $2 > (to ".ldb")
                    print "put", $1, $2 > (to ".put"); print "get", $1 > (to ".get"); print "set", $1, $2 > (to ".set")
                    printf "{\\"key\\":\\"%s\\",\\"value\\":\\"%s\\"}\\n", $1, $2 > (to ".json")
                    printf "*3\\r\\n$3\\r\\nSET\\r\\n$16\\r\\n%s\\r\\n$100\\r\\n%s\\r\\n", $1, $2 > (to ".resp")
                }'
            head -c 100000 /dev/urandom > "${IN%/*}/large"
            """;

    /** The functions that rows may use. A row runs $N operations, on a store of $KEYS keys. */
    private static final String PRELUDE = """
            set -eo pipefail
            unset KV_JAVA_OPTS KV_CONNECT KV_DATA
            kv() { if [ -n "$SERVER" ]; then "$KV" --connect "$SERVER" "$@"; else "$KV" --data db --durability os "$@"; fi; }
            ldb() { command ldb --db=db "$@"; }
            redis() { redis-cli -p "$PORT" "$@"; }
            load() { redis-benchmark -p "$PORT" -q -d 100 -r "$KEYS" -n "$N" "$@"; }
            all_lines() { test "$(wc -l)" -ge "$N"; }
            """;

    private static final List<Row<Shell>> COMMAND_LINE = List.of(
            script(
                    "`import`, CSV",
                    1,
                    "kv import --no-header \"$IN.csv\"",
                    "ldb load --create_if_missing < \"$IN.ldb\""),
            script("`import`, JSON", 1, "kv import \"$IN.json\"", "ldb load < \"$IN.ldb\""),
            script("`count`", 1, "test $(kv count) = $N", "ldb dump --count_only"),
            script("`scan`", 1, "kv scan | all_lines", "ldb scan | all_lines"),
            script("`export`", 1, "kv export - | all_lines", "ldb dump | all_lines"),
            script("`export FILE.gz`", 1, "rm -f all.gz; kv export all.gz", "ldb dump | gzip > all.gz"),
            script("shell in a pipe, PUT", 1, "kv < \"$IN.put\"", "ldb query < \"$IN.put\""),
            script("shell in a pipe, GET", 1, "kv < \"$IN.get\" | all_lines", "ldb query < \"$IN.get\" | all_lines"));

    private static final List<Row<Shell>> CONNECTED = List.of(
            script("`import`", 1, "kv import \"$IN.json\"", "redis --pipe < \"$IN.resp\""),
            script("`count`", 1, "test $(kv count) = $N", "test $(redis dbsize) = $N"),
            script("`scan`; the peer lists only keys", 1, "kv scan | all_lines", "redis --scan | all_lines"),
            script("shell in a pipe, PUT", 10, "kv < \"$IN.put\"", "redis < \"$IN.set\""));

    /** With fewer operations, the first pass would be too short to warm up a Java server. */
    private static final List<Row<Shell>> REDIS = List.of(
            script("`--pipe`", 1, "redis --pipe < \"$IN.resp\""),
            script("`--scan`, per key", 1, "redis --scan --pattern 'key:*' | all_lines"),
            script("`SET`", 1, "load -t set"),
            script("`GET`", 1, "load -t get"),
            script("`INCR`", 1, "load -t incr"),
            script("`EXPIRE`", 1, "load expire key:__rand_int__ 90000"),
            script("`EXPIRE`, pipelines of 100", 1, "load -P 100 expire key:__rand_int__ 90000"),
            script("`MGET` of 100", 10, "load mget $(printf 'key:__rand_int__ %.0s' {1..100})"),
            script("`MSET` of 10", 5, "load -t mset"),
            script("`SET` of 100 KB", 100, "load -x set large:__rand_int__ < \"${IN%/*}/large\""),
            script("`APPEND` of 100 B to one key", 50, "redis del log; load append log $(printf '%0100d' 0)"),
            script("`FLUSHDB`, per key", 1, "test $(redis flushdb) = OK"));

    private static final List<Row<SurveyClient>> REQUESTS = List.of(
            requests("put, 64 in flight", 10, 64, SurveyClient::put),
            requests("get, 64 in flight", 10, 64, SurveyClient::get),
            requests("put, one at a time", 100, 1, SurveyClient::put),
            requests("get, one at a time", 100, 1, SurveyClient::get));

    /** Runs the scripts of one side, with the addresses of its server, if it has one. */
    private record Shell(
            boolean ours,
            Path directory,
            Path inputs,
            @Nullable MeasuredServer server) implements Closeable {
        void run(String script, int count, int keys) throws IOException, InterruptedException {
            Program bash = Program.of("bash", "-c", PRELUDE + script).in(directory);
            bash.environment()
                    .putAll(Map.of(
                            "KV", Program.launcher(),
                            "N", Integer.toString(count),
                            "KEYS", Integer.toString(keys),
                            "IN", inputs.resolve(Integer.toString(count)).toString(),
                            "SERVER", server == null ? "" : server.grpcAddress(),
                            "PORT", server == null ? "" : Integer.toString(server.redisPort())));
            bash.runSilently();
        }

        @Override
        public void close() throws IOException {
            if (server != null) {
                server.close();
            }
        }
    }

    private ProgramSurveyMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Survey survey = new Survey(arguments);
        Path parent = Path.of(System.getProperty("kvstore.bench.directory"));
        MachineInfo machine = MachineInfo.look(parent);
        try (ScratchDirectory scratch = ScratchDirectory.in(parent, "inputs")) {
            Path inputs = scratch.path();
            for (int count : survey.counts(List.of(COMMAND_LINE, CONNECTED))) {
                new Shell(true, inputs, inputs, null).run(INPUTS, count, count);
            }
            Side<Shell> ours = in -> new Shell(true, in, inputs, MeasuredServer.ours(in.resolve("db"), false));
            Side<Shell> redis = in -> new Shell(false, in, inputs, MeasuredServer.redis(in, false));
            survey.compare(
                    "command line; `ldb`",
                    in -> new Shell(true, in, inputs, null),
                    in -> new Shell(false, in, inputs, null),
                    COMMAND_LINE);
            survey.compare("`--connect`; `redis-cli`", ours, redis, CONNECTED);
            Side<Shell> kvrocks = in -> new Shell(false, in, inputs, MeasuredServer.kvrocks(in));
            survey.compare(
                    ours,
                    List.of(new Peer<>("Redis protocol; Kvrocks", kvrocks), new Peer<>("Redis protocol; Redis", redis)),
                    REDIS);
        }
        survey.compare("Java client; Lettuce", SurveyClient::ours, SurveyClient::lettuce, REQUESTS);
        survey.compare("jetcd, one node; etcd", SurveyClient::node, SurveyClient::etcd, REQUESTS);
        System.out.printf(
                Locale.ROOT,
                "%nOne run after a warm-up, beside Kvrocks %s, Redis %s and etcd %s. %s%n",
                Program.versionOf("kvrocks"),
                Program.versionOf("redis-server"),
                Program.versionOf("etcd"),
                Provenance.of(machine, "benchmarks/run survey " + survey.sizes().get(0)));
    }

    private static Row<Shell> script(String name, int divisor, String script) {
        return script(name, divisor, script, script);
    }

    private static Row<Shell> script(String name, int divisor, String ours, String peer) {
        return new Row<>(name, divisor, (shell, count) -> shell.run(shell.ours ? ours : peer, count, count * divisor));
    }

    private static Row<SurveyClient> requests(
            String name, int divisor, int inFlight, BiFunction<SurveyClient, byte[], CompletableFuture<?>> request) {
        return new Row<>(name, divisor, (client, count) -> {
            Keys order = new Keys(count, 1);
            var _ = ClosedLoop.run(
                    inFlight, i -> i < count, i -> request.apply(client, Keys.inOrder(order.permuted(i))));
        });
    }
}
