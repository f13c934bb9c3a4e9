package kvstore.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.Durability;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.VerifyReport;
import kvstore.bench.workload.Workload;
import kvstore.watch.StoreListener;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContenderRunTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 16})
    void rateIsThatOfTheStoreHoweverTheThreadsInterleave(int threads, @TempDir Path directory) throws IOException {
        AtomicLong clock = new AtomicLong();
        LoadSettings load = new LoadSettings(List.of(Workload.FILLRANDOM), 2_000, 20, threads, 0, KeyChoice.USUAL, 7);
        Contender contender = new Contender(
                "fixed", new FixedSpeedEngine(clock), StoreOptions.defaults().withDurability(Durability.OS));

        try (ContenderRun run = ContenderRun.run(contender, load, directory, "store", StoreListener.NONE, clock::get)) {
            assertThat(run.phases().get(0).perSecond()).isEqualTo(1_000);
        }
    }

    /** Only puts advance the clock, each by a millisecond. */
    private record FixedSpeedEngine(AtomicLong clock) implements StorageEngine {
        private static final StorageEngine MAP = StorageEngine.named("map");

        @Override
        public String name() {
            return "fixed";
        }

        @Override
        public String description() {
            return "1,000 puts a second";
        }

        @Override
        public int week() {
            return MAP.week();
        }

        @Override
        public KeyValueStore open(Path directory, StoreOptions options) throws IOException {
            return new ForwardingStore(MAP.open(directory, options)) {
                @Override
                public void put(byte[] key, byte[] value) throws IOException {
                    clock.addAndGet(1_000_000);
                    super.put(key, value);
                }
            };
        }

        @Override
        public VerifyReport verify(Path directory, StoreOptions options) throws IOException {
            return MAP.verify(directory, options);
        }
    }
}
