package kvstore.course.compare.engines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import kvstore.Durability;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.VerifyReport;
import kvstore.bench.process.ChildJvm;
import kvstore.bench.report.Json;
import kvstore.bench.workload.KeyChoice;
import kvstore.bench.workload.Workload;
import kvstore.cli.command.Engines;
import kvstore.course.compare.engines.ComparisonResult.Run;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@LongTest
class MeasuredProcessTest {
    private static final StoreOptions OPTIONS =
            StoreOptions.defaults().withDurability(Durability.OS).withMemtableBytes(64 << 10);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @ParameterizedTest
    @CsvSource({"map, 1", "lsm, 1", "leveled, 1", "map, 3", "lsm, 3", "leveled, 3"})
    void correctEnginePassesEveryWorkload(String engine, int threads) throws Exception {
        Run run = run(
                engine,
                new LoadSettings(
                        Workload.compared(),
                        2_000,
                        20,
                        threads,
                        0,
                        KeyChoice.USUAL,
                        7,
                        List.of(2_000),
                        List.of(),
                        List.of()));

        assertThat(run.found().phases())
                .hasSize(Workload.compared().size() + 1)
                .allSatisfy(
                        phase -> assertThat(phase.wrong()).as(phase.figure()).isZero())
                .allSatisfy(phase ->
                        assertThat(phase.perSecond()).as(phase.figure()).isPositive());
        assertThat(run.recovered().wrong()).isZero();
    }

    @Test
    void fullScanCountsItsHeapAllocation() throws Exception {
        Run run = run("lsm", load(100, Workload.READSEQ));

        assertThat(run.found().phases().getFirst().allocated()).isPositive();
    }

    @Test
    void eachSyncedWriteCountsOneFsync() throws Exception {
        LoadSettings load = load(2_000, Workload.FILLSYNC);

        ProcessResults found = run("map", load).found();

        assertThat(found.fsyncs()).isEqualTo(found.writes()).isEqualTo(20);
        assertThat(count("map", load, "counted").fsyncsPerWrite()).isEqualTo(1);
    }

    @Test
    void resultsDescribeTheWorkloadsAndTheProcess() throws Exception {
        ProcessResults found =
                run("map", load(1_000, Workload.FILLRANDOM, Workload.YCSB_A)).found();

        assertThat(found.phases()).extracting(WorkloadResult::figure).containsExactly("fillrandom", "ycsb-a");
        assertThat(found.liveBytes()).isEqualTo(1_000 * (16 + 100));
        assertThat(found.assertions()).isTrue(); // tests always run with assertions enabled
    }

    @ParameterizedTest
    @CsvSource({"map, REWRITE", "lsm, FLUSH", "leveled, COMPACTION"})
    void backgroundEventsAreMarkedInTheirWorkload(String engine, EventMarker.Kind kind) throws Exception {
        ProcessResults found = run(engine, load(20_000, Workload.FILLRANDOM, Workload.OVERWRITE))
                .found();

        assertThat(found.phases())
                .anySatisfy(phase -> assertThat(phase.marks())
                        .filteredOn(mark -> mark.kind() == kind)
                        .isNotEmpty()
                        .allSatisfy(mark -> {
                            assertThat(mark.toMillis())
                                    .as("end, within the workload")
                                    .isPositive();
                            assertThat(mark.fromMillis()).as("begin").isBetween(-10_000.0, phase.wallMillis());
                        }));
    }

    @ParameterizedTest
    @CsvSource({"map", "lsm", "leveled", "week2", "week3"})
    void countsRepeatExactlyDespiteBackgroundThreads(String engine) throws Exception {
        LoadSettings load = load(4_000, Workload.FILLRANDOM, Workload.OVERWRITE);

        assertThat(count(engine, load, "first")).isEqualTo(count(engine, load, "second"));
    }

    @Test
    void countedWritesDoNotPauseWhileReadsAreCounted() throws Exception {
        StringBuilder calls = new StringBuilder();
        StorageEngine map = StorageEngine.named("map");
        StorageEngine recording = new StorageEngine() {
            @Override
            public KeyValueStore open(Path store, StoreOptions options) throws IOException {
                calls.append('o');
                return new ForwardingStore(map.open(store, options)) {
                    @Override
                    public void put(byte[] key, byte[] value) throws IOException {
                        calls.append('p');
                        super.put(key, value);
                    }
                };
            }

            @Override
            public String name() {
                return map.name();
            }

            @Override
            public String description() {
                return map.description();
            }

            @Override
            public int week() {
                return map.week();
            }

            @Override
            public VerifyReport verify(Path store, StoreOptions options) throws IOException {
                return map.verify(store, options);
            }
        };
        Contender contender = new Contender("map", new Target.Engine(recording), OPTIONS);

        CountingRun.count(setup(contender, load(10, Workload.FILLRANDOM, Workload.OVERWRITE)), directory);

        assertThat(calls)
                .as("opens and puts; a pause would start an idle compaction")
                .matches("op{20}o+");
    }

    @Test
    void entriesThatAreLostByThenAreCounted() throws Exception {
        LoadSettings load = load(100, Workload.FILLRANDOM);
        try (ContenderRun run = new ContenderRun(setup(contender("map"), load), load.workloads(), directory)) {
            run.run(Workload.FILLRANDOM);
            run.store().delete(run.model().keyOf(42));

            assertThat(run.recover(-1, Optional.empty()).wrong()).isEqualTo(2); // one wrong get and one wrong scan
        }
    }

    @ParameterizedTest
    @CsvSource({
        "week3:durability=sync:memtable=8KB:background=off:filter=3:compression=none:compaction=none:cache=0",
        "leveled:compression=zstd:compaction=tiered:cache=1234567",
        "rocksdb:compression=none:cache=1MB"
    })
    void everySettingSurvivesTheWayToAnotherProcess(String name) {
        Contender contender = ComparisonResults.contender(name, Durability.OS);

        Contender again = Contender.fromArguments(contender.toArguments());

        assertThat(ComparisonResult.Entrant.of(again)).isEqualTo(ComparisonResult.Entrant.of(contender));
    }

    @Test
    void ownKeysOfAnyLengthPassEveryWorkloadThatAddsNone() throws Exception {
        List<Map.Entry<byte[], byte[]>> entries = IntStream.range(0, 300)
                .mapToObj(i -> Map.entry(new byte[1 + i], new byte[i % 7 * 100])) // each key is a prefix of the next
                .toList();
        OwnData.Source source = OwnData.write("mine", entries, directory.resolve(Comparison.DATA_FILE));
        List<Workload> workloads = Workload.compared().stream()
                .filter(workload -> workload != Workload.YCSB_D && workload != Workload.YCSB_E)
                .toList();
        LoadSettings load = new LoadSettings(
                workloads, 300, 400, 1, 0, KeyChoice.USUAL, 7, List.of(300), List.of(), List.of(source));
        Path own = Files.createDirectory(directory.resolve("own"));

        try (MeasuredProcess process = new MeasuredProcess(contender("week3"), load, own, System::nanoTime)) {
            Run run = process.run(0);

            assertThat(run.wrong()).isZero();
            assertThat(run.phase("fillrandom").orElseThrow().putBytes())
                    .isEqualTo(entries.stream()
                            .mapToLong(entry -> entry.getKey().length + entry.getValue().length)
                            .sum());
        }
    }

    @Test
    void coldGetIsMeasuredExactlyIfTheFilesCanBeEvicted() throws Exception {
        Run run = run("week2", load(1_000, Workload.FILLRANDOM).with(Probe.READCOLD));

        assertThat(run.recovered().coldGetMicros() > 0)
                .isEqualTo(PageCache.of(directory).isPresent());
    }

    @Test
    void itEndsWhenTheProcessThatStartedItIsGone() throws Exception {
        LoadSettings large = new LoadSettings(
                List.of(Workload.FILLRANDOM),
                10_000_000,
                100,
                1,
                0,
                KeyChoice.USUAL,
                7,
                List.of(10_000_000),
                List.of(),
                List.of());
        Contender contender = contender("map");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                MeasuredProcess.class.getName(),
                directory.toString()));
        Files.writeString(directory.resolve(MeasuredProcess.LOAD), Json.write(large));
        command.addAll(contender.toArguments());
        Process process = new ProcessBuilder(command).start();

        process.getOutputStream().write("0\n".getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().close(); // as the OS does when the parent process exits

        String said = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(said).contains(ChildJvm.ORPHANED);
        assertThat(process.waitFor()).isEqualTo(1);
        assertThat(directory.resolve(MeasuredProcess.REPLY)).doesNotExist();
    }

    private static LoadSettings load(int keys, Workload... workloads) {
        return new LoadSettings(
                List.of(workloads), keys, 100, 1, 0, KeyChoice.USUAL, 7, List.of(keys), List.of(), List.of());
    }

    private static Contender contender(String engine) {
        return new Contender(engine, new Target.Engine(Engines.named(engine)), OPTIONS);
    }

    private Run run(String engine, LoadSettings load) throws IOException {
        try (MeasuredProcess process = new MeasuredProcess(contender(engine), load, directory, System::nanoTime)) {
            return process.run(0);
        }
    }

    private Counts count(String engine, LoadSettings load, String name) throws IOException {
        return CountingRun.count(setup(contender(engine), load), Files.createDirectory(directory.resolve(name)));
    }

    private Setup setup(Contender contender, LoadSettings load) {
        return new Setup(contender, load, directory.resolve(Comparison.DATA_FILE), System::nanoTime);
    }
}
