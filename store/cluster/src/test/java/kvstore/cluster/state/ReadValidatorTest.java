package kvstore.cluster.state;

import static kvstore.cluster.state.Outcome.Kind.DONE;
import static kvstore.cluster.state.Outcome.Kind.REFUSED;
import static kvstore.cluster.state.TestStore.delete;
import static kvstore.cluster.state.TestStore.numbered;
import static kvstore.cluster.state.TestStore.put;
import static kvstore.cluster.state.TestStore.touch;
import static kvstore.cluster.state.TestTransaction.afterReading;
import static kvstore.cluster.state.TestTransaction.afterReadingTtls;
import static kvstore.cluster.state.TestTransaction.key;
import static kvstore.cluster.state.TestTransaction.prefix;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.KeyRange;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The validation of transactions by a group's state machine. */
class ReadValidatorTest {
    private static final Write RESULT = put("result", "1");

    @TempDir
    private Path directory;

    private TestStore store;

    @BeforeEach
    void open() throws IOException {
        store = TestStore.open(directory);
        store.at(0, put("r/a", "1"), put("r/b", "1"));
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void writesOutsideTheRangesAreNoConflict() throws IOException {
        Write commit = afterReading(store, RESULT, prefix("r/"), key("absent"));

        assertThat(kinds(put("r.", "1"), put("r0", "1"), put("absent2", "1"), commit))
                .containsOnly(DONE);
        assertThat(store.value("result")).isEqualTo("1");
    }

    @Test
    void conflictNamesItsConditionAndWritesNothing() throws IOException {
        Write commit = afterReading(store, RESULT, key("r/a"), key("r/b"));
        store.at(0, put("r/b", "1"));
        long revision = store.revision();

        assertThat(store.once(0, commit).refusedCondition()).isEqualTo(2);
        assertThat(store.value("result")).isEqualTo("absent");
        assertThat(store.revision()).isEqualTo(revision);
    }

    @Test
    void deleteIsAConflictEvenIfAnInsertRestoresTheCount() throws IOException {
        Write commit = afterReading(store, RESULT, prefix("r/"));
        store.at(0, delete("r/a"), put("r/c", "1"));

        assertThat(kinds(commit)).containsExactly(REFUSED);
    }

    @Test
    void onlyOneOfTwoInsertsIntoAnEmptyRangeCommitsInOneLogEntry() throws IOException {
        Write first = afterReading(store, put("e/1", "1"), prefix("e/"));
        Write second = afterReading(store, put("e/2", "1"), prefix("e/"));

        assertThat(kinds(first, second)).containsExactly(DONE, REFUSED);
    }

    @Test
    void deleteEarlierInTheLogEntryIsAConflict() throws IOException {
        Write scan = afterReading(store, RESULT, prefix("r/"));
        Write get = afterReading(store, RESULT, key("r/a"));

        assertThat(kinds(delete("r/a"), scan, get)).containsExactly(DONE, REFUSED, REFUSED);
    }

    @Test
    void expiryIsAConflictBeforeTheKeyIsRemoved() throws IOException {
        putExpiring();
        Write scan = afterReading(store, RESULT, prefix("t/9"));
        Write get = afterReading(store, RESULT, key("t/9"));

        assertThat(store.at(101, scan, get).outcomes()).map(Outcome::kind).containsOnly(REFUSED);
    }

    @Test
    void removalOfKeysThatHadExpiredInTheSnapshotIsNoConflict() throws IOException {
        putExpiring();
        store.at(101);
        Write commit = afterReading(store, RESULT, prefix("t/"), key("t/9"));

        assertThat(kinds(commit)).containsExactly(DONE);
    }

    /** Puts more keys than two log entries can remove. */
    private void putExpiring() throws IOException {
        for (int i = 0; i < 10; i++) {
            store.at(0, put("t/" + i, "1", 100));
        }
    }

    @Test
    void touchIsAConflictOnlyForATransactionThatHasReadTtls() throws IOException {
        Write values = afterReading(store, RESULT, prefix("r/"));
        Write ttls = afterReadingTtls(store, RESULT, prefix("r/"));

        assertThat(kinds(touch("r/a", 500), values, ttls)).containsExactly(DONE, DONE, REFUSED);
    }

    @Test
    void ttlThatOnlyRunsDownIsNoConflict() throws IOException {
        store.at(10, touch("r/a", 500));
        Write commit = afterReadingTtls(store, RESULT, prefix("r/"), key("r/a"));

        assertThat(store.once(400, commit).kind()).isEqualTo(DONE);
    }

    @Test
    void revisionThatTheGroupHasNotReachedIsAConflict() throws IOException {
        Write.Builder commit = afterReading(store, RESULT, prefix("r/")).toBuilder();
        commit.getReadPointBuilder().setRevision(store.revision() + 1);

        assertThat(kinds(commit.build())).containsExactly(REFUSED);
    }

    @Test
    void retriesGetTheirOriginalOutcomesAfterARestart() throws IOException {
        long client = store.newClient();
        Write committed = numbered(client, 1, afterReading(store, put("e/1", "1"), prefix("e/")));
        Write refused = numbered(client, 2, afterReading(store, put("e/2", "1"), prefix("e/")));
        List<Outcome> original = store.at(0, committed, refused).outcomes();
        store.reopen(directory);

        assertThat(store.once(0, committed)).isEqualTo(original.get(0));
        store.at(0, delete("e/1"));
        assertThat(store.once(0, refused)).isEqualTo(original.get(1));
        assertThat(store.value("e/2")).isEqualTo("absent");
    }

    @Test
    void insertAmongTombstonesThatValidationHasSkippedIsAConflict() throws IOException {
        Write.Builder deletes = Write.newBuilder();
        for (int i = 0; i < 5_000; i++) {
            deletes.addChanges(delete("q/" + i).getChanges(0));
        }
        store.at(0, deletes.build());
        Write commit = afterReading(store, RESULT, prefix("q/"));

        assertThat(kinds(commit, put("q/77", "1"))).containsOnly(DONE);
        assertThat(kinds(commit)).containsExactly(REFUSED);
    }

    @Test
    void unboundedRangeDoesNotCountMetadata() throws IOException {
        store.newClient();

        assertThat(kinds(afterReading(store, RESULT, KeyRange.all()))).containsExactly(DONE);
    }

    @Test
    void snapshotWithoutDiskReadsHasTheSameReadPoint() throws IOException {
        store.at(70, put("r/c", "1"));

        try (GroupSnapshot quick = store.store().trySnapshot();
                GroupSnapshot read = store.store().snapshot()) {
            assertThat(quick).isNotNull().extracting(GroupSnapshot::readPoints).isEqualTo(read.readPoints());
        }
    }

    /** Applies the writes in one log entry. */
    private List<Outcome.Kind> kinds(Write... writes) throws IOException {
        return store.at(0, writes).outcomes().stream().map(Outcome::kind).toList();
    }
}
