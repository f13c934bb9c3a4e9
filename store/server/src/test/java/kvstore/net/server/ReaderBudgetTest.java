package kvstore.net.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kvstore.base.HeapGauge;
import kvstore.net.memory.Allowance;
import org.junit.jupiter.api.Test;

/** Tests the choice of evicted readers, with a budget for three retained memtables. */
class ReaderBudgetTest {
    private static final long MEMTABLE_BYTES = 1_000;

    private final HeapGauge retained = new HeapGauge();
    private final List<String> evicted = new ArrayList<>();
    private long nowNanos;
    private final Allowance connections = new Allowance(2_000);
    private final ReaderBudget budget = new ReaderBudget(3_500, connections, retained, Runnable::run, () -> nowNanos);

    ReaderBudgetTest() {
        connections.add(connections.limit());
    }

    @Test
    void readersKeepWhatTheConnectionsLeaveUntilThoseNeedIt() {
        connections.add(-connections.limit());
        retainMemtables("client", "a", "b", "c", "d", "e");

        budget.check();
        assertThat(evicted).isEmpty();

        assertThat(connections.tryTake(connections.limit())).isTrue();
        budget.check();
        assertThat(evicted).containsExactly("a", "b");
    }

    @Test
    void readersWithinTheBudgetStayOpen() {
        retainMemtables("client", "a", "b", "c");

        budget.check();

        assertThat(evicted).isEmpty();
    }

    @Test
    void oldestReadersAreEvictedUntilTheRestFits() {
        retainMemtables("client", "a", "b", "c", "d", "e");

        budget.check();

        assertThat(evicted).containsExactly("a", "b");
    }

    @Test
    void steadyReaderOutlivesNewerIdleOnes() {
        ReaderBudget.Reader steady = retainMemtable("client", "steady");
        retainMemtables("client", "a", "b", "c");

        steady.touch();
        budget.check();

        assertThat(evicted).containsExactly("a");
    }

    @Test
    void leakingClientDoesNotEvictAnotherClientsSlowScan() {
        retainMemtables("careful", "slow");
        retainMemtables("leaking", "a", "b", "c");

        budget.check();

        assertThat(evicted).containsExactly("a");
    }

    @Test
    void leakingClientDoesNotEvictTheManyReadersOfAShardedScan() {
        retainMemtables("node", "shard 1");
        budget.open(connection("node"), 1, () -> evicted.add("shard 2"));
        budget.open(connection("node"), 1, () -> evicted.add("shard 3"));
        budget.open(connection("node"), 1, () -> evicted.add("shard 4"));
        retainMemtables("leaking", "a", "b", "c");

        budget.check();

        assertThat(evicted).containsExactly("a");
    }

    @Test
    void singleReaderMayExceedTheBudget() {
        retainMemtables("client", "only");
        retained.add(10 * MEMTABLE_BYTES);

        budget.check();

        assertThat(evicted).isEmpty();
    }

    @Test
    void readersThatRetainNothingSurviveTheExcessOfOthers() {
        retained.add(10 * MEMTABLE_BYTES);
        budget.open(connection("client"), 1, () -> evicted.add("a"));
        budget.open(connection("client"), 1, () -> evicted.add("b"));

        budget.check();

        assertThat(evicted).isEmpty();
    }

    @Test
    void scansDropTheirBuffersInsteadOfBeingEvicted() {
        List<String> suspended = new ArrayList<>();
        for (String name : List.of("a", "b", "c", "d", "e")) {
            ReaderBudget.Reader scan = budget.open(connection(name), 1, () -> evicted.add(name));
            scan.resize(1_000);
            scan.suspendWith(() -> {
                suspended.add(name);
                scan.resize(0);
            });
            nowNanos += TimeUnit.SECONDS.toNanos(1);
        }

        budget.check();

        assertThat(suspended).containsExactly("a", "b");
        assertThat(evicted).isEmpty();
    }

    private static ReaderBudget.Connection connection(String name) {
        return new ReaderBudget.Connection(name, name.equals("node"));
    }

    private void retainMemtables(String connection, String... names) {
        for (String name : names) {
            retainMemtable(connection, name);
        }
    }

    /** Opens a reader, flushes its memtable, and lets a second pass. */
    private ReaderBudget.Reader retainMemtable(String connection, String name) {
        ReaderBudget.Reader reader = budget.open(connection(connection), 1, () -> {
            evicted.add(name);
            retained.add(-MEMTABLE_BYTES);
        });
        retained.add(MEMTABLE_BYTES);
        nowNanos += TimeUnit.SECONDS.toNanos(1);
        return reader;
    }
}
