package kvstore.replication;

import static kvstore.replication.Machine.bytes;
import static kvstore.replication.Machine.catchUp;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import kvstore.Entry;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.StorageEngine;
import kvstore.TimeSource;
import kvstore.WriteBatch;
import kvstore.clock.ClockReset;
import kvstore.internal.ExpiryClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A primary whose machine's clock is stepped by a day, and stays there. */
class ClockStepTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    private final Time time = new Time();
    private final Machine first = new Machine();
    private final Machine second = new Machine();
    private final LeadingStore primary;

    private static final class Time implements TimeSource {
        long wall = 1_766_000_000_000L;
        long steady;

        @Override
        public long wallMillis() {
            return wall;
        }

        @Override
        public long steadyNanos() {
            return TimeUnit.MILLISECONDS.toNanos(steady);
        }

        @Override
        public void sleep(long millis) {
            wall += millis;
            steady += millis;
        }
    }

    ClockStepTest() throws IOException {
        first.time = time;
        primary = first.lead();
        primary.put(bytes("before"), bytes("1"), HOUR);
    }

    @AfterEach
    void close() throws IOException {
        primary.close();
    }

    @Test
    void ttlsFromBeforeAndAfterTheStepSurviveACrash() throws IOException {
        step();
        first.kill();
        time.sleep(5_000);

        try (KeyValueStore store = first.open()) {
            assertLeft(store, HOUR.minusSeconds(5), "before", "after", "absolute");
        }
    }

    @Test
    void absoluteDeadlinesAreInTheMachinesTime() throws IOException {
        step();

        assertLeft(primary, HOUR, "before", "after", "absolute");
        assertThat(primary.time()).isEqualTo(Instant.ofEpochMilli(time.wall));
        time.sleep(HOUR.toMillis() + 1);
        assertThat(primary.get(bytes("absolute"))).isNull();
    }

    @Test
    void absoluteDeadlinesAreInTheMachinesTimeAfterAStepBack() throws IOException {
        step(-DAY_MILLIS);

        assertLeft(primary, HOUR, "before", "after", "absolute");
        assertThat(primary.time()).isEqualTo(Instant.ofEpochMilli(time.wall));
        primary.close();
        try (KeyValueStore store = first.open()) {
            assertLeft(store, HOUR, "before", "after", "absolute");
            time.sleep(HOUR.toMillis() + 1);
            assertThat(store.get(bytes("absolute"))).isNull();
        }
    }

    @Test
    void stepBackThatIsUndoneWhileTheStoreIsClosedExpiresNothing() throws IOException {
        step(-DAY_MILLIS);
        primary.close();
        time.wall += DAY_MILLIS;

        try (KeyValueStore store = first.open()) {
            assertLeft(store, HOUR, "before", "after", "absolute");
        }
    }

    @Test
    void standbyWithTheRightTimeGetsWholeTtls() throws IOException {
        Time right = new Time();
        right.wall += DAY_MILLIS;
        second.time = right;

        assertStandbyGetsWholeTtls();
    }

    @Test
    void standbyThatSharesTheStepGetsWholeTtls() throws IOException {
        second.time = time;

        assertStandbyGetsWholeTtls();
    }

    @Test
    void stepThatIsUndoneChangesNoTtl() throws IOException {
        step();
        time.wall -= DAY_MILLIS;

        assertLeft(primary, HOUR, "before", "after", "absolute");
        assertThat(ExpiryClock.of(primary).clockLag()).isZero();
    }

    @Test
    void monotonicTimeSurvivesAnUndoneStepAndACrash() throws IOException {
        step();
        Instant before = ExpiryClock.of(primary).monotonicTime();
        assertThat(before).isEqualTo(primary.time());
        time.wall -= DAY_MILLIS;
        assertThat(ExpiryClock.of(primary).clockLag()).isZero();
        first.kill();

        try (KeyValueStore store = first.open()) {
            assertThat(ExpiryClock.of(store).monotonicTime()).isAfterOrEqualTo(before);
        }
    }

    @Test
    void resetEndsTheLeadOfAnUndoneStep() throws IOException {
        step();
        var unusedTime = ExpiryClock.of(primary).monotonicTime();
        time.wall -= DAY_MILLIS;
        primary.close();
        assertThat(ClockReset.isNeeded(Machine.DIRECTORY, first.options())).isTrue();

        var _ = ClockReset.run(StorageEngine.named("map"), Machine.DIRECTORY, first.options());

        try (KeyValueStore store = first.open()) {
            assertThat(ExpiryClock.of(store).monotonicTime()).isEqualTo(store.time());
            assertLeft(store, HOUR, "before", "after", "absolute");
        }
    }

    @Test
    void resetEndsTheLagAndKeepsTheTtls() throws IOException {
        step();
        primary.close();

        var _ = ClockReset.run(StorageEngine.named("map"), Machine.DIRECTORY, first.options());

        try (KeyValueStore store = first.open()) {
            assertThat(ExpiryClock.of(store).clockLag()).isZero();
            assertLeft(store, HOUR, "before", "after", "absolute");
        }
    }

    private void assertStandbyGetsWholeTtls() throws IOException {
        DirectLink link = new DirectLink(primary);
        try (Standby standby = second.follow(link)) {
            catchUp(standby, link);
            step();
            catchUp(standby, link);

            assertLeft(standby.store(), HOUR, "after", "absolute");
        }
    }

    private void step() throws IOException {
        step(DAY_MILLIS);
    }

    private void step(long millis) throws IOException {
        time.wall += millis;
        primary.put(bytes("after"), bytes("2"), HOUR);
        primary.write(new WriteBatch()
                .put(
                        bytes("absolute"),
                        bytes("3"),
                        Instant.ofEpochMilli(time.wall).plus(HOUR)));
    }

    private void assertLeft(Reader store, Duration left, String... keys) throws IOException {
        for (String key : keys) {
            Entry entry = Objects.requireNonNull(store.find(bytes(key)), key);
            assertThat(entry.timeToLive()).as(key).contains(left);
            assertThat(entry.expiry())
                    .as(key)
                    .contains(Instant.ofEpochMilli(time.wall).plus(left));
        }
    }
}
