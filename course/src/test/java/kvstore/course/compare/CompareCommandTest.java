package kvstore.course.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
                "--num=1e6|kv: --num takes a whole number, not '1e6' (see",
                "--num=100,-1|--num is a number from 1 to 10000000, not -1",
                "--num=48,000|--num has a size of 0; commas separate sizes",
                "--num=,|--num takes 1 to 8 sizes, not 0",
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
                "levelled|did you mean leveled?"
            })
    void invalidOptionsAreRejectedBeforeMeasuring(String optionAndAnswer) {
        String[] parts = optionAndAnswer.split("\\|", -1);

        assertThat(run.kv("compare", parts[0])).isEqualTo(2);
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
    void defaultComparisonShowsEachWeeksTradeOffOnOneScreenAsTheManualDoes() throws IOException {
        // The default size of the memtable, which Run would override.
        assertThat(run.kv("compare", "--runs=1", "--memtable-size=256KB"))
                .as(run.errors())
                .isZero();

        assertThat(run.output().lines()).hasSizeLessThan(32).allMatch(line -> line.length() <= 80);
        String manual = Files.readString(Path.of("../docs/compare/README.md"));
        String printed = manual.split("```text\n", -1)[1].split("```", -1)[0];
        assertThat(withoutHeap(run.output())).containsSubsequence(withoutHeap(printed));
        assertThat(run.output()).contains("gain memory");
    }

    /** Of the findings, only the one about the heap is not exact. */
    private static List<String> withoutHeap(String text) {
        return text.lines()
                .filter(line -> !line.contains("heap") && !line.contains("durability"))
                .toList();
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
    void plainComparisonIsInAsciiAndShowsItsProgressToAPipeInOneLine() {
        int status = run.kv(
                "compare", "--plain", "map", "--details", "--workloads=fillrandom,readrandom", "--num=500", "--runs=2");

        assertThat(status).as(run.errors()).isZero();
        assertThat(run.output())
                .contains("Workload: put 500 keys with 1,000-byte values, then get\n", "median of 2 runs")
                .contains(" +-", "p50 us", "fillrandom", "correct")
                .matches("(?s)\\p{ASCII}*");
        assertThat(run.errors()).matches("(?s)\\p{ASCII}*");
        assertThat(run.errors()).containsOnlyOnce("measuring ...\n");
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
                .kv("compare", "--engines=map", "--num=10", "--value-size=1MB", "--runs=1");

        assertThat(status).isEqualTo(4);
        assertThat(run.errors()).contains("out of memory", "KV_JAVA_OPTS=-Xmx");
    }
}
