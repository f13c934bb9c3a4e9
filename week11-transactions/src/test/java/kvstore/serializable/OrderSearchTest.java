package kvstore.serializable;

import static kvstore.serializable.Transaction.Outcome.COMMITTED;
import static kvstore.serializable.Transaction.Outcome.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import kvstore.serializable.Operation.Append;
import kvstore.serializable.Operation.Delete;
import kvstore.serializable.Operation.Put;
import kvstore.serializable.Operation.Read;
import kvstore.serializable.Transaction.Outcome;
import org.junit.jupiter.api.Test;

/** Tests the checker on constructed histories with puts, deletes and TTLs. */
class OrderSearchTest {
    private static final Operation LEASE = new Put("x", 1, true);

    private final List<Transaction> history = new ArrayList<>();

    @Test
    void writeSkewOfDeletesIsExplainedByALongestValidOrder() {
        add(COMMITTED, 0, 1, new Append("x", 1), new Append("y", 2));
        add(COMMITTED, 2, 4, read("x", 1L), new Delete("y"));
        add(COMMITTED, 3, 5, read("y", 2L), new Delete("x"));

        assertThat(anomalies()).singleElement().hasToString("""
                incompatible-order-realtime: no single order of the writes explains the reads
                  T1 (committed): append 1 to x, append 2 to y
                  T2 (committed): read x = [1], delete y
                  T3 (committed): read y = [2], delete x
                  A longest valid order is [T1, T2].
                  It leaves {x=[1]}.
                  One of [T3] must be next, but each read something else.""");
    }

    @Test
    void deleteWithAnUnknownOutcomeMayTakeEffectLate() {
        add(UNKNOWN, 0, 1, new Delete("x"));
        add(COMMITTED, 2, 3, new Put("x", 1, false));
        add(COMMITTED, 4, 5, read("x"));

        assertThat(anomalies()).isEmpty();
    }

    @Test
    void readerMayFindAnEntryExpiredDuringACommitThatReadIt() {
        add(COMMITTED, 0, 1, LEASE);
        add(COMMITTED, 2, 5, read("x", 1L), new Append("y", 2));
        add(COMMITTED, 3, 4, read("x"), read("y"));

        assertThat(anomalies()).isEmpty();
    }

    @Test
    void writerMustNotFindAnEntryExpiredBeforeACommitThatReadIt() {
        add(COMMITTED, 0, 1, LEASE);
        add(COMMITTED, 2, 5, read("x", 1L), new Append("y", 2));
        add(COMMITTED, 3, 4, read("x"), read("y"), new Append("z", 3));

        assertThat(anomalies()).isNotEmpty();
    }

    @Test
    void expiredEntryMustNotReappear() {
        add(COMMITTED, 0, 1, LEASE);
        add(COMMITTED, 2, 3, read("x"));
        add(COMMITTED, 4, 5, read("x", 1L));

        assertThat(anomalies()).isNotEmpty();
    }

    @Test
    void entryMustNotExpireWithinATransaction() {
        add(COMMITTED, 0, 1, LEASE);
        add(COMMITTED, 2, 3, read("x", 1L), read("x"));

        assertThat(anomalies()).isNotEmpty();
    }

    @Test
    void blindAppendToAKeyWithATtlIsRejected() {
        add(COMMITTED, 0, 1, LEASE);
        add(COMMITTED, 2, 3, new Append("x", 2));

        assertThatIllegalArgumentException().isThrownBy(this::anomalies).withMessageContaining("before appending");
    }

    private List<Anomaly> anomalies() {
        return Serializability.check(history).anomalies();
    }

    private void add(Outcome outcome, long start, long end, Operation... operations) {
        history.add(new Transaction(history.size() + 1, outcome, start, end, List.of(operations)));
    }

    private static Operation read(String key, Long... values) {
        return new Read(key, List.of(values));
    }
}
