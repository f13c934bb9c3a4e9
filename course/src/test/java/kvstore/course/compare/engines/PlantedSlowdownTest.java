package kvstore.course.compare.engines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import kvstore.Durability;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.VerifyReport;
import kvstore.bench.workload.KeyChoice;
import kvstore.bench.workload.Workload;
import kvstore.repeat.GateTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs whole comparisons on a clock that only the engines advance, so that every time is known in advance. */
@GateTest
class PlantedSlowdownTest {
    private static final AtomicLong CLOCK = new AtomicLong();
    private static final long MICROSECOND = 1_000;

    private final List<String> turns = new ArrayList<>();

    @TempDir
    private Path directory;

    @Test
    void slowMissingGetShowsInItsCellAndNowhereElse() throws IOException {
        String summary = compareWith(new SlowWhenMissing());

        assertThat(summary)
                .containsPattern("put, µs +200 +200\n")
                .containsPattern(" get, µs +100 +100\n")
                .containsPattern("get missing key, µs +100 +700\n")
                .containsPattern("bytes written per byte +(\\S+) +\\1\n")
                .contains("my-map against map: no clear gain or cost in the counts; see the times");
        assertThat(turns)
                .as("a warm-up, and three runs although the time is up")
                .containsExactly("map", "my-map", "my-map", "map", "map", "my-map", "my-map", "map");
    }

    private String compareWith(StorageEngine planted) throws IOException {
        StoreOptions options = StoreOptions.defaults().withDurability(Durability.OS);
        List<Workload> workloads = List.of(Workload.FILLRANDOM, Workload.READRANDOM, Workload.READMISSING);
        LoadSettings load = new LoadSettings(workloads, 100, 20, 1, 0, KeyChoice.USUAL, 7, List.of(100));
        List<Contender> both =
                List.of(new Contender("map", new FixedSpeed(), options), new Contender("my-map", planted, options));
        ComparisonResult outcome = new Comparison(load, both, 9, Duration.ZERO, directory, List.of())
                .run(
                        "test",
                        (name, _, _) -> turns.add(name),
                        (contender, own) -> new MeasuredProcess(contender, load, own, CLOCK::get));
        return ComparisonText.summary(outcome, UnaryOperator.identity());
    }

    /** The engine {@code map}, with puts of 200 µs and gets of 100 µs. */
    public static class FixedSpeed implements StorageEngine {
        private static final StorageEngine MAP = StorageEngine.named("map");

        long missingMicros() {
            return 100;
        }

        @Override
        public KeyValueStore open(Path directory, StoreOptions options) throws IOException {
            return new ForwardingStore(MAP.open(directory, options)) {
                @Override
                public void put(byte[] key, byte[] value) throws IOException {
                    CLOCK.addAndGet(200 * MICROSECOND);
                    super.put(key, value);
                }

                @Override
                public byte @Nullable [] get(byte[] key) throws IOException {
                    byte[] value = super.get(key);
                    CLOCK.addAndGet((value == null ? missingMicros() : 100) * MICROSECOND);
                    return value;
                }
            };
        }

        @Override
        public String name() {
            return MAP.name();
        }

        @Override
        public String description() {
            return "Fixed Speed";
        }

        @Override
        public int week() {
            return MAP.week();
        }

        @Override
        public VerifyReport verify(Path directory, StoreOptions options) throws IOException {
            return MAP.verify(directory, options);
        }
    }

    public static final class SlowWhenMissing extends FixedSpeed {
        @Override
        long missingMicros() {
            return 700;
        }
    }
}
