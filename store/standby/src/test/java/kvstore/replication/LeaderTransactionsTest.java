package kvstore.replication;

import static kvstore.replication.Machine.bytes;
import static kvstore.replication.Machine.catchUp;
import static kvstore.replication.Machine.entries;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import kvstore.codec.Operations;
import kvstore.internal.WriteBatchInternal;
import kvstore.replication.v1.Batch;
import org.junit.jupiter.api.Test;

/** Tests transactions and range deletions on a primary. */
class LeaderTransactionsTest {
    private final Machine here = new Machine();
    private final Machine there = new Machine();

    @Test
    void aStandbyReceivesCommitsButNothingOfAConflict() throws IOException {
        try (LeadingStore leader = here.lead();
                Standby standby = there.follow(new DirectLink(leader));
                StoreTransaction winner = leader.beginTransaction();
                StoreTransaction loser = leader.beginTransaction()) {
            catchUp(standby, new DirectLink(leader));
            insertIfEmpty(winner, "a");
            insertIfEmpty(loser, "b");

            winner.commit();
            assertThatThrownBy(loser::commit).isInstanceOf(ConflictException.class);
            leader.put(bytes("c"), bytes("1"));

            catchUp(standby, new DirectLink(leader));
            assertThat(entries(standby.store())).isEqualTo(Map.of("a", "1", "c", "1"));
            assertThat(standby.position()).isEqualTo(2);
        }
    }

    @Test
    void aWriteDuringTheValidationIsAConflict() throws IOException {
        Queue<KeyValueStore> writesDuringNextScan = new ArrayDeque<>();
        KeyValueStore engine = new ForwardingStore(here.open()) {
            @Override
            public Cursor scan(KeyRange range) throws IOException {
                Cursor cursor = super.scan(range);
                if (!writesDuringNextScan.isEmpty()) {
                    writesDuringNextScan.remove().put(bytes("b"), bytes("1"));
                }
                return cursor;
            }
        };
        try (LeadingStore leader =
                        LeadingStore.open(engine, Machine.DIRECTORY, here.options(), LeaderOptions.defaults());
                StoreTransaction transaction = leader.beginTransaction()) {
            insertIfEmpty(transaction, "a");
            writesDuringNextScan.add(leader);

            assertThatThrownBy(transaction::commit).isInstanceOf(ConflictException.class);
            assertThat(entries(leader)).isEqualTo(Map.of("b", "1"));
        }
    }

    @Test
    void aRangeIsReplicatedAsDeletesOfItsKeys() throws IOException {
        try (LeadingStore leader = here.lead();
                Standby standby = there.follow(new DirectLink(leader))) {
            leader.write(new WriteBatch().put(bytes("a1"), bytes("1")).put(bytes("a2"), bytes("1")));
            catchUp(standby, new DirectLink(leader));

            long last = leader.writeHere(
                    new WriteBatch().deleteRange(KeyRange.prefix(bytes("a"))).put(bytes("a3"), bytes("1")));

            catchUp(standby, new DirectLink(leader));
            assertThat(entries(standby.store())).isEqualTo(Map.of("a3", "1"));
            assertThat(standby.position()).isEqualTo(last).isEqualTo(5);
        }
    }

    @Test
    void firstStandbyFollowsAfterARangeThatTheEngineDeletedItself() throws IOException {
        try (LeadingStore leader = here.lead()) {
            leader.write(new WriteBatch().put(bytes("a1"), bytes("1")).put(bytes("a2"), bytes("1")));
            leader.write(new WriteBatch().deleteRange(KeyRange.all()));

            try (Standby standby = there.follow(new DirectLink(leader))) {
                catchUp(standby, new DirectLink(leader));
                leader.put(bytes("b"), bytes("1"));
                catchUp(standby, new DirectLink(leader));

                assertThat(entries(standby.store())).isEqualTo(Map.of("b", "1"));
                assertThat(standby.position()).isEqualTo(leader.lastOperation());
            }
        }
    }

    @Test
    void aCommitThatNoStandbyConfirmsFailsAndIsNotRetried() throws IOException {
        LeaderOptions impatient = LeaderOptions.defaults().withConfirmations(1).withPatience(Duration.ofMillis(1));
        try (LeadingStore leader = here.lead(impatient)) {
            assertThatThrownBy(() -> leader.transact(transaction -> insertIfEmpty(transaction, "a")))
                    .isExactlyInstanceOf(IOException.class)
                    .hasMessageContaining("0 of 1 standbys");
            assertThat(leader.lastOperation()).isEqualTo(1);
        }
    }

    @Test
    void aReceivedRangeDeletionIsAnIoError() {
        Operations range = WriteBatchInternal.operations(new WriteBatch().deleteRange(KeyRange.all()));
        Batch message = Batch.newBuilder()
                .setFirst(1)
                .setCount(1)
                .setOperations(ByteString.copyFrom(range.array(), 0, range.byteSize()))
                .build();

        assertThatThrownBy(() -> ReceivedBatches.of(List.of(message), 1))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cannot be read");
    }

    private static boolean insertIfEmpty(StoreTransaction transaction, String key) throws IOException {
        boolean empty = entries(transaction).isEmpty();
        if (empty) {
            transaction.put(bytes(key), bytes("1"));
        }
        return empty;
    }
}
