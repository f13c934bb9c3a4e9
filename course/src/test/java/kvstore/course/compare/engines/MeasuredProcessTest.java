package kvstore.course.compare.engines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.CompactionStrategy;
import kvstore.Compression;
import kvstore.Durability;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TableOptions;
import kvstore.course.compare.engines.ComparisonResult.Run;
import kvstore.bench.process.ChildJvm;
import kvstore.bench.report.Json;
import kvstore.bench.workload.KeyChoice;
import kvstore.bench.workload.Workload;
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
                new LoadSettings(Workload.compared(), 2_000, 20, threads, 0, KeyChoice.USUAL, 7, List.of(2_000)));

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
    @CsvSource({"map", "lsm", "leveled"})
    void countsRepeatExactlyDespiteBackgroundThreads(String engine) throws Exception {
        LoadSettings load = load(4_000, Workload.FILLRANDOM, Workload.OVERWRITE);

        assertThat(count(engine, load, "first")).isEqualTo(count(engine, load, "second"));
    }

    @Test
    void countedWritesDoNotPauseWhileReadsAreCounted() throws Exception {
        StringBuilder calls = new StringBuilder();
        StorageEngine recording = new PlantedSlowdownTest.FixedSpeed() {
            @Override
            public KeyValueStore open(Path store, StoreOptions options) throws IOException {
                calls.append('o');
                return new ForwardingStore(super.open(store, options)) {
                    @Override
                    public void put(byte[] key, byte[] value) throws IOException {
                        calls.append('p');
                        super.put(key, value);
                    }
                };
            }
        };

        CountingRun.count(
                new Contender("map", recording, OPTIONS), load(10, Workload.FILLRANDOM, Workload.OVERWRITE), directory);

        assertThat(calls)
                .as("opens and puts; a pause would start an idle compaction")
                .matches("op{20}oo");
    }

    @Test
    void entriesThatAreLostByThenAreCounted() throws Exception {
        LoadSettings load = load(100, Workload.FILLRANDOM);
        try (ContenderRun run =
                new ContenderRun(contender("map"), load, load.workloads(), directory, System::nanoTime)) {
            run.run(Workload.FILLRANDOM);
            run.store().delete(run.model().keyOf(42));

            assertThat(run.recover(-1).wrong()).isEqualTo(2); // one wrong get and one wrong scan
        }
    }

    @Test
    void loadAndContenderSurviveTheWayToAnotherProcess() {
        LoadSettings load =
                new LoadSettings(Workload.compared(), 100, 10, 2, 50, KeyChoice.ZIPFIAN, -7, List.of(10, 100));
        Contender contender = new Contender(
                "a name",
                StorageEngine.named("leveled"),
                OPTIONS.withBlockCacheBytes(5)
                        .withCompaction(CompactionStrategy.TIERED)
                        .withTables(new TableOptions(512, Compression.NONE, 0)));

        assertThat(Json.read(Json.write(load), LoadSettings.class)).isEqualTo(load);
        Contender again = Contender.fromArguments(contender.toArguments());
        assertThat(again.name()).isEqualTo("a name");
        assertThat(again.options()).hasToString(contender.options().toString());
    }

    @Test
    void itEndsWhenTheProcessThatStartedItIsGone() throws Exception {
        LoadSettings large = new LoadSettings(
                List.of(Workload.FILLRANDOM), 10_000_000, 100, 1, 0, KeyChoice.USUAL, 7, List.of(10_000_000));
        Contender contender = new Contender("map", StorageEngine.named("map"), OPTIONS);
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
        return new LoadSettings(List.of(workloads), keys, 100, 1, 0, KeyChoice.USUAL, 7, List.of(keys));
    }

    private static Contender contender(String engine) {
        return new Contender(engine, StorageEngine.named(engine), OPTIONS);
    }

    private Run run(String engine, LoadSettings load) throws IOException {
        try (MeasuredProcess process = new MeasuredProcess(contender(engine), load, directory, System::nanoTime)) {
            return process.run(0);
        }
    }

    private Counts count(String engine, LoadSettings load, String name) throws IOException {
        return CountingRun.count(contender(engine), load, Files.createDirectory(directory.resolve(name)));
    }
}
