package kvstore.etcd.mvcc;

import static kvstore.etcd.testing.Requests.all;
import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.describe;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.grant;
import static kvstore.etcd.testing.Requests.op;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.revoke;
import static kvstore.etcd.testing.Requests.txn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.cluster.state.Settings;
import kvstore.etcd.testing.LocalReplica;
import kvstore.etcd.testing.RandomRequests;
import kvstore.etcd.v1.CommandResult;
import kvstore.etcd.v3.LeaseLeasesRequest;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.TxnRequest;
import kvstore.etcd.v3.TxnResponse;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** No command can stop a replica or make it diverge. */
class EtcdMachineTest {
    private static final String MEGABYTE = "x".repeat(1 << 20);

    @AutoClose
    private final LocalReplica replica = new LocalReplica();

    @Test
    void commandSeesTheEarlierCommandsOfItsLogEntry() throws Exception {
        List<CommandResult> results =
                replica.entry(Stream.of(put("p/1", "x"), put("p/2", "x"), delete("p/1"), txn(get("p/")))
                        .map(LocalReplica::command)
                        .toList());

        TxnResponse last = TxnResponse.parseFrom(results.get(3).getResponse());
        assertThat(describe(last.getResponses(0).getResponseRange())).containsExactly("p/2=x");
        assertThat(last.getHeader().getRevision()).isEqualTo(4);
    }

    @Test
    void transactionThatFailsLateLeavesNoRecord() throws Exception {
        replica.apply(grant(1, 60), put("a", "1"));
        Map<String, String> before = replica.records();
        TxnRequest.Builder late = txn(
                put("b", "1").setLease(1),
                delete("a").setRangeEnd(KeySpan.ALL.end()),
                put("a", "").setIgnoreValue(true));

        assertThatThrownBy(() -> replica.apply(late)).hasMessage(EtcdError.KEY_NOT_FOUND.text());

        assertThat(replica.records()).isEqualTo(before);
    }

    @Test
    void malformedCommandsAreRejectedWithoutAnException() throws Exception {
        Random random = new Random(Setting.seed());
        RandomRequests requests = new RandomRequests(Setting.seed());
        for (int i = 0; i < Sample.of(1_000, 50_000); i++) {
            Message request = requests.next();
            if (!(request instanceof RangeRequest) && !(request instanceof LeaseLeasesRequest)) {
                byte[] bytes = LocalReplica.command(request.toBuilder()).toByteArray();
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();

                assertThat(replica.entry(List.of(ByteString.copyFrom(bytes)))).hasSize(1);
                replica.tick(random.nextInt(100));
            }
        }
        assertThat(replica.revision()).as("some commands were still valid").isGreaterThan(10);
    }

    @Test
    void replicaThatRestartsOftenHasTheSameRecordsAndResults() throws Exception {
        RandomRequests requests = new RandomRequests(Setting.seed());
        try (LocalReplica restarting = new LocalReplica()) {
            for (int round = 0; round < Sample.of(20, 200); round++) {
                List<ByteString> entry = Stream.concat(
                                Stream.of(
                                        requests.compaction(),
                                        grant(1 + round % 3, 2).build()),
                                Stream.generate(requests::next).limit(30))
                        .filter(request ->
                                !(request instanceof RangeRequest) && !(request instanceof LeaseLeasesRequest))
                        .map(request -> LocalReplica.command(request.toBuilder()))
                        .toList();

                assertThat(restarting.entry(entry)).isEqualTo(replica.entry(entry));
                requests.observe(replica.revision());
                replica.tick(700);
                restarting.tick(700);
                restarting.restart();
            }
            assertThat(restarting.records()).isEqualTo(replica.records());
        }
    }

    @Test
    void requestOfOneAndAHalfMegabytesIsTheLimit() throws Exception {
        replica.apply(put("a", "x".repeat(EtcdLimits.MAX_REQUEST_BYTES - 20)));

        assertThatThrownBy(() -> replica.apply(put("a", "x".repeat(EtcdLimits.MAX_REQUEST_BYTES))))
                .hasMessage(EtcdError.TOO_LARGE.text());
    }

    @Test
    void keyBeyondTheLimitIsRejected() throws Exception {
        assertThatThrownBy(() -> replica.apply(put("k".repeat(EtcdLimits.MAX_KEY_BYTES + 1), "")))
                .hasMessage(EtcdError.TOO_LARGE.text());
    }

    @Test
    void responseBeyondTheLimitIsRejected() throws Exception {
        replica.apply(put("a", MEGABYTE));
        TxnRequest.Builder request = txn(put("b", "1")).addAllSuccess(Collections.nCopies(40, op(get("a"))));

        assertThatThrownBy(() -> replica.apply(request)).hasMessage(EtcdError.TOO_LARGE.text());
        assertThat(replica.range(get("b")).getCount()).isZero();
    }

    @Test
    void commandsBeyondTheCapacityOfALogEntryAreDeferred() throws Exception {
        replica.apply(put("a", MEGABYTE));

        List<CommandResult> results =
                replica.entry(Collections.nCopies(20, LocalReplica.command(txn(get("a"), put("b", "1")))));

        assertThat(results)
                .extracting(CommandResult::getDeferred)
                .startsWith(false)
                .endsWith(true);
        assertThat(replica.revision())
                .isEqualTo(2
                        + results.stream()
                                .filter(result -> !result.getDeferred())
                                .count());
    }

    @Test
    @LongTest
    void leaseOrDeletionInOneStepOverTheKeyLimitIsRejected() throws Exception {
        replica.apply(grant(1, 60));
        for (int first = 0; first < EtcdLimits.MAX_REVISION_KEYS; first += 100) {
            replica.apply(txn(IntStream.range(first, first + 100)
                    .mapToObj(i -> put("p/" + i, "x").setLease(1))
                    .toArray(Message.Builder[]::new)));
        }

        assertThatThrownBy(() -> replica.apply(put("p/more", "x").setLease(1))).hasMessage(EtcdError.TOO_LARGE.text());
        replica.apply(put("p/more", "x"));
        assertThatThrownBy(() -> replica.apply(txn(delete("p/"), get("p/")))).hasMessage(EtcdError.TOO_LARGE.text());
        replica.apply(revoke(1));

        assertThat(describe(replica.range(all()))).containsExactly("p/more=x");
    }

    @Test
    @LongTest
    void sizeOfTheValuesLimitsADeletionOnlyBeforeTheUpgrade() throws Exception {
        try (LocalReplica older = new LocalReplica(Settings.EXTENSION)) {
            for (int i = 0; i <= EtcdLimits.MAX_REVISION_VALUE_BYTES >> 20; i++) {
                older.apply(put("p/" + i, MEGABYTE));
            }
            assertThatThrownBy(() -> older.apply(delete("p/"))).hasMessage(EtcdError.TOO_LARGE.text());

            older.write(Settings.raiseFormat(Settings.UPGRADED_EXTENSION));
            older.apply(delete("p/"));

            assertThat(older.range(all()).getCount()).isZero();
        }
    }
}
