package kvstore.cluster.state;

import static kvstore.cluster.state.TestStore.absent;
import static kvstore.cluster.state.TestStore.bytes;
import static kvstore.cluster.state.TestStore.given;
import static kvstore.cluster.state.TestStore.numbered;
import static kvstore.cluster.state.TestStore.put;
import static kvstore.cluster.state.TestTransaction.afterReading;
import static kvstore.cluster.state.TestTransaction.prefix;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.cluster.state.Outcome.Kind;
import kvstore.net.store.ClearWrite;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The write that deletes all keys, in the log of one group. */
class ClearTest {
    private static final Write CLEAR = ClearWrite.create();

    @TempDir
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private TestStore store;

    @BeforeEach
    void open() throws IOException {
        store = TestStore.open(directory.resolve("store"));
        store.once(0, put("old", "1"));
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void deletesTheEarlierWritesOfItsLogEntryButNotTheLaterOnes() throws IOException {
        store.at(0, put("before", "1"), CLEAR, put("after", "1"));
        assertThat(store.entries()).containsOnlyKeys("after");

        store.continueWithCopy(directory.resolve("copy"));
        assertThat(store.entries()).containsOnlyKeys("after");
    }

    @Test
    void laterConditionsInItsLogEntryFindNoKeys() throws IOException {
        store.at(0, put("before", "1"), CLEAR, given(put("new", "1"), absent("old"), absent("before")));

        assertThat(store.entries()).containsOnlyKeys("new");
    }

    @Test
    void conflictsWithATransactionThatHasReadADeletedRange() throws IOException {
        Write commit = afterReading(store, put("total", "1"), prefix("o"));

        assertThat(store.at(0, CLEAR, commit).outcomes())
                .extracting(Outcome::kind)
                .containsExactly(Kind.DONE, Kind.REFUSED);
        assertThat(store.once(0, commit).kind()).isEqualTo(Kind.REFUSED);
    }

    @Test
    void retryDeletesNothingThatWasWrittenSince() throws IOException {
        Write flush = numbered(store.newClient(), 1, CLEAR);

        store.at(0, flush, put("new", "1"), flush);

        assertThat(store.entries()).containsOnlyKeys("new");
    }

    @Test
    void keyThatIsWrittenAgainHasAHigherVersionAndLosesItsTtl() throws IOException {
        long before = store.once(0, put("lease", "1", 100)).version();

        store.at(50, CLEAR, put("lease", "2"));
        store.at(500);

        assertThat(store.get("lease").getVersion()).isGreaterThan(before);
    }

    @Test
    void watchesCannotResumeFromBeforeItButFromAfterIt() throws IOException {
        long before = store.revision();
        store.once(0, CLEAR);
        long after = store.revision();
        store.once(0, put("new", "1"));

        assertThat(store.store().changes().after(before, 10)).isEmpty();
        assertThat(store.store().changes().after(after, 10).orElseThrow()).hasSize(1);
    }

    @Test
    void outdatesStampsAndSnapshots() throws IOException {
        KeyHistory history = store.store().history();
        long stamp = history.stamp(bytes("old"));
        long index = history.lastIndex();

        store.once(0, CLEAR);

        assertThat(history.stamp(bytes("old"))).isNotEqualTo(stamp);
        assertThat(history.since(index).getAll()).isTrue();
    }
}
