package kvstore.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.net.client.CallTimeout;
import kvstore.net.client.OpenCalls;
import kvstore.net.client.RemoteCursor;
import kvstore.net.link.Ranges;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests of a client against a healthy server. The engine contract suite checks that it behaves like a local store. */
class KvClientTest {
    @SuppressWarnings("NullAway.Init")
    private ServedMap served;

    @SuppressWarnings("NullAway.Init")
    private KvClient client;

    @BeforeEach
    void connect() throws IOException {
        served = new ServedMap();
        client = served.connect();
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        served.close();
    }

    @Test
    void writesAreVisibleToOtherClients() throws IOException {
        client.put(bytes("k"), bytes("v"));

        try (KvClient other = served.connect()) {
            assertThat(other.get(bytes("k"))).isEqualTo(bytes("v"));
            assertThat(other.get(bytes("absent"))).isNull();
        }
    }

    @Test
    void entriesExpireOnTheServer() throws Exception {
        client.put(bytes("k"), bytes("v"), Duration.ofMillis(20));
        client.put(bytes("long"), bytes("v"), Duration.ofHours(1));

        Eventually.isTrue(() -> client.get(bytes("k")) == null);

        assertThat(client.find(bytes("k"))).isNull();
        assertThat(keys(client.scan(KeyRange.all()))).containsExactly("long");
    }

    @Test
    void anEntryAndItsCopyHaveTheSameLastMoment() throws IOException {
        client.put(bytes("k"), bytes("v"), Duration.ofHours(1));
        Entry entry = Objects.requireNonNull(client.find(bytes("k")));
        Instant expiry = entry.expiry().orElseThrow();
        assertThat(entry.timeToLive().orElseThrow()).isBetween(Duration.ofMinutes(59), Duration.ofHours(1));

        client.write(new WriteBatch().put(bytes("copy"), bytes("v"), expiry));

        assertThat(Objects.requireNonNull(client.find(bytes("copy"))).expiry()).contains(expiry);
        try (Cursor cursor = client.scan(KeyRange.all())) {
            assertThat(cursor.next()).isTrue();
            assertThat(cursor.expiry()).contains(expiry);
        }
    }

    @Test
    void updatesTouchAndKeepTimesToLiveAndHaveConditions() throws IOException {
        byte[] key = bytes("k");
        assertThat(client.update(new Update().ifAbsent(key).put(key, bytes("v"), Duration.ofHours(1)))
                        .isDone())
                .isTrue();
        Optional<Instant> expiry = Objects.requireNonNull(client.find(key)).expiry();
        assertThat(client.update(new Update().ifAbsent(key).put(key, bytes("w")))
                        .refusedCondition())
                .isEqualTo(1);
        client.update(new Update().ifValue(key, bytes("v")).putKeepingTimeToLive(key, bytes("w")));
        assertThat(Objects.requireNonNull(client.find(key)).expiry()).isEqualTo(expiry);
        client.update(new Update().touch(key, Duration.ofHours(9)));
        assertThat(client.getEntry(key).timeToLive().orElseThrow()).isGreaterThan(Duration.ofHours(8));
        client.update(new Update().touchForever(key));

        assertThat(client.getEntry(key).timeToLive()).isEmpty();
        assertThat(client.getEntry(key).value()).isEqualTo(bytes("w"));
        UpdateResult refused =
                client.update(new Update().put(bytes("x"), key).touch(bytes("absent"), Duration.ofHours(1)));
        assertThat(refused.refusedCondition()).isEqualTo(2);
        assertThat(client.get(bytes("x"))).isNull();
    }

    @Test
    void aConditionOnAVersionHoldsUntilTheNextChange() throws IOException {
        byte[] key = bytes("k");
        client.put(key, bytes("1"));
        long version = client.getEntry(key).version();
        assertThat(client.update(new Update().ifVersion(key, version).touch(key, Duration.ofHours(1)))
                        .version())
                .as("a touch changes no version")
                .isEqualTo(version);

        UpdateResult done = client.update(new Update().ifVersion(key, version).put(key, bytes("2")));
        UpdateResult late = client.update(new Update().ifVersion(key, version).put(key, bytes("3")));

        assertThat(done.version()).isGreaterThan(version);
        assertThat(late.isDone()).isFalse();
        assertThat(Objects.requireNonNull(late.current()).version())
                .isEqualTo(done.version())
                .isEqualTo(client.getEntry(key).version());
    }

    @Test
    void aVersionIsNeverUsedAgain() throws IOException {
        byte[] key = bytes("k");
        client.put(key, bytes("same"));
        long version = client.getEntry(key).version();
        client.delete(key);
        client.put(key, bytes("same"));

        assertThat(client.update(new Update().ifVersion(key, version).delete(key))
                        .isDone())
                .isFalse();
        assertThat(client.getEntry(bytes("absent")).version()).isZero();
    }

    @Test
    void theLastOfManyAsynchronousWritesWins() throws IOException {
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (int i = 0; i < 5000; i++) {
            writes.add(client.putAsync(bytes("k"), bytes("v" + i)));
        }

        CompletableFuture.allOf(writes.toArray(new CompletableFuture<?>[0])).join();

        assertThat(client.get(bytes("k"))).isEqualTo(bytes("v4999"));
    }

    @Test
    void aScanReadsManyPagesBothWays() throws IOException {
        List<String> keys = new ArrayList<>();
        WriteBatch batch = new WriteBatch();
        for (int i = 0; i < 3000; i++) {
            keys.add("key%04d".formatted(i));
            batch.put(bytes(keys.get(i)), new byte[100]);
        }
        client.write(batch);

        assertThat(keys(client.scan(KeyRange.all()))).isEqualTo(keys);
        List<String> descending = new ArrayList<>(keys);
        java.util.Collections.reverse(descending);
        assertThat(keys(client.scanReverse(KeyRange.all()))).isEqualTo(descending);
    }

    @Test
    @LongTest
    void cursorsThatWereNotClosedAreNamedAsTheCause() throws IOException {
        try (StoreConnection connection =
                StoreConnection.open(Address.parse(served.server.address()), Duration.ofSeconds(5))) {
            for (int i = 0; i < OpenCalls.MOST; i++) {
                var _ = connection.pages();
            }

            assertThatThrownBy(scan(connection)::join).hasMessageContaining("close each one after use");
        }
    }

    @Test
    @LongTest
    void scansBeyondTheLimitWaitForACursorToClose() throws IOException {
        client.write(new WriteBatch().put(bytes("a"), new byte[20_000]).put(bytes("b"), new byte[20_000]));
        try (StoreConnection connection = StoreConnection.open(served.server.address())) {
            RemoteCursor unfinished = scan(connection).join();
            for (int i = 1; i < OpenCalls.MOST; i++) {
                var _ = connection.pages();
            }
            List<CompletableFuture<RemoteCursor>> waiting =
                    Stream.generate(() -> scan(connection)).limit(20).toList();
            assertThat(waiting).noneMatch(CompletableFuture::isDone);

            unfinished.close();

            for (CompletableFuture<RemoteCursor> scan : waiting) {
                assertThat(keys(scan.join())).containsExactly("a", "b");
            }
        }
    }

    private static CompletableFuture<RemoteCursor> scan(StoreConnection connection) {
        return RemoteCursor.open(connection, Ranges.scan(KeyRange.all(), false, 0), CallTimeout.NONE);
    }

    @Test
    void unreachableCursorsAndSnapshotsAreReleasedAndReachableOnesAreNot() throws Exception {
        for (int i = 0; i < 10; i++) {
            client.put(bytes("k" + i), new byte[100_000]);
        }
        try (Snapshot kept = client.snapshot()) {
            double before = openViews();
            forgetCursorsAndASnapshot();

            Eventually.isTrue(() -> {
                System.gc();
                return openViews() == before;
            });

            assertThat(keys(kept.scan(KeyRange.all()))).hasSize(10);
        }
    }

    @SuppressWarnings("MustBeClosedChecker")
    private void forgetCursorsAndASnapshot() throws IOException {
        assertThat(client.scan(KeyRange.all()).next()).isTrue();
        Cursor ofSnapshot = client.snapshot().scan(KeyRange.all());
        System.gc();
        assertThat(ofSnapshot.next()).isTrue();
    }

    private double openViews() {
        return served.store.stats().value("open_views").orElseThrow();
    }

    @Test
    void aSnapshotKeepsWhatItShows() throws IOException {
        client.put(bytes("k"), bytes("old"));

        try (Snapshot snapshot = client.snapshot()) {
            client.put(bytes("k"), bytes("new"));

            assertThat(snapshot.get(bytes("k"))).isEqualTo(bytes("old"));
        }
        assertThat(client.get(bytes("k"))).isEqualTo(bytes("new"));
    }

    @Test
    void serverStatsAreThoseOfItsStore() {
        assertThat(client.engine()).isEqualTo("map");
        assertThat(client.stats().all()).isEqualTo(served.store.stats().all());
    }

    @Test
    void operationsOnServerFilesAreRejected() {
        assertThatThrownBy(() -> client.checkpoint(Path.of("copy")))
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessageContaining("its files are the server's")
                .hasMessageEndingWith("directory=copy");
        assertThatThrownBy(client::picture)
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessageContaining("stats()");
    }

    @Test
    void unsupportedEngineOperationIsRejected() {
        assertThatThrownBy(() -> client.compact(KeyRange.all()))
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessage("this engine does not compact");
    }

    @Test
    void blockingCallInACallbackFailsInsteadOfHanging() {
        Thread caller = Thread.currentThread();
        AtomicBoolean late = new AtomicBoolean(true);
        CompletableFuture<?> waits = CompletableFuture.completedFuture(null);
        while (late.get()) { // the response came first, so the callback ran here, where it may block
            late.set(false);
            waits = client.putAsync(bytes("k"), bytes("v")).thenRun(() -> {
                if (Thread.currentThread().equals(caller)) {
                    late.set(true);
                } else {
                    client.stats();
                }
            });
        }

        assertThatThrownBy(waits::join)
                .hasCauseInstanceOf(IllegalStateException.class)
                .hasMessageContaining("thenApplyAsync");
    }

    private static List<String> keys(Cursor scan) throws IOException {
        List<String> keys = new ArrayList<>();
        try (scan) {
            while (scan.next()) {
                keys.add(new String(scan.key(), UTF_8));
            }
        }
        return keys;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
