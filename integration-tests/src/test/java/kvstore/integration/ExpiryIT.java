package kvstore.integration;

import static kvstore.integration.Engines.bytes;
import static kvstore.integration.Engines.contents;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.CheckpointMode;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TimeSource;
import kvstore.WriteBatch;
import kvstore.clock.ClockReset;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** TTL expiry in every engine, on a crashable disk with settable clocks. */
@ParameterizedClass
@MethodSource("kvstore.integration.Engines#all")
class ExpiryIT {
    private static final Path DIRECTORY = Path.of("/data");
    private static final byte[] KEY = bytes("k");
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final StorageEngine engine;
    private final MovedTime time = new MovedTime();
    private final SimulatedDisk disk = new SimulatedDisk();

    @SuppressWarnings("NullAway.Init")
    private KeyValueStore store;

    ExpiryIT(StorageEngine engine) {
        this.engine = engine;
    }

    /** A clock that advances only when the test moves it. */
    private static final class MovedTime implements TimeSource {
        private final AtomicLong wallMillis = new AtomicLong(1_766_000_000_000L);
        private final AtomicLong steadyMillis = new AtomicLong();

        void pass(Duration time) {
            wallMillis.addAndGet(time.toMillis());
            steadyMillis.addAndGet(time.toMillis());
        }

        @Override
        public long wallMillis() {
            return wallMillis.get();
        }

        @Override
        public long steadyNanos() {
            return TimeUnit.MILLISECONDS.toNanos(steadyMillis.get());
        }

        @Override
        public void sleep(long millis) {
            pass(Duration.ofMillis(millis));
        }
    }

    @BeforeEach
    void open() throws IOException {
        store = open(disk);
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    private KeyValueStore open(SimulatedDisk on) throws IOException {
        return engine.open(DIRECTORY, options().withDisk(on));
    }

    private StoreOptions options() {
        return StoreOptions.defaults()
                .withDisk(disk)
                .withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES)
                .withTimeSource(time);
    }

    @Test
    @DisplayName("P13.4: every kind of read sees an entry until its last millisecond, and not later")
    void keyIsVisibleExactlyUntilItsDeadline() throws IOException {
        store.put(bytes("a"), bytes("stays"));
        store.put(KEY, bytes("v"), SECOND);
        store.put(bytes("z"), bytes("stays"));

        time.pass(SECOND);
        assertThat(store.get(KEY)).isEqualTo(bytes("v"));
        assertThat(contents(store)).hasToString("{a=stays, k=v, z=stays}");
        store.flush();
        assertThat(store.get(KEY)).isEqualTo(bytes("v"));

        time.pass(Duration.ofMillis(1));
        assertThat(store.get(KEY)).isNull();
        assertThat(store.find(KEY)).isNull();
        assertThat(contents(store)).hasToString("{a=stays, z=stays}");
        try (Cursor down = store.scanReverse(KeyRange.of(KEY, null))) {
            assertThat(down.next()).isTrue();
            assertThat(down.next()).isFalse();
        }
        try (Snapshot snapshot = store.snapshot()) {
            assertThat(snapshot.get(KEY)).isNull();
            assertThat(snapshot.find(KEY)).isNull();
        }
    }

    @Test
    @DisplayName("P13.4: an entry reports its remaining TTL, if it has one")
    void entryReportsItsRemainingTtl() throws IOException {
        store.put(KEY, bytes("v"), Duration.ofSeconds(10));
        store.put(bytes("z"), bytes("stays"));
        Instant expiry = Instant.ofEpochMilli(time.wallMillis()).plusSeconds(10);
        time.pass(Duration.ofSeconds(3));

        Entry entry = Objects.requireNonNull(store.find(KEY));

        assertThat(entry.value()).isEqualTo(bytes("v"));
        assertThat(entry.timeToLive()).contains(Duration.ofSeconds(7));
        assertThat(entry.expiry()).contains(expiry);
        try (Cursor cursor = store.scan(KeyRange.all())) {
            assertThat(cursor.next()).isTrue();
            assertThat(cursor.timeToLive()).contains(Duration.ofSeconds(7));
            assertThat(cursor.expiry()).contains(expiry);
            assertThat(cursor.next()).isTrue();
            assertThat(cursor.timeToLive()).isEmpty();
        }
        assertThat(Optional.ofNullable(store.find(bytes("z"))).flatMap(Entry::timeToLive))
                .isEmpty();
    }

    @Test
    @DisplayName("P13.4: a TTL starts at the write, even if the batch was built earlier or is reused")
    void theTimeCountsFromTheWrite() throws IOException {
        WriteBatch batch = new WriteBatch().put(KEY, bytes("v"), SECOND);
        for (int i = 0; i < 2; i++) {
            time.pass(Duration.ofHours(1));
            store.write(batch);
            time.pass(SECOND);
            assertThat(store.get(KEY)).isEqualTo(bytes("v"));
            time.pass(SECOND);
            assertThat(store.get(KEY)).isNull();
        }
    }

    @Test
    @DisplayName("P13.4: a put or a delete clears a TTL, and a TTL can be carried over")
    void laterWritesDecide() throws IOException {
        store.put(KEY, bytes("v"), SECOND);
        store.put(KEY, bytes("stays"));
        time.pass(Duration.ofHours(1));
        assertThat(store.get(KEY)).isEqualTo(bytes("stays"));

        store.put(KEY, bytes("v"), SECOND);
        Entry entry = Objects.requireNonNull(store.find(KEY));
        time.pass(Duration.ofMillis(600));
        store.write(new WriteBatch().put(KEY, bytes("w"), entry.expiry().orElseThrow()));
        assertThat(store.get(KEY)).isEqualTo(bytes("w"));
        time.pass(Duration.ofMillis(401));
        assertThat(store.get(KEY)).isNull();
    }

    @Test
    @DisplayName("P13.5: an expired entry hides older values, even after compaction")
    void anExpiredEntryHidesOlderValues() throws Exception {
        store.put(KEY, bytes("old"));
        store.flush();
        store.put(KEY, bytes("new"), SECOND);
        store.flush();
        time.pass(Duration.ofSeconds(2));

        assertThat(store.get(KEY)).isNull();
        for (int i = 0; i < 50; i++) {
            store.put(bytes("other" + i), new byte[1000]);
        }
        store.flush();
        awaitIdle();

        assertThat(store.get(KEY)).isNull();
        reopen();
        assertThat(store.get(KEY)).isNull();
    }

    @Test
    @DisplayName("P11.3: snapshots and scans evaluate TTLs as of their creation")
    void aSnapshotSeesTheEntriesOfItsMoment() throws IOException {
        store.put(KEY, bytes("v"), SECOND);
        try (Snapshot snapshot = store.snapshot();
                Cursor cursor = store.scan(KeyRange.all())) {
            time.pass(Duration.ofHours(1));
            assertThat(store.get(KEY)).isNull();
            store.put(bytes("other"), bytes("1"));
            store.flush();
            compactIfPossible();

            assertThat(snapshot.get(KEY)).isEqualTo(bytes("v"));
            assertThat(contents(snapshot)).hasToString("{k=v}");
            assertThat(cursor.next()).isTrue();
            assertThat(cursor.value()).isEqualTo(bytes("v"));
        }
    }

    @Test
    @DisplayName("P13.5: an entry that was seen to be expired never reappears, despite crashes and clock changes")
    void expiredKeysStayExpiredAfterACrash() throws IOException {
        store.put(KEY, bytes("v"), SECOND);
        store.put(bytes("long"), bytes("v"), Duration.ofHours(3));
        time.pass(Duration.ofSeconds(2));
        assertThat(store.get(KEY)).isNull();

        List<CrashState> crashes = disk.history().statesAfter(disk.operationCount(), 10);
        long now = time.wallMillis();
        for (CrashState crash : crashes) {
            time.wallMillis.set(now - Duration.ofHours(1).toMillis());
            try (KeyValueStore next = open(crash.disk())) {
                assertThat(contents(next)).as(crash.toString()).hasToString("{long=v}");
            }
        }
        time.wallMillis.set(now);
    }

    @Test
    @DisplayName("P13.6: setting the clock back does not change remaining TTLs")
    void aClockThatIsSetBackChangesNoTimeToLive() throws IOException {
        store.put(KEY, bytes("v"), SECOND);
        time.wallMillis.addAndGet(-Duration.ofDays(400).toMillis());
        store.put(bytes("later"), bytes("v"), Duration.ofSeconds(3));

        time.pass(SECOND);
        assertThat(contents(store)).hasToString("{k=v, later=v}");
        time.pass(SECOND);
        assertThat(contents(store)).hasToString("{later=v}");
        time.pass(Duration.ofSeconds(2));
        assertThat(contents(store)).isEmpty();
    }

    @Test
    @DisplayName("P13.6: setting the clock forward does not change remaining TTLs")
    void aClockThatIsSetForwardChangesNoTimeToLive() throws IOException {
        store.put(KEY, bytes("v"), SECOND);
        time.wallMillis.addAndGet(Duration.ofDays(1).toMillis());
        store.put(bytes("later"), bytes("v"), Duration.ofSeconds(3));

        time.pass(SECOND);
        assertThat(contents(store)).hasToString("{k=v, later=v}");
        time.wallMillis.addAndGet(-Duration.ofDays(1).toMillis());
        time.pass(SECOND);
        assertThat(contents(store)).hasToString("{later=v}");
        time.pass(Duration.ofSeconds(2));
        assertThat(contents(store)).isEmpty();
    }

    @Test
    @DisplayName("P13.6: a restart after the clock was set back does not revive a key")
    void aRestartAfterTheClockWasSetBackKeepsTheElapsedTime() throws IOException {
        store.put(KEY, bytes("v"), Duration.ofMinutes(1));
        time.wallMillis.addAndGet(-Duration.ofHours(1).toMillis());
        time.pass(Duration.ofMinutes(5));

        reopen();

        assertThat(store.get(KEY)).isNull();
    }

    @Test
    @DisplayName("P13.6: a crash after the clock was set back does not extend the TTL of a later write")
    void aCrashAfterTheClockWasSetBackExtendsNoTtl() throws IOException {
        store.put(bytes("first"), bytes("v"), SECOND);
        time.wallMillis.addAndGet(-Duration.ofHours(1).toMillis());
        store.put(KEY, bytes("v"), Duration.ofMinutes(1));

        try (KeyValueStore next = open(disk.killed())) {
            assertThat(Objects.requireNonNull(next.find(KEY)).timeToLive()).contains(Duration.ofSeconds(59));
        }
    }

    @Test
    @DisplayName("P13.4: one start with a clock in the future does not shorten later deadlines")
    void oneStartWithAClockInTheFutureDoesNotShortenLaterDeadlines() throws IOException {
        store.put(KEY, bytes("v"), Duration.ofMinutes(10));
        readDuringOneStartAYearAhead();

        store.write(new WriteBatch()
                .put(
                        bytes("offer"),
                        bytes("v"),
                        Instant.ofEpochMilli(time.wallMillis()).plus(Duration.ofHours(1))));

        assertThat(contents(store)).hasToString("{offer=v}");
    }

    @Test
    @DisplayName("P13.6: a reset of the store's clock keeps remaining TTLs, and revives no key")
    void aResetKeepsRemainingTtlsAndRevivesNoKey() throws IOException {
        store.put(KEY, bytes("old"));
        store.flush();
        store.put(KEY, bytes("v"), Duration.ofDays(100));
        store.put(bytes("stays"), bytes("v"));
        readDuringOneStartAYearAhead();
        store.put(bytes("token"), bytes("v"), Duration.ofMinutes(10));
        store.close();
        assertThat(ClockReset.ahead(DIRECTORY, options())).isGreaterThan(Duration.ofDays(99));

        ClockReset.run(engine, DIRECTORY, options());

        store = open(disk);
        assertThat(store.time()).isEqualTo(Instant.ofEpochMilli(time.wallMillis()));
        assertThat(contents(store)).hasToString("{stays=v, token=v}");
        assertThat(Objects.requireNonNull(store.find(bytes("token"))).timeToLive())
                .contains(Duration.ofMinutes(10));
    }

    @Test
    @DisplayName("P13.5: a crash during a reset of the store's clock revives no key and loses none")
    @LongTest
    void aCrashDuringAResetRevivesNoKeyAndLosesNone() throws IOException {
        store.put(KEY, bytes("v"), Duration.ofDays(100));
        readDuringOneStartAYearAhead();
        store.put(bytes("token"), bytes("v"), Duration.ofDays(1));
        store.close();
        int before = disk.operationCount();

        ClockReset.run(engine, DIRECTORY, options());

        for (int step = before; step <= disk.operationCount(); step++) {
            for (CrashState crash : disk.history().statesAfter(step, 2)) {
                try (KeyValueStore next = open(crash.disk())) {
                    assertThat(contents(next)).as(crash.toString()).hasToString("{token=v}");
                }
            }
        }
    }

    @Test
    @DisplayName("P13.6: a reset corrects the TTL of a key that was written while the clock was in the future")
    void aResetCorrectsATtlThatWasWrittenWithAClockInTheFuture() throws IOException {
        long year = Duration.ofDays(365).toMillis();
        store.put(KEY, bytes("v"), SECOND);
        store.close();
        time.wallMillis.addAndGet(year);
        try (KeyValueStore ahead = open(disk)) {
            assertThat(ahead.get(KEY)).isNull();
            ahead.put(bytes("lock"), bytes("v"), Duration.ofMinutes(10));
        }
        time.wallMillis.addAndGet(-year);

        ClockReset.run(engine, DIRECTORY, options());

        store = open(disk);
        assertThat(Objects.requireNonNull(store.find(bytes("lock"))).timeToLive())
                .contains(Duration.ofMinutes(10));
    }

    private void readDuringOneStartAYearAhead() throws IOException {
        long year = Duration.ofDays(365).toMillis();
        store.close();
        time.wallMillis.addAndGet(year);
        try (KeyValueStore ahead = open(disk)) {
            assertThat(ahead.get(KEY)).isNull();
        }
        time.wallMillis.addAndGet(-year);
        store = open(disk);
    }

    @Test
    @DisplayName("a compaction, or a log rewrite in map, reclaims the space of expired entries")
    @LongTest
    void theSpaceIsFreed() throws Exception {
        assumeTrue(!engine.name().equals("lsm")); // the lsm engine never compacts
        long maxBytes = 0;
        for (int round = 0; round < 50; round++) {
            for (int i = 0; i < 50; i++) {
                store.put(bytes(round + "/" + i), new byte[100], SECOND);
            }
            time.pass(Duration.ofSeconds(2));
            store.flush();
            compactIfPossible();
            awaitIdle();
            maxBytes = Math.max(maxBytes, disk.usedBytes());
        }

        assertThat(contents(store)).isEmpty();
        assertThat(maxBytes).isLessThan(200_000); // 400,000 bytes were written in total
    }

    @Test
    @DisplayName("a store keeps the earlier format until its first entry with a TTL")
    void aStoreGetsTheNewFormatWithTheFirstSuchEntry() throws IOException {
        store.put(KEY, bytes("v"));
        reopen();
        assertThat(formatIn(DIRECTORY)).isEqualTo("format 1");

        store.put(KEY, bytes("v"), SECOND);
        assertThat(formatIn(DIRECTORY)).isEqualTo("format 2");
        reopen();
        assertThat(formatIn(DIRECTORY)).isEqualTo("format 2");
    }

    private String formatIn(Path directory) throws IOException {
        String line = Engines.text(disk.bytesOf(directory.resolve("STORE"))).split("\n", -1)[0];
        return line.substring(line.indexOf("format"));
    }

    @Test
    @DisplayName("P13.4: a copy of a store has the same TTLs")
    void aCheckpointKeepsTimesToLive() throws IOException {
        Path copy = Path.of("/copy");
        store.put(KEY, bytes("v"), SECOND);
        store.put(bytes("z"), bytes("stays"));
        store.checkpoint(copy, CheckpointMode.COPY);

        try (KeyValueStore copied = engine.open(copy, options())) {
            assertThat(contents(copied)).hasToString("{k=v, z=stays}");
            time.pass(Duration.ofSeconds(2));
            assertThat(contents(copied)).hasToString("{z=stays}");
        }
    }

    @Test
    @DisplayName("P13: a value that resembles an encoded deadline is an ordinary value")
    void aValueThatLooksLikeOneThatExpiresStays() throws IOException {
        byte[] lookalike = storedFormOf(bytes("v"));
        store.put(KEY, lookalike);

        assertThat(store.get(KEY)).isEqualTo(lookalike);
        assertThat(Optional.ofNullable(store.find(KEY)).flatMap(Entry::timeToLive))
                .isEmpty();
        reopen();
        time.pass(Duration.ofDays(10_000));
        assertThat(store.get(KEY)).isEqualTo(lookalike);
    }

    private static byte[] storedFormOf(byte[] value) {
        Operations operations = new Operations();
        operations.putExpiring(KEY, value, 1);
        OperationCursor cursor = new OperationCursor().reset(operations);
        assertThat(cursor.next()).isTrue();
        return cursor.value();
    }

    @Test
    @DisplayName("P10.2: a TTL under a millisecond and an oversized value are rejected")
    void inputBeyondLimitsIsRejected() throws IOException {
        assertThatThrownBy(() -> store.put(KEY, bytes("v"), Duration.ZERO))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at least one millisecond");
        assertThatThrownBy(() -> store.put(KEY, new byte[Limits.MAX_EXPIRING_VALUE_BYTES + 1], SECOND))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageMatching(".*valueBytes=[0-9]+");

        store.put(KEY, bytes("v"), Duration.ofSeconds(Long.MAX_VALUE));
        time.pass(Duration.ofDays(100_000));
        assertThat(contents(store)).hasToString("{k=v}");
    }

    private void awaitIdle() throws Exception {
        Eventually.isTrue(() -> store.stats().value("background_work").orElse(0) == 0);
    }

    private void compactIfPossible() throws IOException {
        if (engine.name().equals("leveled")) {
            store.compact(KeyRange.all());
        }
    }

    private void reopen() throws IOException {
        store.close();
        store = open(disk);
    }
}
