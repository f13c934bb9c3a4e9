package kvstore.etcd.mvcc;

import static kvstore.etcd.testing.Requests.all;
import static kvstore.etcd.testing.Requests.compact;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.grant;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.puts;
import static kvstore.etcd.testing.Requests.txn;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import kvstore.cluster.state.Settings;
import kvstore.etcd.testing.LocalReplica;
import kvstore.etcd.testing.RandomRequests;
import kvstore.etcd.v1.CommandResult;
import kvstore.etcd.v3.LeaseLeasesRequest;
import kvstore.etcd.v3.RangeRequest;
import kvstore.repeat.GateTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Cluster format 4 stays as it was released, and the upgrade to format 5 changes no response. */
class FormatUpgradeTest {
    /** What {@link #replay} returns at commit ffe21a13. A different value means that a mixed cluster would diverge. */
    private static final long RELEASED_CHECKSUM = 2373535883L;

    /** With keys this long, the migration of a few takes several steps. */
    private static final String PREFIX = "a/" + "k".repeat(16_000);

    @AutoClose
    private final LocalReplica replica = new LocalReplica(Settings.EXTENSION);

    @AutoClose
    private final LocalReplica other = new LocalReplica(Settings.EXTENSION);

    @Test
    @GateTest
    void oldLogGivesTheResultsAndRecordsOfTheReleasedVersion() throws Exception {
        assertThat(replay(replica)).isEqualTo(RELEASED_CHECKSUM);
    }

    /** Applies a fixed log, and returns a checksum of all results and records. */
    private static long replay(LocalReplica replica) throws IOException {
        Random random = new Random(1);
        CRC32C checksum = new CRC32C();
        for (int round = 0; round < 12; round++) {
            List<ByteString> entry = new ArrayList<>();
            // The last entry exhausts its budget, so a different count of reads would defer different commands.
            for (int i = 0; i < (round < 11 ? 200 : 6_000); i++) {
                String key = "p/" + random.nextInt(60);
                long past = replica.revision() - random.nextInt(30);
                Message.Builder request = switch (random.nextInt(10)) {
                    case 0 -> delete(random.nextInt(20) == 0 ? "p/" : key);
                    case 1 -> txn(delete(key), get("p/").setRevision(past).setCountOnly(true));
                    case 2 -> txn(put(key, "x"), get("p/").setLimit(2), get("absent"));
                    case 3 -> random.nextBoolean() ? grant(1, 2) : compact(past - 30);
                    default -> put(key, "v" + i).setLease(random.nextInt(2));
                };
                entry.add(LocalReplica.command(request));
            }
            List<CommandResult> results = replica.entry(entry);
            assertThat(results.getLast().getDeferred()).isEqualTo(round == 11);
            results.forEach(result -> checksum.update(result.toByteArray()));
            replica.tick(700);
            checksum.update(replica.records().toString().getBytes(StandardCharsets.UTF_8));
        }
        return checksum.getValue();
    }

    private void deleteKeysOnBoth() throws IOException {
        for (LocalReplica each : List.of(replica, other)) {
            each.apply(puts(PREFIX, 0, 70), puts(PREFIX, 70, 70), delete("a/"));
        }
    }

    private static void upgrade(LocalReplica replica) throws IOException {
        replica.write(Settings.raiseFormat(Settings.UPGRADED_EXTENSION));
    }

    @Test
    @GateTest
    void migrationThatCrashesAfterEveryStepEndsWithTheSameRecords() throws Exception {
        deleteKeysOnBoth();
        upgrade(other);
        other.settle();
        upgrade(replica);

        int steps = 0;
        for (; replica.store().needsTime(0); steps++) {
            replica.store().flush();
            replica.tick(0);
            replica.crash();
            assertThat(replica.range(all().setRevision(3)).getCount()).isEqualTo(140);
            replica.tick(0);
        }

        assertThat(steps).isGreaterThan(2);
        assertThat(replica.records()).isEqualTo(other.records());
        assertThat(replica.readsOf(all())).isZero();
    }

    @Test
    @GateTest
    void requestsDuringAndAfterTheMigrationGetTheSameResponses() throws Exception {
        for (LocalReplica each : List.of(replica, other)) {
            each.putKeys("b/x", Heads.MAX_STEP_KEYS); // the first step ends among the keys of the requests
            each.apply(delete("b/"));
        }
        RandomRequests requests = new RandomRequests(Setting.seed());
        requests.observe(replica.revision());
        for (int round = 0; round < Sample.of(8, 100); round++) {
            if (round == 3) {
                upgrade(replica);
            }
            List<ByteString> entry = new ArrayList<>();
            for (Message request : Stream.generate(requests::next).limit(20).toList()) {
                if (!(request instanceof LeaseLeasesRequest)) {
                    Message.Builder builder = request.toBuilder();
                    entry.add(LocalReplica.command(request instanceof RangeRequest ? txn(builder) : builder));
                }
            }

            List<CommandResult> results = replica.entry(entry);
            for (int i = 0; i < entry.size() && !results.get(i).getDeferred(); i++) {
                assertThat(other.entry(List.of(entry.get(i)))).containsExactly(results.get(i));
            }
            requests.observe(replica.revision());
        }
        assertThat(replica.events(2)).isEqualTo(other.events(2));
    }

    @Test
    @GateTest
    void countsOmitDeletedKeysBeforeDuringAndAfterTheMigration() throws Exception {
        deleteKeysOnBoth();
        replica.apply(put("b", "x"));
        assertCounts();

        upgrade(replica);

        while (replica.store().needsTime(0)) {
            assertCounts();
            replica.tick(0);
        }
        assertCounts();
    }

    private void assertCounts() throws IOException {
        assertThat(replica.range(all().setCountOnly(true)).getCount()).isEqualTo(1);
        assertThat(replica.range(all().setCountOnly(true).setRevision(3)).getCount())
                .isEqualTo(140);
    }

    @Test
    @GateTest
    void compactionDuringTheMigrationLeavesNoTombstone() throws Exception {
        deleteKeysOnBoth();
        replica.apply(put("b", "x"), compact(5));
        upgrade(replica);
        replica.tick(0);

        replica.collectGarbage();

        assertThat(replica.records())
                .as("the state, and the head and change of b")
                .hasSize(3);
    }
}
