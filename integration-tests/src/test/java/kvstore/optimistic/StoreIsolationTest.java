package kvstore.optimistic;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the schedules of week 11 on the production store's transactions. */
class StoreIsolationTest {
    @ParameterizedTest
    @EnumSource
    void storeTransactionsAllowNoAnomaly(Schedule schedule) throws IOException {
        StoreOptions options = StoreOptions.defaults().withDisk(new SimulatedDisk());
        try (KeyValueStore store = StorageEngine.named("map").open(Path.of("/data"), options)) {
            assertThat(schedule.occursIn(store)).as(schedule.label()).isFalse();
        }
    }
}
