package kvstore.transactions;

import static kvstore.transactions.Stores.bytes;
import static kvstore.transactions.Stores.contents;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A read sees the data and the time of one instant. */
class ReadPointTest {
    private static final byte[] KEY = bytes("lease");
    private static final Duration TTL = Duration.ofSeconds(2);

    private final ManualTime time = new ManualTime();

    interface Read {
        boolean findsKey(KeyValueStore store) throws IOException;
    }

    static Stream<Arguments> reads() {
        return Stores.engines().stream()
                .flatMap(engine -> Stream.<Named<Read>>of(
                                Named.of("get", store -> store.get(KEY) != null),
                                Named.of("find", store -> store.find(KEY) != null),
                                Named.of("scan", store -> !contents(store).isEmpty()),
                                Named.of("transact", store -> store.transact(reader -> reader.get(KEY) != null)))
                        .map(read -> Arguments.of(engine, read)));
    }

    @ParameterizedTest
    @MethodSource("reads")
    void aKeyRenewedDuringAReadIsFoundAfterItsOldDeadline(String engine, Read read) throws IOException {
        try (KeyValueStore store = open(engine)) {
            store.put(KEY, KEY, TTL);
            time.beforeNextReading(() -> {
                try {
                    store.put(KEY, KEY, Duration.ofHours(1));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                time.pass(TTL.plusMillis(1));
            });

            assertThat(read.findsKey(store)).isTrue();
        }
    }

    @Test
    void aSnapshotScanKeepsAKeyThatExpiredAndWasCompactedLater() throws IOException {
        try (KeyValueStore store = open("leveled")) {
            store.put(bytes("a"), bytes("1"), TTL);
            store.flush();
            store.compact(KeyRange.all());
            for (int i = 0; i < 100; i++) {
                store.delete(bytes("b" + i));
            }
            try (Snapshot snapshot = store.snapshot()) {
                time.pass(TTL.plusMillis(1));
                store.compact(KeyRange.prefix(bytes("a")));
                assertThat(contents(store)).as("proposes a run of tombstones").isEmpty();
                assertThat(contents(store)).as("confirms the run").isEmpty();

                assertThat(contents(snapshot)).containsExactly("a=1");
            }
        }
    }

    @ParameterizedTest
    @MethodSource("kvstore.transactions.Stores#engines")
    void aPositionedCursorThrowsAfterItsStoreIsClosed(String engine) throws IOException {
        KeyValueStore store = open(engine);
        store.put(KEY, KEY);
        try (Cursor cursor = store.scan(KeyRange.all())) {
            assertThat(cursor.next()).isTrue();
            store.close();

            assertThatIllegalStateException().isThrownBy(cursor::key);
            assertThatIllegalStateException().isThrownBy(cursor::value);
            assertThatIllegalStateException().isThrownBy(cursor::expiry);
        }
    }

    private KeyValueStore open(String engine) throws IOException {
        StoreOptions options = StoreOptions.defaults().withDisk(new SimulatedDisk());
        return StorageEngine.named(engine).open(Path.of("/store"), options.withTimeSource(time));
    }
}
