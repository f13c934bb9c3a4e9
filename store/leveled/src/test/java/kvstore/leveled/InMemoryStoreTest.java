package kvstore.leveled;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The options for an application's unit tests. */
class InMemoryStoreTest {
    private static final Path DIRECTORY = Path.of("store");
    private static final byte[] KEY = {1};

    private volatile Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private final StoreOptions options = StoreOptions.inMemory().withClock(() -> now);

    @ParameterizedTest
    @ValueSource(strings = {"map", "lsm", "leveled"})
    void dataBelongToTheOptionsAndTouchNoFile(String name, @TempDir Path real) throws IOException {
        StorageEngine engine = StorageEngine.named(name);
        try (KeyValueStore store = engine.open(real, options)) {
            store.put(KEY, KEY);
            store.flush();
        }

        try (KeyValueStore reopened = engine.open(real, options);
                KeyValueStore other = engine.open(real, StoreOptions.inMemory())) {
            assertThat(reopened.get(KEY)).isEqualTo(KEY);
            assertThat(other.get(KEY)).isNull();
        }
        assertThat(real).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"map", "lsm", "leveled"})
    void keyExpiresWhenTheClockPassesItsDeadline(String name) throws IOException {
        try (KeyValueStore store = StorageEngine.named(name).open(DIRECTORY, options)) {
            store.put(KEY, KEY, Duration.ofDays(30));

            now = now.plus(Duration.ofDays(29));
            assertThat(Objects.requireNonNull(store.find(KEY)).timeToLive()).hasValue(Duration.ofDays(1));

            now = now.plus(Duration.ofDays(1)).plusMillis(1);
            assertThat(store.get(KEY)).isNull();
            assertThat(store.time()).isEqualTo(now);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2330", "3030", "9999"})
    void aStepOfAnyLengthCounts(String year) throws IOException {
        try (KeyValueStore store = StorageEngine.named("leveled").open(DIRECTORY, options)) {
            store.put(KEY, KEY, Duration.ofHours(1));

            now = Instant.parse(year + "-01-01T00:00:00Z");

            assertThat(store.get(KEY)).isNull();
        }
    }

    @Test
    void expiredKeyStaysExpiredWhenTheClockIsSetBack() throws IOException {
        try (KeyValueStore store = StorageEngine.named("leveled").open(DIRECTORY, options)) {
            store.put(KEY, KEY, Duration.ofHours(1));
            now = now.plus(Duration.ofHours(2));
            assertThat(store.get(KEY)).isNull();

            now = now.minus(Duration.ofHours(2));

            assertThat(store.get(KEY)).isNull();
        }
    }

    @Test
    void snapshotReadsATableThatCompactionHasReplaced() throws IOException {
        try (KeyValueStore store = StorageEngine.named("leveled").open(DIRECTORY, options.withBlockCacheBytes(0))) {
            store.put(KEY, KEY);
            store.flush();
            try (Snapshot before = store.snapshot()) {
                store.delete(KEY);
                store.compact(KeyRange.all());

                assertThat(before.get(KEY)).isEqualTo(KEY);
            }
        }
    }
}
