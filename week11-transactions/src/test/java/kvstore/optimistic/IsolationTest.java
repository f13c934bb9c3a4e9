package kvstore.optimistic;

import static kvstore.optimistic.Stores.bytes;
import static kvstore.optimistic.Stores.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import kvstore.KeyValueStore;
import kvstore.StoreTransaction;
import kvstore.serializable.Anomaly;
import kvstore.serializable.ListAppendWorkload;
import kvstore.serializable.Report;
import kvstore.serializable.Serializability;
import org.junit.jupiter.api.Test;

/** The anomalies of each isolation level, in fixed schedules and in random histories. */
class IsolationTest {
    @Test
    void eachLevelAllowsExactlyItsAnomalies() throws IOException {
        assertThat(anomalies(Isolation.READ_COMMITTED)).containsExactly(Schedule.values());
        assertThat(anomalies(Isolation.SNAPSHOT)).containsExactly(Schedule.WRITE_SKEW, Schedule.PHANTOM);
        assertThat(anomalies(Isolation.KEY_VALIDATION)).containsExactly(Schedule.PHANTOM);
        assertThat(anomalies(Isolation.SERIALIZABLE)).isEmpty();
    }

    @Test
    void randomSerializableHistoriesHaveNoAnomaly() throws IOException {
        for (long seed = 1; seed <= 3; seed++) {
            Report report = check(Isolation.SERIALIZABLE, seed);

            assertThat(report.isValid()).as("seed %d: %s", seed, report).isTrue();
            assertThat(report.committed()).as("commits, seed %d", seed).isGreaterThan(report.aborted());
        }
    }

    @Test
    void checkerNamesTheAnomalyOfEachWeakerLevel() throws IOException {
        assertThat(check(Isolation.READ_COMMITTED, 1).anomalies())
                .map(Anomaly::name)
                .contains("lost-update");
        assertThat(check(Isolation.SNAPSHOT, 1).anomalies()).map(Anomaly::name).containsExactly("G2");
        assertThat(check(Isolation.KEY_VALIDATION, 1).anomalies())
                .map(Anomaly::name)
                .containsExactly("G2");
    }

    @Test
    void readOnlyTransactionNeverConflicts() throws IOException {
        try (KeyValueStore store = new OptimisticStore(Stores.with("a=1"), Isolation.SERIALIZABLE);
                StoreTransaction reader = store.beginTransaction()) {
            get(reader, "a");
            store.put(bytes("a"), bytes("2"));

            assertThatCode(reader::commit).doesNotThrowAnyException();
        }
    }

    @Test
    void concurrentIncrementsAreNotLost() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try (KeyValueStore store = new OptimisticStore(Stores.with("n=0"), Isolation.SERIALIZABLE)) {
            Callable<Integer> increment = () -> store.transact(transaction -> {
                int next = Integer.parseInt(Objects.requireNonNull(get(transaction, "n"))) + 1;
                transaction.put(bytes("n"), bytes(Integer.toString(next)));
                return next;
            });

            for (Future<Integer> result : threads.invokeAll(Collections.nCopies(200, increment))) {
                result.get();
            }

            assertThat(get(store, "n")).isEqualTo("200");
        } finally {
            threads.shutdown();
        }
    }

    private static List<Schedule> anomalies(Isolation isolation) throws IOException {
        List<Schedule> anomalies = new ArrayList<>();
        for (Schedule schedule : Schedule.values()) {
            try (KeyValueStore store = new OptimisticStore(Stores.with(), isolation)) {
                if (schedule.occursIn(store)) {
                    anomalies.add(schedule);
                }
            }
        }
        return anomalies;
    }

    private static Report check(Isolation isolation, long seed) throws IOException {
        try (KeyValueStore store = new OptimisticStore(Stores.with(), isolation)) {
            ListAppendWorkload workload = new ListAppendWorkload("");
            workload.runInterleaved(store, seed, 4, 300);
            workload.readAll(store);
            return Serializability.check(workload.history());
        }
    }
}
