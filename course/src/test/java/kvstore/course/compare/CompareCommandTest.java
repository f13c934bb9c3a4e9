package kvstore.course.compare;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.bench.workload.Keys;
import kvstore.cli.Run;
import kvstore.net.KvServer;
import kvstore.net.ServedStore;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CompareCommandTest {
    @TempDir
    Path temporary;

    private Run run = new Run(Path.of("unused"));

    @BeforeEach
    void freshDirectory() {
        run = new Run(temporary.resolve("data"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--engines=lsm,levelled|did you mean leveled?",
                "--engines=|there is no engine ''",
                "--engines=lsm,,map|there is no engine ''",
                "--engines=,|there is no engine ''",
                "--engines=lsm:filter|filter",
                "--engines=map,lsm:filter=10|the engine lsm has no setting 'filter'; engines that have it: leveled",
                "--engines=map,map|map is named twice",
                "--engines=week2,simple-lsm|simple-lsm is named twice",
                "own-lsm|--mine runs your own code",
                "--engine=map|use --engines to select the engines",
                "--data=elsewhere|--data is not for compare",
                "--beside=127.0.0.1:1|--beside needs a store to compare with: add --connect ADDRESS",
                "--workloads=all,readrandm|did you mean readrandom?",
                "--workloads=readrandm|did you mean readrandom?",
                "--workloads=|there is no workload ''",
                "--workloads=,|there is no workload ''",
                "--keys=zipfan|did you mean zipfian?",
                "--num=0|--num is a number from 1 to 10000000, not 0",
                "--num=1e6|--num takes a whole number, such as 500, 10k or 1M, not '1e6'",
                "--num=100,-1|--num is a number from 1 to 10000000, not -1",
                "--num=48,000|--num has a size of 0; commas separate sizes",
                "--num=,|--num takes a whole number",
                "--num=11M|--num is a number from 1 to 10000000, not 11000000",
                "--num=1,2,3,4,5,6,7,8,9|--num takes 1 to 8 sizes, not 9",
                "--in=|--in needs the name of a directory",
                "--runs=0|--runs is a number from 1 to 100, not 0",
                "--runs=101|--runs is a number from 1 to 100, not 101",
                "--threads=0|--threads is a number from 1 to 64, not 0",
                "--threads=65|--threads is a number from 1 to 64, not 65",
                "--value-size=0|--value-size is a number from 1 to 67108864, not 0",
                "--value-size=65MB|--value-size is a number from 1 to 67108864, not 68157440",
                "--value-size=big|not a size: 'big'",
                "--compressible=101|--compressible is a number from 0 to 100, not 101",
                "--report=out.htm|--report names a file that ends in .html",
                "--md=out.html|--md names a file that ends in .md",
                "--json=out|--json names a file that ends in .json",
                "--run=3|unknown option '--run'; did you mean --runs?",
                "week1 week2 --compression=none|none of the compared engines has the setting 'compression'",
                "week3 leveled --compression=zstd|no compression 'zstd'",
                "--steps|--steps takes one of week1, week2 and week3",
                "leveled --steps|--steps takes one of week1, week2 and week3",
                "week3:filter=0 --steps|--steps switches filter itself",
                "week3 --steps --compaction=tiered|--steps switches compaction itself",
                "week3 --steps --baseline=a.json|leave out --connect and --baseline",
                "--key=id|add --from FILE",
                "--from=a.csv --value-size=5|--from supplies the values",
                "--from=a.csv --workloads=ycsb-d|ycsb-d adds new keys",
                "--connect=127.0.0.1:1 --beside=127.0.0.1:2 week1 --steps|leave out week1, --steps",
                "levelled|did you mean leveled?"
            })
    void invalidOptionsAreRejectedBeforeMeasuring(String optionAndAnswer) {
        String[] parts = optionAndAnswer.split("\\|", -1);

        assertThat(run.kv(("compare " + parts[0]).split(" ", -1))).isEqualTo(2);
        assertThat(run.errors()).startsWith("kv: ").contains(parts[1]).hasLineCount(1);
        assertThat(run.output()).isEmpty();
    }

    @Test
    @LongTest
    void aServedStoreTakesPartAndKeepsOnlyTheKeysOfOtherClients() throws IOException {
        try (KeyValueStore store =
                        StorageEngine.named("map").open(temporary.resolve("served"), StoreOptions.defaults());
                ServedStore served = new ServedStore(store, "map");
                KvServer server = KvServer.start(served, "127.0.0.1", 0)) {
            byte[] foreign = Keys.inOrder(0); // a key that the workload writes too
            store.put(foreign, new byte[] {1});

            assertThat(run.kv(
                            "--connect",
                            server.address(),
                            "compare",
                            "--engines=map",
                            "--num=100",
                            "--runs=1",
                            "--workloads=fillseq,fillrandom,readrandom"))
                    .isZero();
            assertThat(run.output()).contains(server.address());
            try (Cursor left = store.scan(KeyRange.all())) {
                assertThat(left.next()).isTrue();
                assertThat(left.key()).isEqualTo(foreign);
                assertThat(left.value()).containsExactly(1);
                assertThat(left.next()).isFalse();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"--workloads=fillrandm, fillrandom", "--engines=levelled, leveled"})
    void mistypedNameIsAnsweredWithTheRightOne(String option, String meant) {
        run.kv("compare", option);
        assertThat(run.errors()).contains("did you mean " + meant + "?");
    }

    @Test
    @LongTest
    void defaultComparisonFitsOneScreenAndHasTheManualsCounts() throws IOException {
        // The default size of the memtable, which Run would override.
        assertThat(run.kv("compare", "--runs=1", "--memtable-size=256KB"))
                .as(run.errors())
                .isZero();

        assertThat(run.output().lines())
                .as("one run has no findings about times, for which 12 lines remain")
                .hasSizeLessThanOrEqualTo(40 - 12)
                .allMatch(line -> line.length() <= 80);
        String manual = Files.readString(Path.of("../docs/compare/README.md"))
                .split("```text\n", -1)[1]
                .split("```", -1)[0];
        assertThat(manual.lines()).hasSizeLessThanOrEqualTo(40);
        assertThat(amplifications(run.output())).isEqualTo(amplifications(manual));
        assertThat(run.output())
                .as("week 1 runs out of a heap that week 2 survives")
                .containsPattern("largest data set, MB +1?[0-9] +32\\+ +32\\+\n");
    }

    @Test
    @LongTest
    void smallHeapIsFilledWithALimitedNumberOfTinyEntries() {
        assertThat(run.kv(
                        "compare",
                        "week1",
                        "leveled",
                        "--value-size=4",
                        "--num=10",
                        "--runs=1",
                        "--workloads=fillheap"))
                .as(run::errors)
                .isZero();

        assertThat(run.output()).containsPattern("largest data set, MB +[1-7] +10\\+\n");
    }

    private static List<String> amplifications(String text) {
        return text.lines().filter(line -> line.contains("amplification")).toList();
    }

    @Test
    @LongTest
    void optionReachesTheEngineThatHasIt() {
        assertThat(run.kv(
                        "compare",
                        "week2-lsm,week3",
                        "--compression=none",
                        "--num=1k",
                        "--runs=1",
                        "--workloads=fillrandom"))
                .as(run::errors)
                .isZero();

        assertThat(run.output())
                .contains("Put 1,000 keys", "compression none")
                .containsPattern("space amplification( +1\\.\\d+){2}\n");
    }

    @Test
    @LongTest
    void stepsOfWeek2NameTheirChapters() {
        assertThat(run.kv("compare", "week2", "--steps", "--num=200", "--runs=1", "--workloads=burst"))
                .as(run::errors)
                .isZero();

        assertThat(run.output())
                .containsSubsequence(
                        "(week2 against week1), chapters 2.1 to 2.4",
                        "(background=on against off), chapter 2.5",
                        "longest put");
    }

    @Test
    @LongTest
    void ownDataIsComparedWithItsEarlierJson() throws IOException {
        Path table = Files.writeString(temporary.resolve("users.csv"), "id,name\n1,Ada\n2,Grace\n1,Alan\n30,Edsger\n");
        List<String> command =
                List.of("compare", "week2", "--from=" + table, "--key=id", "--runs=1", "--workloads=readrandom");

        assertThat(run.kv(with(command, "--json=-"))).as(run::errors).isZero();
        assertThat(run.errors()).contains("Put 3 keys of", "all keys fit into the memtable of week2");
        assertThat(JsonParser.parseString(run.output()).getAsJsonObject().has("counts"))
                .isTrue();
        Path json = Files.writeString(temporary.resolve("before.json"), run.output());

        assertThat(run.kv(with(command, "--baseline=" + json))).as(run::errors).isZero();
        assertThat(run.output()).contains("week2 against before:week2");

        Files.writeString(table, "id,name\n1,Ada\n2,Grace\n1,Alas\n30,Edsger\n");
        assertThat(run.kv(with(command, "--baseline=" + json))).isEqualTo(2);
        assertThat(run.errors()).contains("has another workload or other data");
    }

    private static String[] with(List<String> command, String option) {
        return Stream.concat(command.stream(), Stream.of(option)).toArray(String[]::new);
    }

    @Test
    @LongTest
    void rocksDbRunsBesideOurEngine() {
        assertThat(run.kv(
                        "compare",
                        "week3",
                        "rocksdb",
                        "--num=1k",
                        "--runs=1",
                        "--workloads=fillrandom,readrandom,seekrandom,overwrite,readcold"))
                .as(run::errors)
                .isZero();

        assertThat(run.output())
                .contains("week3 against rocksdb", "All results were correct")
                .containsPattern("space amplification +\\S+ +\\S+\n")
                .containsPattern("live heap, MB .* –\n");
    }

    @Test
    void severalSizesAreRejectedForARemoteStore() {
        assertThat(run.kv("--connect", "127.0.0.1:1", "compare", "--num=10,20")).isEqualTo(2);
        assertThat(run.errors()).contains("with --connect, --num takes one size");
    }

    @Test
    void moreThreadsThanEntriesAreRefusedWithBothNumbers() {
        assertThat(run.kv("compare", "--num=3", "--threads=8")).isEqualTo(2);
        assertThat(run.errors()).isEqualTo("kv: --threads 8 needs as many entries; --num is 3\n");
    }

    @Test
    void directoryAsAReportIsRefusedWithANameThatWouldDo() {
        assertThat(run.kv("compare", "--report", temporary.toString())).isEqualTo(2);
        assertThat(run.errors()).contains("is a directory", temporary + "/report.html");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--report=out.html", "--md=out.md", "--json=out.json"})
    void existingReportIsKeptWithoutReplace(String option) throws IOException {
        String name = option.substring(option.indexOf('=') + 1);
        Path there = Files.writeString(temporary.resolve(name), "precious");

        assertThat(run.kv("compare", option.replace(name, there.toString()))).isEqualTo(4);
        assertThat(run.errors())
                .contains(there + " exists already", "--replace")
                .hasLineCount(1);
        assertThat(run.output()).isEmpty();
        assertThat(there).content().isEqualTo("precious");
    }

    @Test
    void existingPlotIsKeptWithoutReplace() throws IOException {
        Path there = Files.writeString(temporary.resolve("out.svg"), "precious");

        assertThat(run.kv("compare", "--md", temporary.resolve("out.md").toString()))
                .isEqualTo(4);
        assertThat(run.errors()).contains(there + " exists already");
    }

    @Test
    void reportInAMissingDirectoryIsRejected() {
        assertThat(run.kv("compare", "--json", temporary.resolve("no/out.json").toString()))
                .isEqualTo(4);
        assertThat(run.errors()).contains("there is no directory " + temporary.resolve("no"));
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    @LongTest
    void plainComparisonIsInAsciiAndShowsItsProgressToAPipeAsDots() {
        int status = run.kv(
                "compare", "--plain", "map", "--details", "--workloads=fillrandom,readrandom", "--num=500", "--runs=2");

        assertThat(status).as(run.errors()).isZero();
        assertThat(run.output())
                .contains("Put 500 keys with 1,000-byte values, 50 % compressible; get\n", "MEDIAN of 2 runs")
                .contains(" +-", "p50 us", "fillrandom", "correct")
                .matches("(?s)\\p{ASCII}*");
        assertThat(run.errors()).matches("(?s)\\p{ASCII}*");
        assertThat(run.errors()).contains("measuring .\nmeasuring ..\n");
        assertThat(run.errors().lines())
                .allSatisfy(line -> assertThat(line).matches("(measuring |kv: warning: | {4}|kv: removed ).*"));
    }

    @Test
    @LongTest
    void enginesGetTheTuningOptionsButNoPasswords() {
        Path json = temporary.resolve("out.json");

        int status = run.variable("KV_JAVA_OPTS", " -Xmx99m  -Dpassword=secret")
                .kv("compare", "--engines=map", "--workloads=fillrandom", "--num=10", "--runs=1", "--json=" + json);

        assertThat(status).as(run.errors()).isZero();
        assertThat(run.output()).contains("Java options", "-Xmx99m");
        assertThat(json).content().contains("-Xmx99m").doesNotContain("secret");
    }

    @Test
    @LongTest
    void fullHeapIsReportedWithTheSettingThatRaisesIt() {
        int status = run.variable("KV_JAVA_OPTS", "-Xmx32m")
                .kv("compare", "--engines=map", "--num=10", "--value-size=1MB", "--runs=1", "--workloads=overwrite");

        assertThat(status).isEqualTo(4);
        assertThat(run.errors()).contains("out of memory", "KV_JAVA_OPTS=-Xmx");
    }
}
