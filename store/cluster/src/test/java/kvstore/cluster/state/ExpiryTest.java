package kvstore.cluster.state;

import static kvstore.cluster.state.TestStore.absent;
import static kvstore.cluster.state.TestStore.change;
import static kvstore.cluster.state.TestStore.delete;
import static kvstore.cluster.state.TestStore.given;
import static kvstore.cluster.state.TestStore.put;
import static kvstore.cluster.state.TestStore.touch;
import static kvstore.cluster.state.TestStore.value;
import static kvstore.cluster.state.TestStore.write;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.net.v1.Change;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** TTL expiry. The rules are in {@code docs/contracts/cluster.md}. */
class ExpiryTest {
    @TempDir
    private Path directory;

    private TestStore store;

    @BeforeEach
    void open() throws IOException {
        store = TestStore.open(directory.resolve("store"));
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void aSnapshotMeasuresTtlsFromTheLeadersTime() throws IOException {
        store.at(1_000, put("a", "1", 900));

        try (GroupSnapshot snapshot = store.store().snapshot().withTtlsFrom(1_800)) {
            assertThat(Optional.ofNullable(snapshot.find(new byte[] {'a'})).flatMap(Entry::timeToLive))
                    .contains(Duration.ofMillis(100));
            assertThat(snapshot.readPoints().get(0).getClockMillis())
                    .as("the time at which commits compare TTLs")
                    .isEqualTo(1_800);
        }
    }

    @Test
    void readingASnapshotLateDoesNotPostponeADeadline() throws IOException {
        store.at(1_000, put("a", "1", 900));

        try (GroupSnapshot snapshot = store.store().snapshot()) {
            Instant latest = Instant.now().plusMillis(900);
            try (Cursor cursor = snapshot.scan(KeyRange.all())) {
                assertThat(cursor.next()).isTrue();
                assertThat(cursor.expiry().orElseThrow()).isBeforeOrEqualTo(latest);
                assertThat(Optional.ofNullable(snapshot.find(new byte[] {'a'})).flatMap(Entry::expiry))
                        .isEqualTo(cursor.expiry());
            }
        }
    }

    @Test
    void getAgreesWithSnapshotsWhileTheExpiringEntryIsApplied() throws Exception {
        store.at(1_000, put("a", "1", 5), put("b", "1", 5), put("c", "1", 5), put("not removed yet", "1", 5));
        GroupStore.Position before = store.store().position();
        store.at(2_000);

        // Recreates the moment between the write of the batch and the publication of its position.
        Field position = GroupStore.class.getDeclaredField("position");
        position.setAccessible(true);
        position.set(store.store(), before);

        assertThat(store.entries()).isEmpty();
        assertThat(store.value("not removed yet")).isEqualTo("absent");
    }

    @Test
    @DisplayName("Rule 3: a get returns the value, the version and the TTL")
    void aGetHasTheTimeToLive() throws IOException {
        store.at(1_000, put("a", "1", 500));

        store.at(1_200);

        assertThat(store.get("a").getVersion()).isEqualTo(1);
        assertThat(store.get("a").getTtlMillis()).isEqualTo(300);
        assertThat(store.store().get(TestStore.bytes("a"), 1_350).getTtlMillis())
                .isEqualTo(150);
    }

    @Test
    @DisplayName("Rule 6: a put clears the TTL, unless it requests to keep it")
    void aPutClearsOrKeeps() throws IOException {
        store.at(0, put("cleared", "1", 100), put("kept", "1", 100));

        store.at(50, put("cleared", "2"), write(change("kept", "2").setKeepTtl(true)));
        assertThat(store.get("kept").getTtlMillis()).isEqualTo(50);
        store.at(101);

        assertThat(store.entries()).containsOnlyKeys("cleared");
    }

    @Test
    @DisplayName("Rule 6: a touch renews the TTL, and keeps the value and version")
    void aTouchRenews() throws IOException {
        store.at(0, put("a", "1", 100));

        Outcome touched = store.once(90, touch("a", 100));
        store.at(150);

        assertThat(touched).isEqualTo(Outcome.done(1));
        assertThat(store.value("a")).isEqualTo("1");
        assertThat(store.get("a").getVersion()).isEqualTo(1);
        store.at(191);
        assertThat(store.value("a")).isEqualTo("absent");
    }

    @Test
    void aTouchWithoutATimeMakesAnEntryStay() throws IOException {
        store.at(0, put("a", "1", 100));

        store.at(10, touch("a", 0));
        store.at(1_000);

        assertThat(store.get("a").getTtlMillis()).isZero();
        assertThat(store.value("a")).isEqualTo("1");
    }

    @Test
    @DisplayName("Rule 9: the log's clock decides, and it never goes back")
    void theClockOfTheLogDecides() throws IOException {
        store.at(1_000, put("a", "1", 100));

        store.at(0);
        assertThat(store.store().progress().getClockMillis()).isEqualTo(1_000);
        assertThat(store.value("a")).isEqualTo("1");
    }

    @Test
    @DisplayName("Rule 10: a key expires with the entry of the log that moves the clock past its deadline, never early")
    void aKeyExpiresAfterItsDeadline() throws IOException {
        store.at(0, put("a", "1", 100));

        store.at(100);
        assertThat(store.value("a")).isEqualTo("1");

        store.at(101);
        assertThat(store.value("a")).isEqualTo("absent");
    }

    @Test
    @DisplayName("Rule 10: while TTLs are pending, the log records the time for the next leader")
    void theLogHasTheTime() throws IOException {
        assertThat(store.store().needsTime(60_000)).isFalse();
        store.at(0, put("a", "1", 100_000));

        assertThat(store.store().needsTime(999)).isFalse();
        assertThat(store.store().needsTime(1_000)).isTrue();
    }

    @Test
    @DisplayName("Rule 11: expiry is a change with a revision")
    void expiryHasARevision() throws IOException {
        store.at(0, put("a", "1", 100), put("b", "1", 100));

        long version = store.once(101, put("c", "1")).version();

        assertThat(version).isEqualTo(5);
    }

    @Test
    void expiredKeyIsInvisibleBeforeItIsRemoved() throws IOException {
        for (int i = 0; i < 10; i++) {
            store.at(0, put("k" + i, "1", 100));
        }

        store.at(101);

        assertThat(store.revision()).isEqualTo(10 + TestStore.SMALL_STEP.records());
        assertThat(store.entries()).isEmpty();
        assertThat(store.value("k9")).isEqualTo("absent");
        try (Snapshot snapshot = store.store().snapshot()) {
            assertThat(snapshot.get(TestStore.bytes("k9").toByteArray())).isNull();
        }
    }

    @Test
    void expiredKeyIsRemovedBeforeItIsRewritten() throws IOException {
        for (int i = 0; i < 10; i++) {
            store.at(0, put("k" + i, "1", 100));
        }

        Outcome refused = store.once(101, given(put("k9", "2"), value("k9", "1")));
        Outcome done = store.once(101, given(put("k9", "2"), absent("k9")));

        assertThat(refused.kind()).isEqualTo(Outcome.Kind.REFUSED);
        assertThat(done.kind()).isEqualTo(Outcome.Kind.DONE);
        drain();
        assertThat(store.entries()).containsOnlyKeys("k9");
        assertThat(store.revision()).isEqualTo(10 + 10 + 1);
    }

    /** Applies clock-only log entries, as the leader does, until no expired key is left. */
    private void drain() throws IOException {
        while (store.store().needsTime(101)) {
            store.at(101);
        }
    }

    @Test
    void aDeadlineOfAnEarlierPutRemovesNothing() throws IOException {
        store.at(0, put("replaced", "1", 100), put("deleted", "1", 100));
        store.at(0, put("replaced", "2"), delete("deleted"), put("deleted", "2", 500));

        store.at(101);

        assertThat(store.entries()).containsOnlyKeys("replaced", "deleted");
    }

    @Test
    void renewalsLeaveNothingBehind() throws IOException {
        store.at(0, put("a", "1", 100));
        int records = store.records().size();

        for (int i = 1; i < 50; i++) {
            store.at(i, touch("a", 100), put("a", "1", 200));
        }

        assertThat(store.records()).hasSize(records);
    }

    @Test
    void aTouchOfWhatTheSameWriteDeletesChangesNothing() throws IOException {
        store.at(0, put("a", "1"));

        store.at(
                0,
                write(
                        Change.newBuilder().setKind(Change.Kind.DELETE).setKey(TestStore.bytes("a")),
                        Change.newBuilder().setKind(Change.Kind.TOUCH).setKey(TestStore.bytes("a"))));

        assertThat(store.entries()).isEmpty();
    }
}
