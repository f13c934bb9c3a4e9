package kvstore.simple.versions;

import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.versions.Histories.NO_LIMIT;
import static kvstore.simple.versions.Histories.allAt;
import static kvstore.simple.versions.Histories.changes;
import static kvstore.simple.versions.Histories.revision;
import static kvstore.simple.versions.Histories.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskHistory;
import kvstore.io.sim.Fault;
import org.junit.jupiter.api.Test;

class SimpleRevisionsTest {
    private final TestEngine engine = new TestEngine();
    private final VersionedStore store = new VersionedStore(engine.store);

    @Test
    void eachWriteTakesOneRevisionForAllItsKeys() throws IOException {
        assertThat(store.write(changes("a=1 b=1"))).isEqualTo(1);
        assertThat(store.write(changes("a c=2"))).isEqualTo(2);

        assertThat(allAt(store, 0)).isEmpty();
        assertThat(allAt(store, 1)).isEqualTo(changes("a=1 b=1"));
        assertThat(allAt(store, 2)).isEqualTo(changes("b=1 c=2"));
        assertThat(store.changesAfter(0, NO_LIMIT)).containsExactly(revision(1, "a=1 b=1"), revision(2, "a c=2"));
    }

    @Test
    void lastChangeOfAKeyWinsAndChangesAreSorted() throws IOException {
        write(store, "é=1 b=1 a=1 b=2 a");

        assertThat(allAt(store, 1)).isEqualTo(changes("b=2 é=1"));
        assertThat(store.changesAfter(0, NO_LIMIT)).containsExactly(revision(1, "a b=2 é=1"));
    }

    @Test
    void emptyWriteTakesNoRevision() throws IOException {
        write(store, "a=1");

        assertThat(store.write(List.of())).isEqualTo(1);
        assertThat(store.revision()).isEqualTo(1);
    }

    @Test
    void numberingContinuesAfterARestart() throws IOException {
        write(store, "a=1", "a");

        VersionedStore restarted = new VersionedStore(engine.restarted().store);

        assertThat(restarted.write(changes("a=3"))).isEqualTo(3);
        assertThat(allAt(restarted, 1)).isEqualTo(changes("a=1"));
    }

    @Test
    void futureRevisionIsRejected() throws IOException {
        write(store, "a=1");

        assertThatThrownBy(() -> store.get(bytes("a"), 2)).isInstanceOf(FutureRevisionException.class);
        assertThatThrownBy(() -> store.changesAfter(2, 1)).isInstanceOf(FutureRevisionException.class);
    }

    @Test
    void revisionBeforeTheOldestIsRejected() throws IOException {
        write(store, "a=1", "a=2", "a=3");
        engine.store.write(List.of(new StoredNumber(new Namespace(engine.store, VersionedStore.OLDEST)).put(2)));

        VersionedStore restarted = new VersionedStore(engine.restarted().store);

        assertThatThrownBy(() -> allAt(restarted, 1)).isInstanceOf(CompactedRevisionException.class);
        assertThat(allAt(restarted, 2)).isEqualTo(changes("a=2"));
    }

    @Test
    void failedWriteIsReportedAndTakesNoRevision() throws IOException {
        write(store, "a=1");
        engine.disk.inject(Fault.at(1));

        assertThatThrownBy(() -> write(store, "a=2")).isInstanceOf(IOException.class);
        assertThat(store.revision()).isEqualTo(1);
        assertThat(allAt(store, 1)).isEqualTo(changes("a=1"));
    }

    @Test
    void powerCutLeavesAllOfARevisionOrNothing() throws IOException {
        write(store, "a=1");
        int start = engine.disk.operationCount();
        write(store, "a b=2");
        int end = engine.disk.operationCount();

        DiskHistory history = engine.disk.history();
        for (int cut = start; cut <= end; cut++) {
            for (CrashState state : history.statesAfter(cut, 1)) {
                VersionedStore recovered = new VersionedStore(new TestEngine(state.disk()).store);
                boolean hasSurvived = cut == end || recovered.revision() == 2;
                // Remains of a lost revision would become a part of the next one, which reuses its number.
                long next = recovered.write(changes("c=3"));

                assertThat(allAt(recovered, next))
                        .as(state::describe)
                        .isEqualTo(changes(hasSurvived ? "b=2 c=3" : "a=1 c=3"));
                assertThat(recovered.changesAfter(1, NO_LIMIT))
                        .as(state::describe)
                        .isEqualTo(
                                hasSurvived
                                        ? List.of(revision(2, "a b=2"), revision(3, "c=3"))
                                        : List.of(revision(2, "c=3")));
            }
        }
    }
}
