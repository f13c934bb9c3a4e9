package kvstore.bench.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.Compression;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.bench.store.Subject;
import kvstore.bench.workload.WorkloadRunner.Limit;
import kvstore.bench.workload.WorkloadRunner.Outcome;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WorkloadRunnerTest {
    private static final Plan PLAN = new Plan(List.of(), 1_000, 20, 1, 1 << 20, 0, 0, 7);
    private static final Keys KEYS = new Keys(PLAN.count(), PLAN.seed());

    private KeyValueStore store;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        store = StorageEngine.named("map").open(directory, PLAN.settings(false).storeOptions());
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @ParameterizedTest
    @CsvSource({"1, true", "16, true", "1, false", "16, false"})
    void rateIsThatOfTheStoreHoweverTheThreadsInterleave(int threads, boolean checked) throws IOException {
        AtomicLong clock = new AtomicLong();
        Subject fixedSpeed = Subject.of(new ForwardingStore(store) {
            @Override
            public void put(byte[] key, byte[] value) throws IOException {
                clock.addAndGet(1_000_000);
                super.put(key, value);
            }
        });
        Plan plan = PLAN.withThreads(threads);
        KeyModel model = checked ? new ReferenceModel(plan, 0) : new KeyModel(plan, KEYS);

        Outcome fill =
                new WorkloadRunner(fixedSpeed, plan, KeyChoice.USUAL, model, clock::get).run(Workload.FILLRANDOM);

        assertThat(fill.perSecond()).isEqualTo(1_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 7})
    void everyKeyIsWrittenHoweverManyThreadsShareThem(int threads) throws IOException {
        Outcome fill = runner(PLAN.withThreads(threads)).run(Workload.FILLRANDOM);

        assertThat(fill.operations()).isEqualTo(PLAN.count());
        assertThat(CheckedScan.of(Subject.of(store), PLAN, KEYS)).isEqualTo(PLAN.count());
    }

    @Test
    void getThatMissesItsKeyYieldsNoResult() {
        assertThatThrownBy(() -> runner(PLAN).run(Workload.READRANDOM)).hasMessageContaining("a key is lost");
    }

    @Test
    void ycsbRunsOnAStoreThatAnotherRunnerFilled() throws IOException {
        runner(PLAN).run(Workload.FILLSEQ);
        WorkloadRunner mixed = runner(PLAN);

        for (Workload workload : Workload.values()) {
            if (workload.isOfYcsb()) {
                assertThat(mixed.run(workload, Limit.of(500, 600)).operations()).isEqualTo(500);
            }
        }

        assertThat(mixed.run(Workload.READSEQ).operations())
                .as("with the new keys")
                .isGreaterThan(PLAN.count());
    }

    @Test
    void writerThatIsHeldBackTakesItsTime() throws IOException {
        runner(PLAN).run(Workload.FILLRANDOM);

        Outcome writer = runner(PLAN.with(Compression.NONE, 0, 10_000))
                .runParts(Workload.READWHILEWRITING, Limit.of(50_000, 600))
                .getLast();

        assertThat(writer.seconds())
                .as("up to the last eight, which come together")
                .isGreaterThanOrEqualTo((writer.operations() - 9) / 10_000.0);
    }

    private WorkloadRunner runner(Plan plan) {
        return WorkloadRunner.of(Subject.of(store), plan, KEYS);
    }
}
