package kvstore.cluster.state;

import static kvstore.cluster.state.TestStore.absent;
import static kvstore.cluster.state.TestStore.bytes;
import static kvstore.cluster.state.TestStore.change;
import static kvstore.cluster.state.TestStore.given;
import static kvstore.cluster.state.TestStore.numbered;
import static kvstore.cluster.state.TestStore.present;
import static kvstore.cluster.state.TestStore.put;
import static kvstore.cluster.state.TestStore.touch;
import static kvstore.cluster.state.TestStore.write;
import static kvstore.cluster.state.TestTransaction.afterReading;
import static kvstore.cluster.state.TestTransaction.prefix;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import kvstore.cluster.state.Outcome.Kind;
import kvstore.cluster.v1.Attempt;
import kvstore.cluster.v1.Decide;
import kvstore.cluster.v1.Decision;
import kvstore.cluster.v1.Resolve;
import kvstore.cluster.v1.Step;
import kvstore.net.store.ClearWrite;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of two-phase commit in the log of one shard. */
class StepApplierTest {

    private static final Attempt FIRST = attempt(1, 1);
    private static final Attempt SECOND = attempt(1, 2);

    @TempDir
    private Path directory;

    @SuppressWarnings("NullAway.Init")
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
    void preparedPartIsAppliedOnlyWhenItIsCommitted() throws IOException {
        store.once(0, prepare(FIRST, put("a", "1")));
        assertThat(store.value("a")).isEqualTo("absent");

        store.once(0, commit(FIRST));

        assertThat(store.value("a")).isEqualTo("1");
        assertThat(store.store().locks().isEmpty()).isTrue();
    }

    @Test
    void duplicatePrepareAfterTheCommitIsNotAppliedAgain() throws IOException {
        store.once(0, prepare(FIRST, put("a", "1")));
        Write commit = commit(FIRST);
        store.at(0, commit, put("a", "2"));

        store.once(0, prepare(FIRST, put("a", "1")));
        store.once(0, commit);

        assertThat(store.value("a")).isEqualTo("2");
        assertThat(store.store().locks().isEmpty()).isTrue();
    }

    @Test
    void preparedFlushLocksEveryKeyUntilItIsCommitted() throws IOException {
        store.once(0, put("a", "1"));
        store.once(0, prepare(FIRST, ClearWrite.create()));

        assertThat(store.once(0, put("b", "1")).kind()).isEqualTo(Kind.LOCKED);
        assertThat(store.store().locks().writersOf(bytes("a"))).containsExactly(FIRST);
        assertThat(store.store()
                        .history()
                        .since(store.store().progress().getIndex())
                        .getAll())
                .isTrue();
        assertThat(store.entries()).containsOnlyKeys("a");

        store.once(0, commit(FIRST));

        assertThat(store.entries()).isEmpty();
    }

    @Test
    void flushWaitsForAnyPreparedPart() throws IOException {
        store.once(0, prepare(FIRST, put("a", "1")));

        assertThat(store.once(0, prepare(SECOND, ClearWrite.create())).kind()).isEqualTo(Kind.LOCKED);
    }

    @Test
    void preparesInOneLogEntrySeeEachOther() throws IOException {
        GroupStore.Applied applied = store.at(0, prepare(FIRST, put("a", "1")), prepare(SECOND, put("a", "2")));

        assertThat(applied.outcomes()).extracting(Outcome::kind).containsExactly(Kind.DONE, Kind.LOCKED);
    }

    @Test
    void partsArePreparedOnlyWhileOneLogEntryCanResolveAllOfThem() throws IOException {
        Write.Builder touches = Write.newBuilder();
        for (int i = 0; i < 90; i++) {
            store.once(0, put("large" + i, "1"));
            touches.mergeFrom(touch("large" + i, 100));
        }

        GroupStore.Applied applied = store.at(0, prepare(FIRST, touches.build()), prepare(SECOND, put("a", "2")));

        assertThat(applied.outcomes()).extracting(Outcome::kind).containsExactly(Kind.DONE, Kind.LOCKED);
    }

    @Test
    void blindWriteCannotInsertIntoARangeThatAPreparedPartHasRead() throws IOException {
        store.once(0, prepare(FIRST, afterReading(store, put("total", "0"), prefix("item:"))));

        assertThat(store.once(0, put("item:1", "1")).kind()).isEqualTo(Kind.LOCKED);
        assertThat(store.once(0, put("other", "1")).kind()).isEqualTo(Kind.DONE);
    }

    @Test
    void failedConditionDoesNotRevealALockedKey() throws IOException {
        store.once(0, prepare(FIRST, put("a", "1")));

        assertThat(store.once(0, given(put("b", "1"), present("a"))).kind()).isEqualTo(Kind.LOCKED);
    }

    @Test
    void writeThatFoundALockIsAppliedByItsRetry() throws IOException {
        Write write = numbered(store.newClient(), 1, put("a", "2"));
        store.at(0, prepare(FIRST, put("a", "1")), write);

        store.at(0, commit(FIRST), write);

        assertThat(store.value("a")).isEqualTo("2");
    }

    @Test
    void locksSurviveASnapshotTransfer() throws IOException {
        store.once(0, prepare(FIRST, put("a", "1")));

        store.continueWithCopy(directory.resolve("copy"));

        assertThat(store.once(0, put("a", "2")).kind()).isEqualTo(Kind.LOCKED);
    }

    @Test
    void keyOnWhichAPartDependsExpiresOnlyAfterTheResolve() throws IOException {
        store.once(0, put("lease", "mine", 100));
        store.once(50, prepare(FIRST, given(put("a", "1"), present("lease"))));

        store.at(500);
        assertThat(store.entries()).containsKey("lease");
        assertThat(store.store().needsTime(500)).isFalse();

        store.once(500, commit(FIRST));
        store.at(501);
        assertThat(store.entries()).containsOnlyKeys("a");
    }

    @Test
    void preparedPutKeepsTheTtlOfAKeyThatIsDueMeanwhile() throws IOException {
        store.once(0, put("counter", "1", 100));
        store.once(50, prepare(FIRST, write(change("counter", "2").setKeepTtl(true))));

        store.once(500, commit(FIRST));
        store.at(501);

        assertThat(store.value("counter")).isEqualTo("absent");
    }

    @Test
    void ttlThatStartsWhileExpiryWaitsIsNotShortened() throws IOException {
        store.once(0, put("lease", "mine", 100));
        store.once(50, prepare(FIRST, given(put("a", "1"), present("lease"))));
        store.once(500, put("later", "1", 100));

        store.once(550, commit(FIRST));
        store.at(600);

        assertThat(store.value("later")).isEqualTo("1");
    }

    @Test
    void decisionOfADeposedCoordinatorDoesNotCount() throws IOException {
        Attempt ofEarlierTerm = attempt(0, 1);

        store.once(0, decide(ofEarlierTerm, 0, put("a", "1")));

        assertThat(store.value("a")).isEqualTo("absent");
        assertThat(store.store().locks().decisions()).isEmpty();
    }

    @Test
    void retryOfACommitSucceedsAlthoughItConflictsWithItsOwnWrites() throws IOException {
        Write part = numbered(store.newClient(), 1, put("a", "1"));
        store.once(0, decide(FIRST, 0, part));

        Outcome retry = store.once(0, decide(SECOND, 1, part));

        assertThat(retry.kind()).isEqualTo(Kind.DONE);
        assertThat(store.store().locks().decision(SECOND)).isNull();
    }

    @Test
    void refusalNamesTheFirstFailedConditionOfTheWholeWrite() throws IOException {
        Write part = given(write(change("a", "1"), touch("b", 1).getChanges(0).toBuilder()), absent("a"));

        assertThat(store.once(0, decide(FIRST, 0, part, 2, 7)).refusedCondition())
                .isEqualTo(7);
        assertThat(store.once(0, decide(SECOND, 3, part, 2, 7)).refusedCondition())
                .isEqualTo(3);
    }

    @Test
    void conditionOnADeadlineDetectsATouch() throws IOException {
        store.once(0, put("a", "1", 100));
        Write rename = given(
                put("b", "1"),
                Condition.newBuilder()
                        .setKey(bytes("a"))
                        .setDeadlineMillis(store.get("a").getLogicalDeadlineMillis()));
        assertThat(store.once(10, rename).kind()).isEqualTo(Kind.DONE);

        store.once(20, touch("a", 500));

        assertThat(store.once(30, rename).kind()).isEqualTo(Kind.REFUSED);
    }

    private static Attempt attempt(long term, long number) {
        return Attempt.newBuilder()
                .setHome("home")
                .setTerm(term)
                .setNumber(number)
                .build();
    }

    private static Write prepare(Attempt attempt, Write part) {
        return Steps.of(Step.newBuilder().setPrepare(attempt), part);
    }

    private Write commit(Attempt attempt) {
        long index =
                Objects.requireNonNull(store.store().locks().prepared(attempt)).getIndex();
        return Steps.of(Step.newBuilder()
                .setResolve(Resolve.newBuilder().setAttempt(attempt).setCommitIndex(index)));
    }

    private static Write decide(Attempt attempt, int refusedCondition, Write part, Integer... positions) {
        Decide.Builder decide = Decide.newBuilder()
                .setDecision(Decision.newBuilder().setAttempt(attempt))
                .setRefusedCondition(refusedCondition)
                .addAllPositions(List.of(positions));
        return Steps.of(Step.newBuilder().setDecide(decide), part);
    }
}
