package kvstore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TimeSource;
import kvstore.clock.ClockReset;
import kvstore.io.RealDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A key that a read-only command has found expired does not return when the machine's clock is set back. */
class ExpiredReadsTest {
    private static final byte[] KEY = "a".getBytes(UTF_8);
    private static final StoreOptions YESTERDAY = StoreOptions.defaults().withTimeSource(new TimeSource() {
        @Override
        public long wallMillis() {
            return SYSTEM.wallMillis() - Duration.ofDays(1).toMillis();
        }

        @Override
        public long steadyNanos() {
            return SYSTEM.steadyNanos();
        }

        @Override
        public void sleep(long millis) {
            SYSTEM.sleep(millis);
        }
    });

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"map, get a", "lsm, scan", "leveled, get a", "leveled, count", "leveled, export -"})
    void keyStaysExpiredForReadersAndWriters(String name, String line) throws IOException {
        StorageEngine engine = expireAndRead(name, line);

        try (KeyValueStore reader = engine.openReadOnly(directory, YESTERDAY)) {
            assertThat(reader.get(KEY)).isNull();
        }
        engine.open(directory, YESTERDAY).close();
        assertThat(RealDisk.instance().list(directory)).noneMatch(file -> file.startsWith("CLOCK."));
        try (KeyValueStore writer = engine.open(directory, YESTERDAY)) {
            assertThat(writer.get(KEY)).isNull();
        }
    }

    @Test
    void deletingTheMarkUndoesAReadWithAWrongClock() throws IOException {
        StorageEngine engine = expireAndRead("leveled", "get a");

        for (String file : RealDisk.instance().list(directory)) {
            if (file.startsWith("CLOCK.")) {
                RealDisk.instance().delete(directory.resolve(file));
            }
        }

        try (KeyValueStore store = engine.open(directory, YESTERDAY)) {
            assertThat(store.get(KEY)).isNotNull();
        }
    }

    @Test
    void resetOfTheClockDeletesTheKeyAndTheReadersMark() throws IOException {
        StorageEngine engine = expireAndRead("leveled", "get a");
        assertThat(ClockReset.isNeeded(directory, YESTERDAY)).isTrue();

        assertThat(ClockReset.run(engine, directory, YESTERDAY).deleted()).isOne();

        assertThat(ClockReset.isNeeded(directory, YESTERDAY)).isFalse();
    }

    private StorageEngine expireAndRead(String name, String line) throws IOException {
        StorageEngine engine = StorageEngine.named(name);
        try (KeyValueStore store = engine.open(directory, YESTERDAY)) {
            store.put(KEY, "secret".getBytes(UTF_8), Duration.ofHours(1));
        }
        Run run = new Run(directory).variable("KV_ENGINE", name).variable("KV_MEMTABLE_SIZE", "");

        assertThat(run.kv(line.split(" ", -1))).as(run::errors).isIn(0, 1);

        assertThat(run.output()).doesNotContain("secret");
        return engine;
    }
}
