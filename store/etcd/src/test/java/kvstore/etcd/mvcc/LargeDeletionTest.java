package kvstore.etcd.mvcc;

import static kvstore.etcd.testing.Requests.all;
import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.describe;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.grant;
import static kvstore.etcd.testing.Requests.keepAlive;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.revoke;
import static kvstore.etcd.testing.Requests.txn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cluster.state.Extension.Restore;
import kvstore.cluster.state.Settings;
import kvstore.etcd.testing.LocalReplica;
import kvstore.etcd.v1.CommandResult;
import kvstore.etcd.v3.DeleteRangeResponse;
import kvstore.etcd.v3.TxnRequest;
import kvstore.etcd.v3.TxnResponse;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A deletion that takes several log entries is still atomic. */
class LargeDeletionTest {
    /** With keys this long, a few of them take three steps. */
    private static final String PREFIX = "p/" + "k".repeat(4_000);

    private static final int KEYS = 300;

    @AutoClose
    private final LocalReplica replica = new LocalReplica();

    @BeforeEach
    void putKeys() throws Exception {
        replica.putKeys(PREFIX, KEYS);
    }

    private long count() throws IOException {
        return replica.range(get("p/").setCountOnly(true)).getCount();
    }

    private CommandResult propose(Message.Builder request) throws IOException {
        return replica.entry(List.of(LocalReplica.command(request))).get(0);
    }

    @Test
    void readersSeeNothingOfTheRevisionUntilItIsComplete() throws Exception {
        long before = replica.revision();
        assertThat(propose(txn(put("a", "x"), delete("p/"))).getPendingRevision())
                .isEqualTo(before + 1);
        replica.tick(0);

        assertThat(replica.revision()).isEqualTo(before);
        assertThat(count()).isEqualTo(KEYS);
        replica.read(Budget.UNLIMITED, keys -> {
            assertThat(keys.latest(bytes("a"))).isEmpty();
            assertThat(keys.latest(bytes(PREFIX + 0))).isPresent();
            assertThat(History.read(keys, KeySpan.ALL, before + 1, true).events())
                    .isEmpty();
            TxnResponse read = Operations.read(keys, txn(all()).build());
            return assertThat(read.getResponses(0).getResponseRange().getCount())
                    .isEqualTo(KEYS);
        });
        replica.settle();
        assertThat(replica.revision()).isEqualTo(before + 1);
        assertThat(describe(replica.range(all()))).containsExactly("a=x");
    }

    @Test
    @GateTest
    void responsesAndEventsAreThoseOfADeletionInOneStep() throws Exception {
        try (LocalReplica oneStep = new LocalReplica(Settings.EXTENSION)) {
            oneStep.putKeys(PREFIX, KEYS);
            for (TxnRequest.Builder request : List.of(
                    txn(put("a", "x"), delete("p/"), txn(put("b", "x"), delete("q/")), get("a"), put("c", "x")),
                    txn(delete("p/"), all().setCountOnly(true)),
                    txn(delete("p/"), delete(PREFIX + 7), delete("p/")),
                    txn(delete("p/").setPrevKv(true)),
                    txn(put("z", "x"), delete("p").setRangeEnd(KeySpan.ALL.end())),
                    txn(delete("p").setRangeEnd(KeySpan.ALL.end()), put(PREFIX + 7, "again")))) {
                for (LocalReplica each : List.of(replica, oneStep)) {
                    each.putKeys(PREFIX, 200);
                    each.putKeys("q/" + PREFIX, 200);
                }

                assertThat(replica.apply(request)).isEqualTo(oneStep.apply(request));
                replica.settle();
                assertThat(replica.events(oneStep.revision())).isEqualTo(oneStep.events(oneStep.revision()));
            }
        }
    }

    @Test
    void onlyLeaseRenewalsAndGrantsAreAppliedMeanwhile() throws Exception {
        replica.apply(delete("p/"));

        List<CommandResult> results = replica.entry(Stream.of(grant(1, 60), keepAlive(1), put("p/new", "x"), revoke(1))
                .map(LocalReplica::command)
                .toList());

        assertThat(results).extracting(CommandResult::getDeferred).containsExactly(false, false, true, true);
    }

    @Test
    void leaseThatEndsMeanwhileExpiresInTheFollowingRevision() throws Exception {
        replica.apply(grant(1, 2), put("p/z", "x").setLease(1), put("z", "x").setLease(1));
        long expiry = propose(delete("p/")).getPendingRevision() + 1;

        replica.tick(2_001);
        replica.settle();

        assertThat(describe(replica.events(expiry))).containsExactly(expiry + ": z deleted (was x)");
    }

    @Test
    void transactionThatFailsAfterwardsDeletesNothing() throws Exception {
        replica.apply(put("z", "x"));
        TxnRequest.Builder late = txn(
                delete("p/"),
                delete("z").setRangeEnd(KeySpan.ALL.end()),
                put("z", "").setIgnoreValue(true));

        assertThatThrownBy(() -> replica.apply(late)).hasMessage(EtcdError.KEY_NOT_FOUND.text());
        replica.settle();

        assertThat(count()).isEqualTo(KEYS);
    }

    @Test
    @GateTest
    void deletionResumesAfterACrash() throws Exception {
        long revision = propose(delete("p/")).getPendingRevision();
        replica.tick(0);
        replica.store().flush();
        replica.tick(0);

        replica.crash();
        replica.settle();

        assertThat(count()).isZero();
        assertThat(replica.events(revision)).hasSize(KEYS);
    }

    @Test
    void backupThatIsTakenMeanwhileRestoresAllKeys() throws Exception {
        replica.apply(delete("p/"));
        replica.tick(0);

        try (Snapshot backup = replica.store().everything();
                KeyValueStore target = StorageEngine.named("leveled")
                        .open(Path.of("/target"), StoreOptions.defaults().withDisk(new SimulatedDisk()))) {
            assertThat(new EtcdExtension().restore(backup, target, new Restore(Map.of(), 1_000, Instant.now(), true)))
                    .isEqualTo(KEYS);
        }
    }

    @Test
    @LongTest
    void manySmallKeysAreDeletedInBoundedBatches() throws Exception {
        replica.putKeys("p/", 110_000);

        DeleteRangeResponse response = DeleteRangeResponse.parseFrom(replica.apply(delete("p/")));
        while (replica.revision() < response.getHeader().getRevision()) {
            long before = replica.store().position().operation();
            replica.tick(0);
            assertThat(replica.store().position().operation() - before).isBetween(2L, 4L * Heads.MAX_STEP_KEYS);
        }

        assertThat(response.getDeleted()).isEqualTo(110_000 + KEYS);
        assertThat(count()).isZero();
    }
}
