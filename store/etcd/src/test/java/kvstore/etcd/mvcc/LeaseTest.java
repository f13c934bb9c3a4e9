package kvstore.etcd.mvcc;

import static kvstore.etcd.testing.Requests.all;
import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.describe;
import static kvstore.etcd.testing.Requests.grant;
import static kvstore.etcd.testing.Requests.keepAlive;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.revoke;
import static kvstore.etcd.testing.Requests.txn;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kvstore.cluster.state.RestoreApplier;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.RestoreBatch;
import kvstore.cluster.v1.RestorePlan;
import kvstore.cluster.v1.RestoreStep;
import kvstore.etcd.testing.LocalReplica;
import kvstore.etcd.testing.Requests;
import kvstore.etcd.v1.Command;
import kvstore.etcd.v1.CommandResult;
import kvstore.etcd.v1.LeaseRecord;
import kvstore.etcd.v1.Prefixes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Leases on the clock of the Raft log. */
class LeaseTest {
    @AutoClose
    private final LocalReplica replica = new LocalReplica();

    @Test
    void keysExpireTogetherAfterTheTtlAndNotBefore() throws Exception {
        replica.apply(grant(1, 10), put("a", "1").setLease(1), put("b", "1").setLease(1));

        replica.tick(10_000);
        assertThat(replica.revision()).isEqualTo(3);
        replica.tick(1);

        assertThat(describe(replica.events(4))).containsExactly("4: a deleted (was 1)", "4: b deleted (was 1)");
    }

    @Test
    void everyKeyOfALeaseMustHaveAPermittedPrefix() throws Exception {
        replica.apply(grant(1, 10), grant(2, 10), put("z", "").setLease(2));
        for (String key : List.of("a1", "a2", "b", "c1")) {
            replica.apply(put(key, "").setLease(1));
        }

        assertThat(hasOnlyKeysUnder("c", "a1", "a", "b")).isTrue();
        assertThat(hasOnlyKeysUnder("")).isTrue();
        assertThat(hasOnlyKeysUnder("a", "c")).isFalse();
        assertThat(hasOnlyKeysUnder("a", "b")).isFalse();
    }

    private boolean hasOnlyKeysUnder(String... prefixes) throws Exception {
        List<ByteString> permitted =
                Stream.of(prefixes).map(ByteString::copyFromUtf8).toList();
        return replica.read(Budget.UNLIMITED, keys -> new Leases(keys).haveOnlyKeysUnder(Set.of(1L), permitted));
    }

    @Test
    void renewalRestartsTheTtlAndSurvivesARestart() throws Exception {
        replica.apply(grant(1, 10), put("a", "1").setLease(1));
        replica.tick(9_000);
        replica.apply(keepAlive(1));
        replica.restart();

        replica.tick(10_000);
        assertThat(describe(replica.range(all()))).containsExactly("a=1");
        replica.tick(1);

        assertThat(describe(replica.range(all()))).isEmpty();
    }

    @Test
    void putMovesAKeyToAnotherLeaseOrOffItsLease() throws Exception {
        replica.apply(
                grant(1, 10),
                grant(2, 60),
                txn(put("a", "1").setLease(1), put("b", "1").setLease(1)));
        replica.apply(put("a", "2").setLease(2), put("b", "2"));

        replica.apply(revoke(1));

        assertThat(describe(replica.range(all()))).containsExactly("a=2", "b=2");
    }

    @Test
    void idleGroupAsksForALogEntryWhenALeaseIsDue() throws Exception {
        replica.apply(grant(1, 2));
        replica.tick(1_900);

        assertThat(replica.store().needsTime(2_000)).isFalse();
        assertThat(replica.store().needsTime(2_001)).isTrue();
    }

    @Test
    void manyLeasesWithOneDeadlineExpireInBoundedSteps() throws Exception {
        replica.entry(LongStream.rangeClosed(1, 700)
                .mapToObj(id -> LocalReplica.command(grant(id, 2)))
                .toList());

        replica.tick(2_001);
        assertThat(leaseCount()).isEqualTo(200);
        replica.tick(0);

        assertThat(replica.records()).isEmpty();
    }

    @Test
    void userCannotRevokeALeaseWithKeysOfAnotherUser() throws Exception {
        replica.apply(grant(1, 10), put("other/a", "1").setLease(1));
        Command revoke = Command.newBuilder()
                .setRevoke(revoke(1))
                .setAllowed(Prefixes.newBuilder().addPrefixes(bytes("own/")))
                .build();

        CommandResult result = replica.entry(List.of(revoke.toByteString())).get(0);

        assertThat(result.getErrorText()).isEqualTo(EtcdError.PERMISSION_DENIED.text());
        assertThat(leaseCount()).isOne();
    }

    @Test
    void onlyTheFirstOfTwoUsersWhoRaceForALeaseCanUseIt() throws Exception {
        replica.apply(grant(1, 10));

        List<CommandResult> results = replica.entry(List.of(
                byWriterOf("ann/", put("ann/1", "x").setLease(1)),
                byWriterOf("bob/", put("bob/1", "x").setLease(1)),
                byWriterOf("bob/", txn(txn(put("bob/1", "x").setLease(1)))),
                byWriterOf("bob/", keepAlive(1)),
                byWriterOf("ann/", revoke(1))));

        String denied = EtcdError.PERMISSION_DENIED.text();
        assertThat(results).extracting(CommandResult::getErrorText).containsExactly("", denied, denied, denied, "");
    }

    private static ByteString byWriterOf(String prefix, Message.Builder request) {
        return Requests.wrap(Command.newBuilder(), request.build())
                .setAllowed(Prefixes.newBuilder().addPrefixes(bytes(prefix)))
                .build()
                .toByteString();
    }

    private int leaseCount() throws IOException {
        return replica.read(Budget.UNLIMITED, keys -> new Leases(keys).list()).getLeasesCount();
    }

    @Test
    void leaseWithoutKeysKeepsARestoreFromBeginning() throws Exception {
        replica.apply(grant(1, 10));

        restore(RestoreStep.newBuilder().setBegin(RestorePlan.newBuilder().setAttempt(1)));

        assertThat(replica.store().restore().hasPlan()).isFalse();
    }

    /** 0.7.0 began such a restore, and left the deadline of the earlier grant in the expiry index. */
    @Test
    void deadlineOfALeaseThatARestoreHasOverwrittenRevokesNothing() throws Exception {
        replica.apply(grant(1, 10));
        LeaseRecord restored = LeaseRecord.newBuilder()
                .setTtlSeconds(60)
                .setDeadlineMillis(60_000)
                .build();
        RestoreBatch.Builder batch = RestoreBatch.newBuilder().setSource(RestoreApplier.EXTENSION_SOURCE);
        batch.addEntriesBuilder().setKey(ByteString.copyFrom(StoredKeys.deadline(60_000, 1)));
        batch.addEntriesBuilder()
                .setKey(ByteString.copyFrom(StoredKeys.lease(1)))
                .setValue(restored.toByteString());
        restore(RestoreStep.newBuilder().setBegin(RestorePlan.newBuilder().setRevision(1)));
        restore(RestoreStep.newBuilder().setLoad(batch));
        restore(RestoreStep.newBuilder().setFinish(true));
        replica.apply(put("a", "1").setLease(1));

        replica.tick(60_000);
        assertThat(describe(replica.range(all()))).containsExactly("a=1");
        replica.tick(1);
        replica.restart();
        replica.tick(1);

        assertThat(describe(replica.range(all()))).isEmpty();
    }

    private void restore(RestoreStep.Builder step) throws Exception {
        long next = replica.store().progress().getIndex() + 1;
        var _ = replica.store()
                .apply(1, next, LogEntry.newBuilder().setRestore(step).build());
    }
}
