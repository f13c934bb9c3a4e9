package kvstore.simple.versions;

import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.versions.Histories.NO_LIMIT;
import static kvstore.simple.versions.Histories.changes;
import static kvstore.simple.versions.Histories.revision;
import static kvstore.simple.versions.Histories.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.KeyRange;
import kvstore.simple.adapter.SimpleStore;
import org.junit.jupiter.api.Test;

class SimpleWatchTest {
    private static final KeyRange A = KeyRange.prefix(bytes("a"));

    private final TestEngine engine = new TestEngine();
    private final VersionedStore store = new VersionedStore(engine.store);

    @Test
    void pastAndLaterChangesArriveOnceAndInOrder() throws IOException {
        write(store, "a=1", "a=2", "a");
        Watch watch = new Watch(store, A, 1);

        assertThat(watch.poll(10)).containsExactly(revision(2, "a=2"), revision(3, "a"));
        assertThat(watch.poll(10)).isEmpty();
        write(store, "a=4");
        assertThat(watch.poll(10)).containsExactly(revision(4, "a=4"));
    }

    @Test
    void onlyChangesToTheRangeArrive() throws IOException {
        write(store, "a=1 ab=1 b=1", "b=2", "ab b");

        assertThat(new Watch(store, A, 0).poll(10)).containsExactly(revision(1, "a=1 ab=1"), revision(3, "ab"));
    }

    @Test
    void revisionsBeyondTheLimitArriveWithTheNextPoll() throws IOException {
        write(store, "a=1", "b=2", "a=3 ab=3", "a=4");
        Watch watch = new Watch(store, A, 0);

        assertThat(watch.poll(2)).containsExactly(revision(1, "a=1"), revision(3, "a=3 ab=3"));
        assertThat(watch.position()).isEqualTo(3);
        assertThat(watch.poll(2)).containsExactly(revision(4, "a=4"));
    }

    @Test
    void changeIsFoundAfterManyPagesOfOtherKeys() throws IOException {
        writeMany("b=1");
        long last = store.write(changes("a=1"));

        assertThat(new Watch(store, A, 0).poll(1)).containsExactly(revision(last, "a=1"));
    }

    @Test
    void idleWatchAdvancesToTheCurrentRevision() throws IOException {
        write(store, "a=1", "b=2", "b=3");
        Watch watch = new Watch(store, A, 1);

        assertThat(watch.poll(10)).isEmpty();
        assertThat(watch.position()).isEqualTo(3);
    }

    @Test
    void watchResumesAfterARestart() throws IOException {
        write(store, "a=1", "a=2");
        Watch watch = new Watch(store, A, 0);
        assertThat(watch.poll(1)).containsExactly(revision(1, "a=1"));

        VersionedStore restarted = new VersionedStore(engine.restarted().store);
        write(restarted, "a=3");

        assertThat(new Watch(restarted, A, watch.position()).poll(10))
                .containsExactly(revision(2, "a=2"), revision(3, "a=3"));
    }

    @Test
    void failedPollSkipsNothing() throws IOException {
        writeMany("a=1");
        Watch watch = new Watch(
                afterPage(2, () -> {
                    throw new IOException("the second page is unreadable");
                }),
                A,
                0);

        assertThatThrownBy(() -> watch.poll(1000))
                .as("a poll that needs several pages, of which the second fails")
                .isInstanceOf(IOException.class);

        assertThat(watch.poll(1000)).isEqualTo(store.changesAfter(0, NO_LIMIT));
    }

    @Test
    void writeAfterAnyPageIsNotSkipped() throws IOException {
        write(store, "a=1");
        for (int page = 1; page <= 2; page++) {
            Watch watch = new Watch(afterPage(page, () -> write(store, "a=2")), A, 0);

            List<Revision> received = new ArrayList<>();
            for (int poll = 0; poll < 3; poll++) {
                received.addAll(watch.poll(10));
            }

            assertThat(received).isEqualTo(store.changesAfter(0, NO_LIMIT));
        }
    }

    @Test
    void unavailablePositionIsReported() {
        assertThatThrownBy(() -> new Watch(store, A, 1).poll(1)).isInstanceOf(FutureRevisionException.class);
    }

    /** Returns the same store, with an action at the moment when a watch has read a given number of pages. */
    private VersionedStore afterPage(int page, SimpleStore.Change action) {
        return new VersionedStore(engine.store) {
            private int pages;

            @Override
            public synchronized List<Revision> changesAfter(long revision, int limit) throws IOException {
                List<Revision> revisions = super.changesAfter(revision, limit);
                if (++pages == page) {
                    action.run();
                }
                return revisions;
            }
        };
    }

    private void writeMany(String changes) throws IOException {
        for (int i = 0; i < 3 * Watch.PAGE_REVISIONS; i++) {
            write(store, changes);
        }
    }
}
