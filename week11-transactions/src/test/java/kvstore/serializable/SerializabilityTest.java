package kvstore.serializable;

import static kvstore.serializable.Transaction.Outcome.ABORTED;
import static kvstore.serializable.Transaction.Outcome.COMMITTED;
import static kvstore.serializable.Transaction.Outcome.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kvstore.repeat.LongTest;
import kvstore.serializable.Operation.Append;
import kvstore.serializable.Operation.Read;
import kvstore.serializable.Transaction.Outcome;
import org.junit.jupiter.api.Test;

/** Tests the checker on constructed histories, one for each anomaly. */
class SerializabilityTest {
    private static final int LARGE = 100_000;

    private final List<Transaction> history = new ArrayList<>();

    @Test
    void serialHistoryIsValid() {
        next(read("x"), append("x", 1), read("x", 1));
        next(append("x", 2), append("y", 3));
        next(read("x", 1, 2), read("y", 3));

        assertThat(Serializability.check(history))
                .hasToString("3 committed, 0 aborted, 0 unknown, 5 edges: no anomalies");
    }

    @Test
    void writeCycleIsG0() {
        concurrent(COMMITTED, append("x", 1), append("y", 1));
        concurrent(COMMITTED, append("x", 2), append("y", 2));
        concurrent(COMMITTED, read("x", 1, 2), read("y", 2, 1));

        assertThat(anomalies()).containsExactly("G0");
    }

    @Test
    void abortedReadIsG1a() {
        concurrent(ABORTED, append("x", 1));
        concurrent(COMMITTED, read("x", 1));

        assertThat(anomalies()).containsExactly("G1a");
    }

    @Test
    void intermediateReadIsG1b() {
        concurrent(COMMITTED, append("x", 1), append("x", 2));
        concurrent(COMMITTED, read("x", 1));

        assertThat(anomalies()).containsExactly("G1b");
    }

    @Test
    void circularInformationFlowIsG1c() {
        concurrent(COMMITTED, append("x", 1), read("y", 2));
        concurrent(COMMITTED, append("y", 2), read("x", 1));

        assertThat(anomalies()).containsExactly("G1c");
    }

    @Test
    void readSkewIsGSingle() {
        concurrent(COMMITTED, read("x"), read("y", 2));
        concurrent(COMMITTED, append("x", 1), append("y", 2));

        assertThat(anomalies()).containsExactly("G-single");
    }

    @Test
    void writeSkewIsG2AndEachEdgeIsExplained() {
        concurrent(COMMITTED, read("x"), append("y", 1));
        concurrent(COMMITTED, read("y"), append("x", 2));

        assertThat(Serializability.check(history)).hasToString("""
                2 committed, 0 aborted, 0 unknown, 2 edges
                G2: a cycle with several anti-dependencies, such as write skew
                  T1 (committed): read x = [], append 1 to y
                  T2 (committed): read y = [], append 2 to x
                  T1 -rw-> T2: T1 read x = [] before T2 appended 2.
                  T2 -rw-> T1: T2 read y = [] before T1 appended 1.""");
    }

    @Test
    void lostUpdateIsNamedBesideItsCycle() {
        concurrent(COMMITTED, read("x"), append("x", 1));
        concurrent(COMMITTED, read("x"), append("x", 2));
        concurrent(COMMITTED, read("x", 2));

        assertThat(anomalies()).containsExactly("lost-update", "G-single");
    }

    @Test
    void staleReadIsARealTimeCycleWithOneRealTimeEdge() {
        next(append("x", 1));
        next(append("y", 2));
        next(read("x"));

        assertThat(anomalies()).containsExactly("G-single-realtime");
        assertThat(Serializability.check(history).anomalies().get(0).evidence())
                .containsExactly(
                        "T1 -rt-> T3: T1 committed before T3 began.",
                        "T3 -rw-> T1: T3 read x = [] before T1 appended 1.");
    }

    @Test
    void appendsAgainstRealTimeOrderAreG0Realtime() {
        next(append("x", 1));
        next(append("x", 2));
        next(read("x", 2, 1));

        assertThat(anomalies()).containsExactly("G0-realtime");
    }

    @Test
    void readOfAFutureAppendIsG1cRealtime() {
        next(read("x", 1));
        next(append("x", 1));

        assertThat(anomalies()).containsExactly("G1c-realtime");
    }

    @Test
    void missingOwnAppendIsInternal() {
        next(append("x", 1), read("x"));

        assertThat(anomalies()).containsExactly("internal");
    }

    @Test
    void twoVersionsInOneTransactionAreANonRepeatableRead() {
        concurrent(COMMITTED, append("x", 1));
        concurrent(COMMITTED, read("x"), read("x", 1));

        assertThat(anomalies()).containsExactly("non-repeatable-read", "G-single");
    }

    @Test
    void repeatedValueIsADuplicate() {
        next(append("x", 1));
        next(read("x", 1, 1));

        assertThat(anomalies()).containsExactly("duplicate");
    }

    @Test
    void valueWithoutAWriterIsReported() {
        next(read("x", 1));

        assertThat(anomalies()).containsExactly("unwritten-value");
    }

    @Test
    void divergingReadsHaveAnIncompatibleOrder() {
        concurrent(COMMITTED, append("x", 1));
        concurrent(COMMITTED, append("x", 2));
        concurrent(COMMITTED, read("x", 1));
        concurrent(COMMITTED, read("x", 2));

        assertThat(anomalies()).containsExactly("incompatible-order");
    }

    @Test
    void unknownOutcomeMayTakeEffectLateOrNever() {
        concurrent(UNKNOWN, append("x", 1));
        concurrent(UNKNOWN, append("x", 2));
        next(read("x"));
        next(read("x", 1));

        assertThat(anomalies()).isEmpty();
    }

    @Test
    void unknownOutcomeMustStillBeAtomic() {
        concurrent(UNKNOWN, append("x", 1), append("y", 2));
        next(read("x", 1), read("y"));

        assertThat(anomalies()).containsExactly("G-single");
    }

    @Test
    void historyThatAppendsAValueTwiceIsRejected() {
        next(append("x", 1));
        next(append("x", 1));

        assertThatIllegalArgumentException().isThrownBy(this::anomalies).withMessageContaining("appended twice");
    }

    @Test
    @LongTest
    void largeHistoryHasLinearlyManyEdges() {
        for (int i = 0; i < LARGE; i++) {
            next(read("k" + (i - 1), i == 0 ? new long[0] : new long[] {i - 1}), append("k" + i, i));
        }

        Report report = Serializability.check(history);

        assertThat(report.anomalies()).isEmpty();
        assertThat(report.edges()).isLessThan(2 * LARGE);
    }

    @Test
    @LongTest
    void cycleThroughALargeHistoryIsFound() {
        for (int i = 0; i < LARGE; i++) {
            next(append("k" + i, i));
        }
        next(read("k0"));

        assertThat(anomalies()).containsExactly("G-single-realtime");
    }

    private List<String> anomalies() {
        return Serializability.check(history).anomalies().stream()
                .map(Anomaly::name)
                .toList();
    }

    /** Adds a committed transaction that begins after all earlier ones have ended. */
    private void next(Operation... operations) {
        int id = history.size() + 1;
        history.add(new Transaction(id, COMMITTED, 2L * id, 2L * id + 1, List.of(operations)));
    }

    private void concurrent(Outcome outcome, Operation... operations) {
        history.add(new Transaction(history.size() + 1, outcome, 0, 1, List.of(operations)));
    }

    private static Operation append(String key, long value) {
        return new Append(key, value);
    }

    private static Operation read(String key, long... values) {
        return new Read(key, Arrays.stream(values).boxed().toList());
    }
}
