package kvstore.simple.versions;

import static kvstore.simple.versions.Histories.NO_LIMIT;
import static kvstore.simple.versions.Histories.allAt;
import static kvstore.simple.versions.Histories.changes;
import static kvstore.simple.versions.Histories.revision;
import static kvstore.simple.versions.Histories.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import kvstore.KeyRange;
import org.junit.jupiter.api.Test;

class SimpleHistoryTest {
    /** The entries that remain without any key: the numbers of the current and the oldest revision. */
    private static final int NUMBERS = 2;

    private final TestEngine engine = new TestEngine();
    private final VersionedStore store = new VersionedStore(engine.store);

    @Test
    void earlierRevisionsAreRejectedEvenAfterARestart() throws IOException {
        write(store, "a=1", "a=2", "a=3");
        Watch slow = new Watch(store, KeyRange.all(), 1);

        store.compact(2);

        assertThatThrownBy(() -> slow.poll(1)).isInstanceOf(CompactedRevisionException.class);
        assertThatThrownBy(() -> store.compact(1)).isInstanceOf(CompactedRevisionException.class);
        VersionedStore restarted = new VersionedStore(engine.restarted().store);
        assertThatThrownBy(() -> allAt(restarted, 1)).isInstanceOf(CompactedRevisionException.class);
    }

    @Test
    void laterReadsAndWatchesAreUnchanged() throws IOException {
        write(store, "a=1 b=1 c=1 d=", "a=2", "b", "a c=4");

        store.compact(2);

        assertThat(allAt(store, 2)).isEqualTo(changes("a=2 b=1 c=1 d="));
        assertThat(allAt(store, 3)).isEqualTo(changes("a=2 c=1 d="));
        assertThat(allAt(store, 4)).isEqualTo(changes("c=4 d="));
        assertThat(store.changesAfter(2, NO_LIMIT)).containsExactly(revision(3, "b"), revision(4, "a c=4"));
    }

    @Test
    void firstVersionOfAKeyDoesNotReplaceAnotherKey() throws IOException {
        write(store, "ab=1 b=1", "a=2");

        store.compact(2);

        assertThat(allAt(store, 2)).isEqualTo(changes("a=2 ab=1 b=1"));
    }

    @Test
    void onlyOneEntryRemainsForEachKey() throws IOException {
        write(store, "a=1 b=1", "a=2", "a=3");
        store.compact(2);
        write(store, "a=4 b=4");

        store.compact(4);

        assertThat(allAt(store, 4)).isEqualTo(changes("a=4 b=4"));
        assertThat(engine.size()).as("entries in the engine").isEqualTo(NUMBERS + 2);
    }

    @Test
    void deletedKeyLeavesNoEntry() throws IOException {
        write(store, "a=1", "a b", "a=3", "a");

        store.compact(4);

        assertThat(engine.size()).as("entries in the engine").isEqualTo(NUMBERS);
        assertThat(store.write(changes("a=5"))).isEqualTo(5);
    }

    @Test
    void longHistoryIsCollectedInSmallBatches() throws IOException {
        long last = writeLongHistory();

        store.compact(last);

        assertThat(engine.largestBatch).as("entries in the largest batch").isLessThanOrEqualTo(200);
        assertThat(engine.size()).as("entries in the engine").isEqualTo(NUMBERS + 1);
    }

    @Test
    void crashAfterAnyBatchLeavesEveryAvailableRevisionIntact() throws IOException {
        long last = writeLongHistory();
        engine.afterBatch = () -> {
            VersionedStore recovered = new VersionedStore(engine.store);
            assertThat(allAt(recovered, last)).as("the current revision").isEqualTo(changes("kept=1"));
            assertThatThrownBy(() -> allAt(recovered, last - 1))
                    .as("a read before the compaction revision, after the first batch")
                    .isInstanceOf(CompactedRevisionException.class);
        };

        store.compact(last);

        assertThat(engine.size()).as("entries in the engine").isEqualTo(NUMBERS + 1);
    }

    @Test
    void interruptedCompactionIsCompletedByTheNext() throws IOException {
        long last = writeLongHistory();
        int fatal = engine.batches + 2;
        engine.afterBatch = () -> {
            if (engine.batches == fatal) {
                throw new IOException("the disk has failed");
            }
        };
        assertThatThrownBy(() -> store.compact(last)).isInstanceOf(IOException.class);
        TestEngine restarted = engine.restarted();

        new VersionedStore(restarted.store).compact(last);

        assertThat(restarted.size()).as("entries in the engine").isEqualTo(NUMBERS + 1);
    }

    /** Writes more versions of a key than fit in one batch, and then deletes it. Returns the last revision. */
    private long writeLongHistory() throws IOException {
        write(store, "kept=1");
        for (int i = 0; i < 300; i++) {
            write(store, "gone=" + i);
        }
        return store.write(changes("gone"));
    }
}
