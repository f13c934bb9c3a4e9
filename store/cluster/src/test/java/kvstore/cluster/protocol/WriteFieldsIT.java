package kvstore.cluster.protocol;

import static java.util.stream.Collectors.joining;
import static kvstore.net.v1.Failure.Reason.FAILED;
import static kvstore.net.v1.Failure.Reason.INVALID;
import static kvstore.net.v1.Failure.Reason.UNSUPPORTED;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import kvstore.net.link.TtlChecksum;
import kvstore.net.v1.Found;
import kvstore.net.v1.ReadPoint;
import kvstore.net.v1.Reply;
import kvstore.net.v1.SnapshotLease;
import kvstore.net.v1.WatchReply;
import kvstore.repeat.GateTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The fields of writes, on each kind of server. */
@GateTest
@Timeout(120)
@SuppressWarnings("NullAway.Init")
class WriteFieldsIT {
    private static final String PUT = " changes {key: '$a' value: 'new'}";
    private static final String ALL_KEYS = "range {from: '$' to: '$~'} ";
    private static final long HOUR = 3_600_000;

    /** Enough keys to span shards. */
    private static final String MANY_PUTS = IntStream.range(0, 40)
            .mapToObj(i -> " changes {key: '$" + i + "' value: 'new'}")
            .collect(joining());

    private static Servers servers;

    @BeforeAll
    @Timeout(600)
    static void start(@TempDir Path directory) throws Exception {
        servers = new Servers(directory);
        servers.start();
    }

    @AfterAll
    static void stop() throws Exception {
        servers.stop();
    }

    @OnAllServers("Request.write")
    void onlyTheStandbyRejectsAllWritesAndWatches(ServerKind kind) throws Exception {
        TextClient client = servers.client(kind);
        boolean isStandby = kind == ServerKind.STANDBY;

        assertThat(client.ask("write {" + PUT + "}").hasFailure()).isEqualTo(isStandby);
        assertThat(client.get("$a").hasValue()).isEqualTo(!isStandby);
        assertThat(client.watch("key: '$a'", WatchReply::getReady).get(0).hasFailure())
                .isEqualTo(isStandby);
    }

    @OnWritableServers({
        "Write.changes",
        "Change.kind",
        "Change.key",
        "Change.value",
        "Change.PUT",
        "Change.DELETE",
        "Write.caller",
        "Write.user"
    })
    void changesAreAppliedWhateverIdentityTheWriteClaims(ServerKind kind) {
        TextClient client = servers.client(kind);
        client.put("$b", "old");

        client.write("caller: 'other' user: 'other'" + PUT + " changes {kind: DELETE key: '$b'}");

        assertThat(client.value("$a")).isEqualTo("new");
        assertThat(client.get("$b").hasValue()).isFalse();
    }

    @OnWritableServers({"Change.ttl_millis", "Change.keep_ttl", "Change.TOUCH"})
    void ttlIsSetKeptAndChanged(ServerKind kind) {
        TextClient client = servers.client(kind);

        client.write("changes {key: '$a' value: '1' ttl_millis: " + HOUR + "}");
        client.write("changes {key: '$a' value: '2' keep_ttl: true}");
        assertThat(client.get("$a").getTtlMillis()).isBetween(HOUR / 2, HOUR);

        client.write("changes {kind: TOUCH key: '$a' ttl_millis: " + 3 * HOUR + "}");
        assertThat(client.get("$a").getTtlMillis()).isBetween(2 * HOUR, 3 * HOUR);
        assertThat(client.value("$a")).isEqualTo("2");
    }

    @OnWritableServers("Change.deadline_millis")
    void deadlineIsKeptOrRejected(ServerKind kind) {
        TextClient client = servers.client(kind);
        long deadline = System.currentTimeMillis() + HOUR;
        String put = "changes {key: '$a' value: '1' deadline_millis: " + deadline + "}";

        assertThat(client.hello("").getFeaturesList().contains("deadline")).isEqualTo(!kind.isCluster());
        if (kind.isCluster()) {
            assertThat(client.rejection("write {" + put + "}")).isEqualTo(UNSUPPORTED);
            assertThat(client.get("$a").hasValue()).isFalse();
        } else {
            client.write(put);
            assertThat(client.get("$a").getDeadlineMillis()).isEqualTo(deadline);
        }
    }

    @OnWritableServers({"Change.adds_data", "Change.SETTING", "Change.EXTENSION", "Change.STEP", "Change.CLEAR"})
    void changeWithAMeaninglessFieldRejectsTheWholeWrite(ServerKind kind) {
        TextClient client = servers.client(kind);
        client.put("$b", "old");

        for (String fields : List.of(
                "kind: DELETE value: '1'",
                "kind: DELETE ttl_millis: 1",
                "kind: DELETE keep_ttl: true",
                "kind: DELETE deadline_millis: 1",
                "kind: TOUCH value: '1'",
                "keep_ttl: true ttl_millis: 1",
                "keep_ttl: true deadline_millis: 1",
                "ttl_millis: 18446744073709551615",
                "adds_data: true",
                "kind: SETTING",
                "kind: EXTENSION",
                "kind: STEP",
                "kind: CLEAR",
                "kind: 99")) {
            String change = "changes {key: '$b' " + fields + "}";
            assertThat(client.rejection("write {" + change + "}")).isIn(INVALID, UNSUPPORTED);
            assertThat(client.rejection("write {" + MANY_PUTS + change + "}")).isIn(INVALID, UNSUPPORTED);
        }
        assertThat(client.keys(client.scan(ALL_KEYS))).containsExactly("$b");
        assertThat(client.value("$b")).isEqualTo("old");
    }

    @OnWritableServers({"Write.client", "Write.number"})
    void retryIsDeduplicatedOrRejected(ServerKind kind) {
        TextClient client = servers.client(kind);
        String write = "client: " + client.hello("").getClient() + " number: 1" + PUT;

        long version = client.write(write).getVersion();

        assertThat(client.value("$a")).isEqualTo("new");
        if (kind.isCluster()) {
            assertThat(client.write(write).getVersion()).isEqualTo(version);
        } else {
            assertThat(client.rejection("write {client: 7 number: 1" + PUT + "}"))
                    .isEqualTo(UNSUPPORTED);
        }
    }

    @OnWritableServers({"Write.client", "Write.number", "Write.waiting_from"})
    void writeThatWouldBeDroppedAsADuplicateIsRejected(ServerKind kind) {
        TextClient client = servers.client(kind);
        String write = "write {client: " + Math.max(1, client.hello("").getClient());

        for (String numbers : List.of("", " number: 18446744073709551615", " number: 1 waiting_from: 2")) {
            assertThat(client.rejection(write + numbers + PUT + "}")).isIn(INVALID, UNSUPPORTED);
            assertThat(client.rejection(write + numbers + MANY_PUTS + "}")).isIn(INVALID, UNSUPPORTED);
        }
        if (kind.isCluster()) {
            assertThat(client.rejection("write {number: 1" + PUT + "}")).isEqualTo(INVALID);
            client.accepted(write + " number: 5 waiting_from: 5 changes {kind: DELETE key: '$a'}}");
            assertThat(client.rejection(write + " number: 4" + PUT + "}")).isEqualTo(FAILED);
        }
        assertThat(client.keys(client.scan(ALL_KEYS))).isEmpty();
    }

    @OnAllServers({"Request.successors", "Successor.number", "Successor.change"})
    void replyListsExactlyTheSuccessorsThatWereApplied(ServerKind kind) {
        for (String second : List.of(
                "number: 2 change {key: '$a' value: '2'}",
                "number: 3 change {key: '$a' value: '2' deadline_millis: 1}",
                "number: 3 change {key: '$b' value: '2'}")) {
            TextClient client = servers.client(kind);

            Reply reply = client.ask("write {client: " + client.hello("").getClient() + " number: 1" + PUT + "}"
                    + " successors {number: 2 change {key: '$a' value: '1'}} successors {" + second + "}");

            assertThat(reply.getSuccessorVersionsCount()).as(second).isEqualTo(kind.isCluster() ? 1 : 0);
            assertThat(client.value("$a")).isEqualTo(kind.isCluster() ? "1" : kind == ServerKind.STANDBY ? "" : "new");
        }
    }

    @OnWritableServers({"Write.apart", "Write.one_shard"})
    void writeAcrossShardsIsRejectedOnlyOnRequest(ServerKind kind) {
        TextClient client = servers.client(kind);
        boolean spansShards = kind == ServerKind.SHARDED_CLUSTER;

        assertThat(client.ask("write {one_shard: true" + MANY_PUTS + "}")
                        .getFailure()
                        .getCrossSlot())
                .isEqualTo(spansShards);
        assertThat(client.keys(client.scan(ALL_KEYS))).hasSize(spansShards ? 0 : 40);
        client.write("apart: true" + MANY_PUTS.replace("new", "apart"));
        assertThat(IntStream.range(0, 40)).allMatch(i -> client.value("$" + i).equals("apart"));
    }

    @OnWritableServers({
        "Write.conditions",
        "Condition.key",
        "Condition.absent",
        "Condition.version",
        "Condition.value",
        "Condition.deadline_millis"
    })
    void writeIsAppliedOnlyIfItsConditionHolds(ServerKind kind) {
        TextClient client = servers.client(kind);
        client.write("changes {key: '$b' value: '1' ttl_millis: " + HOUR + "}");
        Found b = client.get("$b");
        long deadline = kind.isCluster() ? b.getLogicalDeadlineMillis() : b.getDeadlineMillis();

        for (String fails :
                List.of("absent: true", "version: " + (b.getVersion() + 1), "value: '2'", "deadline_millis: 0")) {
            String write = "apart: true conditions {key: '$b' " + fails + "}" + MANY_PUTS;
            assertThat(client.write(write).getRefusedCondition()).as(fails).isOne();
        }
        assertThat(client.rejection("write {conditions {key: '$b'}" + PUT + "}"))
                .isEqualTo(UNSUPPORTED);
        assertThat(client.keys(client.scan(ALL_KEYS))).containsExactly("$b");
        for (String holds :
                List.of("absent: false", "version: " + b.getVersion(), "value: '1'", "deadline_millis: " + deadline)) {
            assertThat(client.write("conditions {key: '$b' " + holds + "}" + PUT)
                            .getRefusedCondition())
                    .as(holds)
                    .isZero();
        }
    }

    @OnWritableServers("Condition.stamp")
    void outdatedStampRefusesTheWrite(ServerKind kind) {
        TextClient client = servers.client(kind);
        long stamp =
                client.accepted("get {key: '$b' with_stamp: true}").getFound().getStamp();
        String write = "conditions {key: '$b' absent: true stamp: " + stamp + "}" + PUT;
        assertThat(client.write(write).getRefusedCondition()).isZero();

        client.put("$b", "1");
        client.write("changes {kind: DELETE key: '$b'}");

        assertThat(client.write(write).getRefusedCondition()).isEqualTo(1);
    }

    /** In a sharded cluster, some of these keys belong to a participant of the two-phase commit. */
    @OnWritableServers("Condition.stamp")
    void stampIsCheckedInEveryShardOfAWrite(ServerKind kind) {
        TextClient client = servers.client(kind);
        for (String key : List.of("'$b'", "'$c'", "'$d'", "'$e'")) {
            long stamp = client.accepted("get {key: " + key + " with_stamp: true}")
                    .getFound()
                    .getStamp();
            String write = "conditions {key: '$none' absent: true} conditions {key: " + key + " absent: true stamp: "
                    + stamp + "}" + PUT;
            assertThat(client.write(write).getRefusedCondition()).isZero();

            client.write("changes {kind: DELETE key: " + key + "}");

            assertThat(client.write(write).getRefusedCondition()).isEqualTo(2);
        }
    }

    @OnWritableServers({
        "Condition.unchanged",
        "Unchanged.to",
        "Unchanged.entries",
        "Write.read_point",
        "Write.read_points",
        "ReadPoint.revision",
        "ReadPoint.log_index",
        "ReadPoint.prepared",
        "ReadPoint.validated"
    })
    void commitFailsOnceItsRangeHasChanged(ServerKind kind) {
        TextClient client = servers.client(kind);
        client.put("$b", "1");
        String commit = readPoints(client.snapshot().getReadPointsList())
                + " conditions {key: '$b' unchanged {to: '$d' entries: 1}}" + PUT;

        assertNotWritten(client.ask("write {" + commit.replace("entries: 1", "entries: 0") + "}"));
        assertThat(client.write(commit).getRefusedCondition()).isZero();
        client.put("$b", "2");
        assertThat(client.write(commit).getRefusedCondition()).isOne();
    }

    @OnWritableServers({"Unchanged.ttl_checksum", "ReadPoint.clock_millis"})
    void commitWithAChecksumFailsOnceATtlHasChanged(ServerKind kind) {
        TextClient client = servers.client(kind);
        client.write("changes {key: '$b' value: '1' ttl_millis: " + HOUR + "}");
        SnapshotLease lease = client.snapshot();
        var read = client.scan(ALL_KEYS + "snapshot: " + lease.getSnapshot())
                .get(0)
                .getEntries(0);
        String checksum = Long.toUnsignedString(TtlChecksum.of(read.getKey().toByteArray(), read.getTtlMillis()));
        String commit = readPoints(lease.getReadPointsList())
                + " conditions {key: '$b' unchanged {entries: 1 ttl_checksum: " + checksum + "}}" + PUT;

        assertThat(client.write(commit).getRefusedCondition()).isZero();
        client.write("changes {kind: TOUCH key: '$b' ttl_millis: " + 2 * HOUR + "}");
        assertThat(client.write(commit).getRefusedCondition()).isOne();
    }

    @OnWritableServers({
        "ReadPoint.first_slot",
        "ReadPoint.slots",
        "ReadPoint.token",
        "Write.read_point",
        "Write.read_points"
    })
    void commitWithTheReadPointOfAnotherServerIsNotApplied(ServerKind kind) {
        TextClient client = servers.client(kind);
        String other = " {first_slot: 1 slots: 1 token: 1 validated: true}";

        for (String readPoint : List.of("", "read_point" + other, "read_points" + other)) {
            assertNotWritten(client.ask("write {" + readPoint + " conditions {key: '$a' unchanged {}}" + PUT + "}"));
        }
        assertThat(client.get("$a").hasValue()).isFalse();
    }

    private static String readPoints(List<ReadPoint> points) {
        String field = points.size() == 1 ? " read_point {" : " read_points {";
        return points.stream().map(point -> field + point + "}").collect(joining());
    }

    private static void assertNotWritten(Reply reply) {
        assertThat(reply.hasFailure() || reply.getWritten().getRefusedCondition() > 0)
                .as(reply.toString())
                .isTrue();
    }
}
