package kvstore.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kvstore.KeyRange;
import kvstore.StoreOptions;
import kvstore.TimeSource;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredDataTest {
    private static final Instant NOW = Instant.parse("2030-06-01T12:00:00Z");
    private static final long WRITES_PER_SECOND = 900_000;

    @TempDir
    private Path directory;

    private final List<TestStore> stores = new ArrayList<>();
    private TestStore original;

    @BeforeEach
    void writeOriginal() throws IOException {
        original = open(directory.resolve("original"));
        original.once(0, TestStore.put("k", "v"));
    }

    @AfterEach
    void close() throws IOException {
        for (TestStore store : stores) {
            store.close();
        }
    }

    @Test
    void transactionThatReadBeforeARestoreIsAConflict() throws IOException {
        Write commit = TestTransaction.afterReading(original, TestStore.put("k", "w"), TestTransaction.key("k"));

        assertThat(restore(NOW, original).once(0, commit).kind()).isEqualTo(Outcome.Kind.REFUSED);
    }

    @Test
    void restoredClusterKeepsItsUsersButNeitherTheVersionNorItsHold() throws IOException {
        original.once(
                0,
                ClusterVersion.raise(Map.of(), List.of(ClusterVersion.NEWEST)).orElseThrow());
        original.once(0, Settings.change(ClusterVersion.HOLD, TestStore.bytes(""), ClusterVersion.HELD));
        original.once(0, Settings.change("user/a", TestStore.bytes(""), TestStore.bytes("rights")));

        assertThat(restore(NOW, original).store().settings()).containsOnlyKeys("user/a", Settings.FORMAT);
    }

    @Test
    void secondRestoreOfOneBackupStartsAboveAllVersionsOfTheFirst() throws IOException {
        TestStore first = restore(NOW, original);
        TestStore second = restore(NOW.plusSeconds(1), original);

        assertStartsAbove(second, first.revision() + WRITES_PER_SECOND);
    }

    @Test
    void versionsIncreaseAcrossRestoresOfRestoredClustersAndOfOlderBackups() throws IOException {
        TestStore child = restore(NOW, original);
        child.once(0, TestStore.put("k", "changed"));

        TestStore previous = child;
        Instant time = NOW;
        for (TestStore source : List.of(child, child, original, child)) {
            time = time.plusSeconds(1);
            TestStore next = restore(time, source);
            assertStartsAbove(next, previous.revision() + WRITES_PER_SECOND);
            previous = next;
        }
    }

    @Test
    void versionsIncreaseWhenTheSourceIsAheadOfTheClock() throws IOException {
        TestStore ahead = restore(NOW.plus(Duration.ofDays(3_650)), original);

        TestStore first = restore(NOW, ahead);
        TestStore second = restore(NOW.plusSeconds(1), ahead);

        assertStartsAbove(first, ahead.revision() + RestoredData.DISTANCE - 1);
        assertStartsAbove(second, first.revision() + WRITES_PER_SECOND);
    }

    @Test
    void shortRevisionsHaveFourteenDigitsAndIncreaseAcrossRestoresOfOneSource() throws IOException {
        long first = InitialRevision.shortAbove(5, NOW);

        assertThat(Long.toString(first)).hasSize(14);
        assertThat(InitialRevision.shortAbove(5, NOW.plusSeconds(1))).isEqualTo(first + 200_000);
    }

    @Test
    void sourceWithMicrosecondRevisionsDoesNotSwitchToShortOnes() throws IOException {
        long source = new InitialRevision(NOW).get();

        assertThat(InitialRevision.shortAbove(source, NOW.plusSeconds(1))).isEqualTo(source + 1_000_000);
    }

    @Test
    void implausibleClockIsRejected() {
        for (Instant time : List.of(Instant.EPOCH, Instant.parse("2300-01-01T00:00:00Z"))) {
            assertThatIOException().isThrownBy(() -> restore(time, original)).withMessageContaining("set the clock");
        }
    }

    @Test
    void restoreThatWouldExhaustExactJsonIntegersIsRejected() throws IOException {
        InitialRevision revision = new InitialRevision(NOW);

        assertThatIOException()
                .isThrownBy(() -> revision.raiseAbove((1L << 53) - RestoredData.DISTANCE))
                .withMessageContaining("too close to 2^53");
    }

    /** Checks the version of the restored key and that of the next write. */
    private static void assertStartsAbove(TestStore restored, long issued) throws IOException {
        long version = restored.get("k").getVersion();
        restored.once(0, TestStore.put("lock", "owner"));

        assertThat(version).isGreaterThan(issued);
        assertThat(restored.get("lock").getVersion()).isGreaterThan(version).isLessThan(1L << 53);
    }

    private TestStore restore(Instant time, TestStore source) throws IOException {
        Path target = directory.resolve("restored-" + stores.size());
        StoreOptions options = StoreOptions.defaults().withTimeSource(new FixedDate(time.toEpochMilli()));
        try (RestoredData data = RestoredData.in(target, options)) {
            data.addSettings(source.store());
            data.add(source.store(), KeyRange.all(), source.store().slots());
            data.finish();
        }
        return open(target);
    }

    private TestStore open(Path path) throws IOException {
        TestStore store = TestStore.open(path);
        stores.add(store);
        return store;
    }

    private record FixedDate(long wallMillis) implements TimeSource {
        @Override
        public long steadyNanos() {
            return SYSTEM.steadyNanos();
        }

        @Override
        public void sleep(long millis) {
            SYSTEM.sleep(millis);
        }
    }
}
