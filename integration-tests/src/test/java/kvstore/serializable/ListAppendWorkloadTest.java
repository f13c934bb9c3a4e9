package kvstore.serializable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;
import kvstore.ReadSet;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.io.sim.Fault;
import kvstore.io.sim.SimulatedDisk;
import kvstore.serializable.Transaction.Outcome;
import org.junit.jupiter.api.Test;

class ListAppendWorkloadTest {
    private static final int CLIENTS = 6;
    private static final int TRANSACTIONS = 3000;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final ListAppendWorkload workload = ListAppendWorkload.mixed("list");

    @Test
    void interleavedTransactionsAreSerializable() throws IOException {
        try (KeyValueStore store = open()) {
            workload.runInterleaved(store, 1, CLIENTS, TRANSACTIONS);
            workload.readAll(store);
        }

        Report report = Serializability.check(workload.history());

        assertThat(report.isValid()).withFailMessage("%s", report).isTrue();
        assertThat(report.committed()).isGreaterThan(TRANSACTIONS / 2);
        assertThat(workload.conflicts()).isPositive().isEqualTo(report.aborted());
    }

    @Test
    void transactionsWithoutHashTagsAndSnapshotsAreSerializable() throws IOException {
        ListAppendWorkload untagged = ListAppendWorkload.acrossShards("list");
        try (KeyValueStore store = open(untagged)) {
            untagged.runInterleaved(store, 1, CLIENTS, TRANSACTIONS / 5);
            untagged.readAll(store);
        }

        Report report = Serializability.check(untagged.history());

        assertThat(report.isValid()).withFailMessage("%s", report).isTrue();
        assertThat(untagged.history().toString()).contains("list(0)", "list{4}");
    }

    @Test
    void storeThatSkipsValidationLosesUpdates() throws IOException {
        try (KeyValueStore store = new ForwardingStore(open()) {
            @Override
            public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
                write(batch);
            }
        }) {
            workload.runInterleaved(store, 1, CLIENTS, 100);
        }

        assertThat(Serializability.check(workload.history()).anomalies())
                .map(Anomaly::name)
                .contains("lost-update");
    }

    @Test
    void failedCommitIsRecordedWithAnUnknownOutcome() throws IOException {
        try (KeyValueStore store = open()) {
            disk.inject(Fault.at(1));

            assertThatIOException().isThrownBy(() -> workload.runInterleaved(store, 1, 1, TRANSACTIONS));
        }

        List<Transaction> history = workload.history();
        assertThat(history.getLast().outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    private KeyValueStore open() throws IOException {
        return open(workload);
    }

    private KeyValueStore open(ListAppendWorkload clock) throws IOException {
        return StorageEngine.named("map")
                .open(Path.of("/data"), StoreOptions.defaults().withDisk(disk).withTimeSource(clock.timeSource()));
    }
}
