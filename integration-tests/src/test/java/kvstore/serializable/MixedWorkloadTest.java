package kvstore.serializable;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;
import kvstore.ReadSet;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TimeSource;
import kvstore.WriteBatch;
import kvstore.codec.OperationCursor;
import kvstore.internal.WriteBatchInternal;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.GateTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Shows that the mixed workload finds validation bugs that appends alone cannot reach. */
class MixedWorkloadTest {
    private static final long SEED = 1;
    private static final int CLIENTS = 4;
    private static final int TRANSACTIONS = 2000;

    /** A change that invalidates a transaction's reads. */
    enum Change {
        DELETE,
        EXPIRY,
        BLIND_PUT
    }

    @Test
    void storeThatNoticesEveryChangeHasNoAnomaly() throws IOException {
        assertThat(anomalies(ListAppendWorkload.mixed(""), Set.of())).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    @GateTest
    void mixedWorkloadFindsAChangeThatValidationIgnores(Change ignored) throws IOException {
        assertThat(anomalies(ListAppendWorkload.mixed(""), Set.of(ignored)))
                .map(Anomaly::type)
                .containsExactly(Anomaly.Type.INCOMPATIBLE_ORDER);
    }

    @Test
    void appendsAloneMissAllOfTheseBugs() throws IOException {
        assertThat(anomalies(new ListAppendWorkload(""), Set.of(Change.values())))
                .isEmpty();
    }

    private static List<Anomaly> anomalies(ListAppendWorkload workload, Set<Change> ignored) throws IOException {
        try (KeyValueStore store = new ShortcutStore(workload.timeSource(), ignored)) {
            workload.runInterleaved(store, SEED, CLIENTS, TRANSACTIONS);
            workload.readAll(store);
        }
        return Serializability.check(workload.history()).anomalies();
    }

    /** Skips validation if it has noticed no change since the transaction's snapshot. For one thread. */
    private static final class ShortcutStore extends ForwardingStore {
        private final Set<Change> ignored;
        private final Set<Snapshot> unchanged = new HashSet<>();

        ShortcutStore(TimeSource time, Set<Change> ignored) throws IOException {
            super(StorageEngine.named("map")
                    .open(
                            Path.of("/data"),
                            StoreOptions.defaults()
                                    .withDisk(new SimulatedDisk())
                                    .withTimeSource(time)));
            this.ignored = ignored;
        }

        @Override
        public Snapshot snapshot() throws IOException {
            Snapshot snapshot = store.snapshot();
            unchanged.add(snapshot);
            return snapshot;
        }

        @Override
        public void put(byte[] key, byte[] value) throws IOException {
            write(new WriteBatch().put(key, value));
        }

        @Override
        public void delete(byte[] key) throws IOException {
            write(new WriteBatch().delete(key));
        }

        @Override
        public void write(WriteBatch batch) throws IOException {
            store.write(batch);
            notice(batch, List.of());
        }

        @Override
        public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
            if (unchanged.contains(reads.snapshot()) && (ignored.contains(Change.EXPIRY) || !hasExpired(reads))) {
                store.write(batch);
            } else {
                store.writeIf(reads, batch);
            }
            notice(batch, reads.reads());
        }

        private boolean hasExpired(ReadSet reads) throws IOException {
            return store.time().isAfter(reads.validate(reads.snapshot()));
        }

        private void notice(WriteBatch batch, List<ReadSet.Read> reads) {
            OperationCursor operation = new OperationCursor().reset(WriteBatchInternal.operations(batch));
            while (operation.next()) {
                boolean blind = reads.stream().noneMatch(read -> read.range().contains(operation.key()));
                boolean missed = switch (operation.kind()) {
                    case PUT -> blind && ignored.contains(Change.BLIND_PUT);
                    case DELETE, DELETE_RANGE -> ignored.contains(Change.DELETE);
                };
                if (!missed) {
                    unchanged.clear();
                }
            }
        }
    }
}
