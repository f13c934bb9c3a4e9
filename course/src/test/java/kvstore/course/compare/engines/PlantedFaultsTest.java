package kvstore.course.compare.engines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import kvstore.Compression;
import kvstore.Durability;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.VerifyReport;
import kvstore.bench.workload.KeyChoice;
import kvstore.bench.workload.Workload;
import kvstore.cli.command.Engines;
import kvstore.files.ObservedDisk;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs whole comparisons of real engines on a clock that only their puts and reads advance, so that every time is exact. */
class PlantedFaultsTest {
    private static final long MICROSECOND = 1_000;
    private static final List<Workload> WORKLOADS =
            List.of(Workload.FILLRANDOM, Workload.READMISSING, Workload.OVERWRITE);
    private static final StoreOptions OPTIONS = StoreOptions.defaults()
            .withDurability(Durability.OS)
            .withMemtableBytes(32 << 10)
            .withBackgroundWork(false);

    private final AtomicLong clock = new AtomicLong();
    private final List<String> calls = new ArrayList<>();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @Test
    @GateTest
    void slowdownShowsOnlyInTheRowOfItsLessonBesideEachLessonsGain() throws IOException {
        Map<String, List<String>> rows = steps(
                new Timed("week3", UnaryOperator.identity(), options -> options.blockCacheBytes() > 0 ? 900 : 100));

        assertThat(rowsWith(rows, "cost put")).containsExactly("+cache");
        assertThat(rowsWith(rows, "gain get of missing key")).contains("+filter");
        assertThat(rowsWith(rows, "cost write amplification")).containsExactly("+leveled");
        assertThat(rowsWith(rows, "compressed to")).containsExactly("+compression");
    }

    @Test
    @LongTest
    void uselessFilterShowsOnlyInTheFiltersRow() throws IOException {
        Map<String, List<String>> rows = steps(new Timed(
                "week3", options -> options.withTables(options.tables().withFilterBitsPerKey(0)), _ -> 100));

        assertThat(rows.get("+filter")).singleElement().asString().startsWith(" no clear change in get of missing key");
        assertThat(rowsWith(rows, "gain space amplification")).containsExactly("+leveled", "+compression");
    }

    @Test
    @LongTest
    void missingCompressionShowsOnlyInItsRow() throws IOException {
        Map<String, List<String>> rows = steps(new Timed(
                "week3", options -> options.withTables(options.tables().withCompression(Compression.NONE)), _ -> 100));

        assertThat(rows.get("+compression"))
                .singleElement()
                .asString()
                .startsWith(" no clear change in space amplification");
        assertThat(rowsWith(rows, "gain space amplification")).containsExactly("+leveled");
        assertThat(rowsWith(rows, "compressed to 100 vs 100 %")).containsExactly("+compression");
    }

    @Test
    @GateTest
    void fsyncGainsTheWritesThatAPowerCutWouldLoseAndCountsPrecedeTheRuns() throws IOException {
        Timed week1 = new Timed(
                "week1", UnaryOperator.identity(), options -> options.durability() == Durability.SYNC ? 900 : 100);
        Lineup lineup =
                Lineup.ofSteps(Lesson.ofWeek(1), new Contender("week1", new Target.Engine(week1), OPTIONS), null);

        Report report = run(lineup, load(10).with(Probe.POWERCUT));

        assertThat(ComparisonResults.text(report, false).replaceAll(" +", " "))
                .contains("""
                An fsync for each write (durability=sync against os), chapter 1.3:
                 gain lost in power cut 0 vs 100 % of puts
                """, " cost put 900 vs 100 µs (9×); 1,000 vs 0 fsyncs/1,000");
        assertThat(String.join(" ", calls))
                .as("a warm-up, and three runs in a rotating order although the time is up")
                .isEqualTo("week1 +durability [0] +durability week1 [1] week1 +durability [2] +durability week1 [3]");
    }

    /** Returns the lines of each step. The heap is left out, because other tests share it. */
    private Map<String, List<String>> steps(Timed week3) throws IOException {
        Contender week2 = new Contender(
                "week2", new Target.Engine(new Timed("week2", UnaryOperator.identity(), _ -> 100)), OPTIONS);
        Lineup lineup =
                Lineup.ofSteps(Lesson.ofWeek(3), new Contender("week3", new Target.Engine(week3), OPTIONS), week2);
        Map<String, List<String>> rows = new LinkedHashMap<>();
        for (TradeOff step : run(lineup, load(500)).tradeOffs()) {
            rows.put(
                    step.pair().contender(),
                    step.findings().stream()
                            .map(finding -> finding.line())
                            .filter(line -> !line.contains("heap"))
                            .toList());
        }
        assertThat(rows).containsOnlyKeys("+blocks", "+filter", "+leveled", "+tiered", "+compression", "+cache");
        return rows;
    }

    private static List<String> rowsWith(Map<String, List<String>> rows, String text) {
        return rows.entrySet().stream()
                .filter(row -> row.getValue().stream().anyMatch(line -> line.contains(text)))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static LoadSettings load(int keys) {
        return new LoadSettings(WORKLOADS, keys, 1_000, 1, 50, KeyChoice.USUAL, 7, List.of(keys), List.of(), List.of());
    }

    private Report run(Lineup lineup, LoadSettings load) throws IOException {
        Comparison.Listener listener = new Comparison.Listener() {
            @Override
            public void measuring(String contender, int run, int turn) {
                calls.add(contender);
            }

            @Override
            public void reached(ComparisonResult outcome) {
                assertThat(outcome.counts()).hasSameSizeAs(lineup.contenders());
                calls.add("[" + outcome.runs() + "]");
            }
        };
        ComparisonResult outcome = new Comparison("test", load, lineup.contenders(), directory, listener)
                .run(9, Duration.ZERO, (contender, own) -> new MeasuredProcess(contender, load, own, clock::get));
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.correct()).isTrue();
        return new Report(outcome, lineup.steps());
    }

    /** A week's engine with a planted fault. A get takes 100 µs, and as long again for each file that it reads. */
    private final class Timed implements StorageEngine {
        private final StorageEngine engine;
        private final UnaryOperator<StoreOptions> fault;
        private final ToLongFunction<StoreOptions> putMicros;

        Timed(String week, UnaryOperator<StoreOptions> fault, ToLongFunction<StoreOptions> putMicros) {
            this.engine = Engines.named(week);
            this.fault = fault;
            this.putMicros = putMicros;
        }

        @Override
        public KeyValueStore open(Path store, StoreOptions options) throws IOException {
            ObservedDisk disk = new ObservedDisk(options.disk());
            return new ForwardingStore(engine.open(store, fault.apply(options).withDisk(disk))) {
                @Override
                public void put(byte[] key, byte[] value) throws IOException {
                    clock.addAndGet(putMicros.applyAsLong(options) * MICROSECOND);
                    super.put(key, value);
                }

                @Override
                public byte @Nullable [] get(byte[] key) throws IOException {
                    long before = disk.counts().reads();
                    byte[] value = super.get(key);
                    clock.addAndGet((1 + disk.counts().reads() - before) * 100 * MICROSECOND);
                    return value;
                }
            };
        }

        @Override
        public String name() {
            return engine.name();
        }

        @Override
        public String description() {
            return engine.description();
        }

        @Override
        public int week() {
            return engine.week();
        }

        @Override
        public VerifyReport verify(Path store, StoreOptions options) throws IOException {
            return engine.verify(store, options);
        }
    }
}
