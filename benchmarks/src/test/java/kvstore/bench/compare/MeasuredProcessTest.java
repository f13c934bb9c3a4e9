package kvstore.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kvstore.CompactionStrategy;
import kvstore.Compression;
import kvstore.Durability;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TableOptions;
import kvstore.bench.process.ChildJvm;
import kvstore.bench.report.Json;
import kvstore.bench.workload.Workload;
import kvstore.repeat.LongTest;
import kvstore.watch.StoreListener;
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
        LoadSettings load = new LoadSettings(Workload.compared(), 2_000, 20, threads, 0, KeyChoice.USUAL, 7);
        Contender contender = new Contender(engine, StorageEngine.named(engine), OPTIONS);
        try (ContenderRun session = ContenderRun.run(contender, load, directory, "store", StoreListener.NONE)) {
            assertThat(session.phases())
                    .hasSize(Workload.compared().size() + 1)
                    .allSatisfy(phase ->
                            assertThat(phase.wrong()).as(phase.figure()).isZero())
                    .allSatisfy(phase ->
                            assertThat(phase.perSecond()).as(phase.figure()).isPositive());
            assertThat(session.model().wrongEntries(session.store())).isZero();
        }
    }

    @Test
    void fullScanCountsItsHeapAllocation() throws Exception {
        LoadSettings load = new LoadSettings(List.of(Workload.READSEQ), 100, 20, 1, 0, KeyChoice.USUAL, 7);
        Contender contender = new Contender("lsm", StorageEngine.named("lsm"), OPTIONS);
        try (ContenderRun session = ContenderRun.run(contender, load, directory, "store", StoreListener.NONE)) {
            assertThat(session.phases().get(0).allocated()).isPositive();
        }
    }

    @Test
    void eachSyncedWriteCountsOneFsync() throws Exception {
        LoadSettings load = new LoadSettings(List.of(Workload.FILLSYNC), 2_000, 20, 1, 0, KeyChoice.USUAL, 7);
        Contender contender = new Contender("map", StorageEngine.named("map"), OPTIONS);
        try (ContenderRun session = ContenderRun.run(contender, load, directory, "store", StoreListener.NONE)) {
            ProcessResults found = session.found(List.of(), Map.of());

            assertThat(found.fsyncs()).isEqualTo(found.writes()).isEqualTo(20);
        }
    }

    @Test
    void anotherProcessCanVerifyTheContents() throws Exception {
        LoadSettings load =
                new LoadSettings(List.of(Workload.FILLRANDOM, Workload.YCSB_A), 1_000, 20, 2, 0, KeyChoice.USUAL, 7);
        Contender contender = new Contender("map", StorageEngine.named("map"), OPTIONS);
        MeasuredProcess.measure(contender, load, directory).close();

        MeasuredProcess.recover(contender, load, directory);

        assertThat(recovered().wrong()).isZero();
        ProcessResults found =
                Json.read(Files.readString(directory.resolve(MeasuredProcess.FOUND)), ProcessResults.class);
        assertThat(found.phases()).extracting(WorkloadResult::figure).containsExactly("fillrandom", "ycsb-a");
        assertThat(found.liveBytes()).isEqualTo(1_000 * (16 + 20));
        assertThat(found.assertions()).isTrue(); // tests always run with assertions enabled
    }

    @ParameterizedTest
    @CsvSource({"map, REWRITE", "lsm, FLUSH", "leveled, COMPACTION"})
    void backgroundEventsAreMarkedInTheirWorkload(String engine, EventMarker.Kind kind) throws Exception {
        LoadSettings load = new LoadSettings(
                List.of(Workload.FILLRANDOM, Workload.OVERWRITE), 20_000, 100, 1, 0, KeyChoice.USUAL, 7);
        Contender contender = new Contender(engine, StorageEngine.named(engine), OPTIONS);

        MeasuredProcess.measure(contender, load, directory).close();

        ProcessResults found =
                Json.read(Files.readString(directory.resolve(MeasuredProcess.FOUND)), ProcessResults.class);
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

    @Test
    void entriesThatAreLostByThenAreCounted() throws Exception {
        LoadSettings load = new LoadSettings(List.of(Workload.FILLRANDOM), 100, 20, 1, 0, KeyChoice.USUAL, 7);
        Contender contender = new Contender("map", StorageEngine.named("map"), OPTIONS);
        try (ContenderRun session = MeasuredProcess.measure(contender, load, directory)) {
            Operation step = new Operation(20);
            session.model().delete(step, 42);
            step.run(session.store());
        }

        MeasuredProcess.recover(contender, load, directory);

        assertThat(recovered().wrong()).isEqualTo(2); // one wrong get and one wrong scan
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

        assertThat(LoadSettings.fromArguments(load.toArguments())).isEqualTo(load);
        Contender again = Contender.fromArguments(contender.toArguments());
        assertThat(again.name()).isEqualTo("a name");
        assertThat(again.options()).hasToString(contender.options().toString());
    }

    @Test
    void itEndsWhenTheProcessThatStartedItIsGone() throws Exception {
        LoadSettings large = new LoadSettings(List.of(Workload.FILLRANDOM), 10_000_000, 100, 1, 0, KeyChoice.USUAL, 7);
        Contender contender = new Contender("map", StorageEngine.named("map"), OPTIONS);
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                MeasuredProcess.class.getName(),
                "measure",
                directory.toString(),
                Integer.toString(large.toArguments().size())));
        command.addAll(large.toArguments());
        command.addAll(contender.toArguments());
        Process process = new ProcessBuilder(command).start();

        process.getOutputStream().close(); // as the OS does when the parent process exits

        String said = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(said).contains(ChildJvm.ORPHANED);
        assertThat(process.waitFor()).isEqualTo(1);
        assertThat(directory.resolve(MeasuredProcess.FOUND)).doesNotExist();
    }

    private RecoveryResult recovered() throws Exception {
        return Json.read(Files.readString(directory.resolve(MeasuredProcess.RECOVERED)), RecoveryResult.class);
    }
}
