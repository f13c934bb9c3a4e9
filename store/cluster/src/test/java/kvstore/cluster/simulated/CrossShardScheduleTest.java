package kvstore.cluster.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.stream.IntStream;
import kvstore.KeyRange;
import kvstore.cluster.simulated.Coverage.Situation;
import kvstore.cluster.simulated.Delivery.Call;
import kvstore.net.v1.Change;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Scripted schedules that random timing rarely produces. Times are in milliseconds, and far enough apart that the
 * seed's message delays do not reorder the steps. {@link ShardedRun} explains the keys and checks each history.
 */
class CrossShardScheduleTest {
    private static final int HOUR_MILLIS = 3_600_000;

    private record Route(Call call, int shard) {}

    private final Coverage coverage = new Coverage();
    private final ShardedCluster cluster = new ShardedCluster(Setting.seed(), coverage);
    private final ShardedRun run = new ShardedRun(cluster);
    private final Map<Route, Queue<Delivery>> next = new HashMap<>();
    private final Map<Route, Delivery> usual = new HashMap<>();

    CrossShardScheduleTest() throws IOException {
        cluster.network().follow((call, shard) -> {
            Route route = new Route(call, shard);
            return Objects.requireNonNullElse(queued(route).poll(), usual.getOrDefault(route, Delivery.PROMPT));
        });
    }

    @AfterEach
    void close() throws IOException {
        cluster.close();
    }

    @Test
    void aKeyThatWasReadStaysUnchangedUntilTheDecision() {
        once(Call.PREPARE, 2, Delivery.slowRequest(1_200));
        run.at(0, client -> client.transaction(run.ranges("ab"), puts("ac", "x")));
        put(750, "b", "y");
        get(1_000, "a");

        run.check();
    }

    @Test
    void aKeyThatWasReadDoesNotExpireBeforeTheDecision() {
        once(Call.PREPARE, 2, Delivery.slowRequest(1_200));
        run.at(0, client -> client.write(List.of(), List.of(Changes.put(key("b"), "x", 500))));
        run.at(150, client -> client.transaction(run.ranges("ab"), puts("ac", "y")));
        get(900, "b");
        get(1_100, "a");

        run.check();

        assertThat(coverage.reached()).contains(Situation.CROSS_SHARD_TRANSACTION, Situation.EXPIRY);
    }

    @Test
    void aGetWaitsForAnUnresolvedCommit() {
        delayResolving(700);
        put(0, "ab", "x");
        get(250, "a");
        get(400, "b");

        run.check();
    }

    @Test
    void aParticipantWaitsForASlowCoordinator() {
        once(Call.PREPARE, 1, Delivery.slowResponse(900));
        put(0, "ab", "x");

        run.check();
    }

    @Test
    void theHomeKeepsItsDecisionUntilAllParticipantsHaveIt() {
        always(Call.RESOLVE, 1, Delivery.LOST_REQUEST);
        always(Call.INQUIRE, 0, Delivery.slowRequest(500));
        put(0, "ab", "x");
        get(1_500, "b");

        run.check();

        assertThat(coverage.reached()).contains(Situation.RECOVERED_COMMIT);
    }

    @Test
    void aReelectedCoordinatorCannotCommitWhatItsSuccessorAborted() {
        once(Call.PREPARE, 1, Delivery.slowResponse(1_200));
        put(0, "ab", "x");
        at(150, () -> cluster.group(0).elect("n2"));
        at(900, () -> cluster.group(0).elect("n1"));

        run.check();

        assertThat(coverage.reached()).contains(Situation.RECOVERED_ABORT);
    }

    @Test
    void aDeposedLeaderDoesNotAbortTheAttemptOfItsSuccessor() {
        always(Call.INQUIRE, 0, Delivery.PROMPT.to("n1"));
        once(Call.PREPARE, 1, Delivery.slowResponse(900));
        depose(0, 0, 1_200);
        put(150, "ab", "x");

        run.check();
    }

    @Test
    void aDeposedCoordinatorDoesNotReuseTheAttemptIdOfItsSuccessor() {
        once(Call.PREPARE, 1, Delivery.slowResponse(300));
        put(0, "cb", "w");
        // The first leader finds b locked, and learns that only after it was deposed. Its next attempt is its second.
        once(Call.PREPARE, 1, Delivery.slowResponse(600));
        once(Call.WRITE, 0, Delivery.slowResponse(600));
        put(120, "ab", "x");
        at(270, () -> cluster.group(0).elect("n2"));
        put(450, "ae", "y");
        put(880, "de", "z");

        run.check();
    }

    @Test
    void aDuplicatePrepareIsNotCommittedAgain() {
        once(Call.PREPARE, 1, Delivery.duplicatedAfter(300));
        once(Call.RESOLVE, 2, Delivery.slowRequest(1_200));
        put(0, "abc", "x");

        run.check();
    }

    @Test
    void theRetryOfABatchIsNotAppliedAgain() {
        once(Call.WRITE, 0, Delivery.lostResponse(400));
        put(0, "ab", "x");

        run.check();
    }

    @Test
    void theRetryOfACommitDoesNotConflictWithItself() {
        once(Call.WRITE, 0, Delivery.lostResponse(400));
        run.at(0, client -> client.transaction(run.ranges("ab"), puts("ab", "x")));

        run.check();
    }

    @Test
    void aSnapshotDetectsACommitBetweenItsShards() {
        once(Call.OPEN, 1, Delivery.slowRequest(450));
        run.at(0, client -> client.snapshot(List.of(KeyRange.all())));
        put(150, "ab", "x");

        run.check();

        assertThat(coverage.reached()).contains(Situation.SNAPSHOT);
    }

    @Test
    void validationDetectsAKeyThatWasPutAndDeletedAgain() {
        once(Call.OPEN, 1, Delivery.slowRequest(450));
        once(Call.VALIDATE, 0, Delivery.slowRequest(600));
        readOnly(0, "ab");
        put(150, "ab", "x");
        run.at(700, client -> client.write(List.of(), List.of(Changes.delete(key("a")), Changes.delete(key("b")))));

        run.check();
    }

    @Test
    void validationDetectsATouch() {
        once(Call.OPEN, 1, Delivery.slowRequest(450));
        put(0, "ab", "x");
        readOnly(300, "ab");
        run.at(
                450,
                client -> client.write(
                        List.of(),
                        List.of(Changes.touch(key("a"), HOUR_MILLIS), Changes.touch(key("b"), HOUR_MILLIS))));

        run.check();
    }

    @Test
    void validationDetectsAPartThatWasPreparedAfterTheFirstRound() {
        once(Call.OPEN, 0, Delivery.slowRequest(450));
        delayResolving(800);
        readOnly(0, "ab");
        put(150, "ab", "x");

        run.check();
    }

    @Test
    void aDeposedLeaderDoesNotValidate() {
        once(Call.OPEN, 1, Delivery.slowRequest(600));
        once(Call.VALIDATE, 0, Delivery.PROMPT.to("n1"));
        readOnly(0, "ab");
        depose(0, 150, 1_000);
        put(300, "ab", "x");

        run.check();
    }

    @Test
    void aSnapshotIsValidatedAlthoughWritesWereHeld() {
        always(Call.OPEN, 1, Delivery.slowRequest(700)); // outlasts the first hold by more than a commit
        run.at(0, client -> client.snapshot(List.of(KeyRange.all())));
        IntStream.range(0, 16).forEach(i -> put(150 * i, "ab", "x" + i));

        run.check();

        assertThat(coverage.reached()).contains(Situation.SNAPSHOT_HOLD, Situation.SNAPSHOT);
    }

    @Test
    void aSnapshotOfOneShardDoesNotShowAPutThatOvertookACommit() {
        overtakeUnresolvedCommit();
        run.at(0, client -> client.snapshot(run.ranges("be")));

        run.check();
    }

    @Test
    void aTransactionInOneShardDoesNotReadAPutThatOvertookACommit() {
        overtakeUnresolvedCommit();
        readOnly(0, "be");

        run.check();
    }

    /** Shard 1 takes its snapshot with a prepared write of {@code b}, and with a later put of {@code e}. */
    private void overtakeUnresolvedCommit() {
        once(Call.OPEN, 1, Delivery.slowRequest(700));
        delayResolving(1_000);
        put(50, "ab", "x");
        get(300, "a");
        put(450, "e", "y");
    }

    /** Sets the delivery of the next call of a kind that has none yet. */
    private void once(Call call, int shard, Delivery delivery) {
        queued(new Route(call, shard)).add(delivery);
    }

    private Queue<Delivery> queued(Route route) {
        return next.computeIfAbsent(route, first -> new ArrayDeque<>());
    }

    private void always(Call call, int shard, Delivery delivery) {
        usual.put(new Route(call, shard), delivery);
    }

    /** Delays both ways in which shard 1 can learn a decision of shard 0. */
    private void delayResolving(int millis) {
        always(Call.RESOLVE, 1, Delivery.slowRequest(millis));
        always(Call.INQUIRE, 0, Delivery.slowRequest(millis));
    }

    /** Replaces a shard's first leader, which learns of that only at the end. */
    private void depose(int shard, int fromMillis, int untilMillis) {
        SimulatedGroup group = cluster.group(shard);
        at(fromMillis, () -> {
            group.cutOff("n1", true);
            group.elect("n2");
        });
        at(untilMillis, () -> group.cutOff("n1", false));
    }

    private void at(int millis, Runnable fault) {
        cluster.simulation().afterMillis(millis, fault);
    }

    private void get(int millis, String key) {
        run.at(millis, client -> client.get(key(key)));
    }

    private void put(int millis, String keys, String value) {
        run.at(millis, client -> client.write(List.of(), puts(keys, value)));
    }

    private void readOnly(int millis, String keys) {
        run.at(millis, client -> client.transaction(run.ranges(keys), List.of()));
    }

    private ByteString key(String letter) {
        return run.keys(letter).get(0);
    }

    private List<Change> puts(String keys, String value) {
        return run.keys(keys).stream().map(key -> Changes.put(key, value, 0)).toList();
    }
}
