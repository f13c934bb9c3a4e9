package kvstore.bench.sidebyside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import kvstore.Compression;
import kvstore.bench.process.ChildJob;
import kvstore.bench.process.Measurements;
import kvstore.bench.store.Subject;
import kvstore.bench.store.SubjectProvider;
import kvstore.bench.store.Subjects;
import kvstore.bench.workload.CorrectnessCheck;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Workload;
import kvstore.bench.workload.WorkloadRunner;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class WorkerTest {
    /** The read duration is zero, so each workload stops after a few reads. */
    private static final Plan PLAN = new Plan(Workload.sideBySide(), 2_000, 100, 2, 64 << 10, 1 << 20, 0, 7);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    static List<String> someEngines() {
        return Sample.oneIn(3, List.of("map", "lsm", "leveled"));
    }

    @ParameterizedTest
    @MethodSource("someEngines")
    @LongTest
    void everyWorkloadYieldsItsMetrics(String engine) throws Exception {
        Measurements measured = Worker.run(Subjects.named(engine), PLAN, directory);

        for (Workload workload : PLAN.workloads()) {
            if (workload.needsNewProcess()) {
                continue;
            }
            List<String> names = workload == Workload.READWHILEWRITING
                    ? List.of("readwhilewriting.reader", "readwhilewriting.writer")
                    : List.of(workload.id());
            for (String name : names) {
                assertThat(measured.metrics().get(name)).as(name).isPositive();
                assertThat(measured.metrics().get(name + ".p999")).as(name).isPositive();
            }
        }
        double valuesBytes = 2_000 * 100; // values only: keys may be prefix-compressed
        assertThat(measured.metrics().get("diskBytes")).isGreaterThan(valuesBytes);
        assertThat(measured.metrics().get("overwrittenDiskBytes")).isGreaterThan(valuesBytes);
    }

    @Test
    @LongTest
    void aColdStartReadsWhatAnEarlierOpeningHasWritten() throws Exception {
        ChildJob job = new ChildJob("read", Subjects.named("leveled"), PLAN, directory);
        new ColdStart(job).fill();

        assertThat(new ColdStart(job).read().metrics()).containsOnlyKeys("readcold.open", "readcold", "readcold.first");
    }

    @Test
    void coldStartWithMissingKeysYieldsNoMetric() {
        ColdStart ofNothing = new ColdStart(new ChildJob("read", Subjects.named("leveled"), PLAN, directory));

        assertThatThrownBy(ofNothing::read).hasMessage("a key is lost");
    }

    @Test
    void metricsRoundTripThroughALine() {
        Measurements measured = Measurements.empty();

        assertThat(measured.take("figure fillseq.p50=1.5")).isTrue();
        assertThat(measured.take("a line of some library")).isFalse();
        assertThat(measured.metrics()).containsOnly(java.util.Map.entry("fillseq.p50", 1.5));
    }

    @Test
    void planRoundTripsThroughArguments() {
        assertThat(Plan.fromArguments(PLAN.toArguments())).isEqualTo(PLAN);
        Plan compressing = PLAN.with(Compression.ZSTD, 50, 0).warmUp(3);
        assertThat(Plan.fromArguments(compressing.toArguments())).isEqualTo(compressing);
        Plan heldBack = PLAN.with(Compression.NONE, 0, 90_000);
        assertThat(Plan.fromArguments(heldBack.toArguments())).isEqualTo(heldBack);
    }

    @ParameterizedTest
    @EnumSource(names = {"LZ4", "ZSTD"})
    @LongTest
    void aStoreThatCanCompressDoesSoWithValuesThatCanBeCompressed(Compression compression) throws Exception {
        Plan plain = PLAN.withCount(20_000).with(Compression.NONE, 80, 0);

        long compressed = tableBytes(plain.with(compression, 80, 0), "compressed");

        assertThat(compressed).isPositive().isLessThan(tableBytes(plain, "plain") / 2);
    }

    private long tableBytes(Plan plan, String name) throws Exception {
        Path store = Files.createDirectory(directory.resolve(name));
        Keys keys = new Keys(plan.count(), plan.seed());
        try (Subject subject = Subjects.named("leveled").open(store, plan.settings(false))) {
            WorkloadRunner.of(subject, plan.withThreads(1), keys).run(Workload.FILLSEQ);
            return subject.stats().entrySet().stream()
                    .filter(stat -> stat.getKey().matches("level_[0-9]+_size"))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
        }
    }

    @Test
    @LongTest
    void compressingStoresAreCheckedLikeOthers() throws Exception {
        Plan compressing = PLAN.with(Compression.LZ4, 50, 0);

        CorrectnessCheck.check(Subjects.named("leveled"), Files.createDirectory(directory.resolve("x")), compressing);

        assertThatThrownBy(() -> CorrectnessCheck.check(
                        new Forgetful(), Files.createDirectory(directory.resolve("y")), compressing))
                .hasMessageContaining("forgetful gives a wrong answer");
    }

    @Test
    void aStoreThatAnswersWronglyIsNotTimed() {
        assertThatThrownBy(() ->
                        CorrectnessCheck.check(new Forgetful(), Files.createDirectory(directory.resolve("x")), PLAN))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("forgetful gives a wrong answer");
    }

    /** A store that discards all writes. */
    private static final class Forgetful implements SubjectProvider, Subject {
        @Override
        public String name() {
            return "forgetful";
        }

        @Override
        public String version() {
            return "0";
        }

        @Override
        public Subject open(Path into, Settings settings) {
            return this;
        }

        @Override
        public void put(byte[] key, byte[] value) {}

        @Override
        public void delete(byte[] key) {}

        @Override
        public byte @Nullable [] get(byte[] key) {
            return Arrays.equals(key, new byte[0]) ? key : null;
        }

        @Override
        public long scan(byte @Nullable [] from, long limit, EntryConsumer consumer) {
            return 0;
        }

        @Override
        public void close() throws IOException {}
    }
}
