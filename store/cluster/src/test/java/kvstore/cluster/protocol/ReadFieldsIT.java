package kvstore.cluster.protocol;

import static kvstore.net.v1.Failure.Reason.DENIED;
import static kvstore.net.v1.Failure.Reason.INVALID;
import static kvstore.net.v1.Failure.Reason.SNAPSHOT_GONE;
import static kvstore.net.v1.Failure.Reason.UNAVAILABLE;
import static kvstore.net.v1.Failure.Reason.UNSUPPORTED;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import kvstore.net.v1.Found;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.Reply;
import kvstore.net.v1.ScanPage;
import kvstore.net.v1.WatchCursor;
import kvstore.net.v1.WatchReply;
import kvstore.repeat.GateTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The fields of reads, watches and all other requests but writes, on each kind of server. */
@GateTest
@Timeout(120)
@SuppressWarnings("NullAway.Init")
class ReadFieldsIT {
    private static final String ALL_KEYS = "range {from: '$' to: '$~'} ";
    private static final long HOUR = 3_600_000;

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

    @OnAllServers({
        "HelloRequest.client",
        "HelloRequest.cluster",
        "HelloRequest.forwarded",
        "HelloRequest.client_software"
    })
    void helloKeepsOnlyAClientIdOfTheSameCluster(ServerKind kind) {
        TextClient client = servers.client(kind);
        HelloReply first = client.hello("client_software: 'test' forwarded: true");
        String again = "client: " + first.getClient();

        assertThat(first.hasFailure()).isFalse();
        assertThat(client.hello(again + " cluster: '" + first.getCluster() + "'")
                        .getClient())
                .isEqualTo(first.getClient());
        if (kind.isCluster()) {
            assertThat(client.hello(again + " cluster: 'other'").getClient()).isGreaterThan(first.getClient());
        } else {
            assertThat(client.hello("client: 7").getClient()).isZero();
        }
    }

    @OnAllServers({"Requests.requests", "Request.id"})
    void eachRequestGetsOneReplyWithItsId(ServerKind kind) {
        List<Reply> replies = servers.client(kind).exchange("requests {id: 7 get {key: '$a'}} requests {id: 9}");

        assertThat(replies).extracting(Reply::getId).containsExactlyInAnyOrder(7L, 9L);
        assertThat(replies).allMatch(reply -> reply.hasFailure() == (reply.getId() == 9));
    }

    @OnAllServers({"Request.forwarded", "Request.group", "Request.sync", "Sync.follower", "Sync.term"})
    void routingFieldsOfNodesDoNotChangeAClientsResult(ServerKind kind) {
        TextClient client = servers.client(kind);
        client.put("$a", "1");

        assertThat(client.accepted("forwarded: true group: 'other' get {key: '$a'}")
                        .getFound()
                        .hasValue())
                .isTrue();
        assertThat(client.ask("sync {follower: 'n2' term: 99}").hasFailure()).isFalse();
    }

    @OnAllServers({"Request.shard_call", "OpenSnapshot.group"})
    void requestsOfNodesAreRejected(ServerKind kind) {
        TextClient client = servers.client(kind);

        assertThat(client.rejection("shard_call: ''")).isIn(UNSUPPORTED, DENIED);
        assertThat(client.rejection("open_snapshot {group: 'other'}")).isIn(UNSUPPORTED, INVALID);
    }

    @OnAllServers({"Request.flush", "Request.compact", "Compact.range", "Request.stats"})
    void maintenanceIsPerformed(ServerKind kind) {
        TextClient client = servers.client(kind);
        IntStream.range(0, 40).forEach(i -> client.put("$" + i, "1")); // some are in each shard
        client.accepted("flush {}");
        client.accepted("compact {" + ALL_KEYS + "}");

        assertThat(client.rejection("compact {range {from: 'b' to: 'a'}}")).isEqualTo(INVALID);
        assertThat(client.accepted("stats {}").getFigures().getFiguresList())
                .anyMatch(figure -> figure.getName().equals("flushed_size") && figure.getValue() > 0);
    }

    @OnAllServers({"Request.get", "Get.key", "Get.snapshot", "Request.open_snapshot", "OpenSnapshot.for_transaction"})
    void getReadsTheCurrentStateOrASnapshot(ServerKind kind) {
        TextClient client = servers.client(kind);
        client.put("$a", "old");
        long snapshot = client.accepted("open_snapshot {for_transaction: true}")
                .getSnapshot()
                .getSnapshot();
        client.put("$a", "new");

        Found old =
                client.accepted("get {key: '$a' snapshot: " + snapshot + "}").getFound();

        assertThat(old.getValue().toStringUtf8()).isEqualTo("old");
        assertThat(client.value("$a")).isEqualTo("new");
    }

    @OnAllServers("Get.without_value")
    void valueIsOmittedOnRequest(ServerKind kind) {
        TextClient client = servers.client(kind);
        client.put("$a", "1");

        for (long snapshot : List.of(0L, client.snapshot().getSnapshot())) {
            Found found = client.accepted("get {key: '$a' without_value: true snapshot: " + snapshot + "}")
                    .getFound();

            assertThat(found.hasValue()).isTrue();
            assertThat(found.getValue().size()).isZero();
        }
    }

    @OnAllServers("Get.with_stamp")
    void stampOfAnAbsentKeyChangesOnlyWithItsOwnWrites(ServerKind kind) {
        TextClient client = servers.client(kind);
        LongSupplier stamp = () ->
                client.accepted("get {key: '$a' with_stamp: true}").getFound().getStamp();
        long first = stamp.getAsLong();
        if (kind == ServerKind.STANDBY) {
            assertThat(first).isZero();
            return;
        }

        client.put("$b", "1");
        assertThat(stamp.getAsLong()).isPositive().isEqualTo(first);
        client.put("$a", "1");
        client.write("changes {kind: DELETE key: '$a'}");
        assertThat(stamp.getAsLong()).isNotEqualTo(first);
    }

    @OnAllServers("Get.max_staleness_millis")
    void readIsNeverStalerThanItsBound(ServerKind kind) {
        TextClient client = servers.client(kind);
        String get = "get {key: '$a' max_staleness_millis: ";

        assertThat(client.accepted(get + HOUR + "}").getFound().getStalenessMillis())
                .isLessThanOrEqualTo(HOUR);
        assertThat(client.rejection(get + "1 snapshot: " + client.snapshot().getSnapshot() + "}"))
                .isEqualTo(INVALID);
        if (kind == ServerKind.STANDBY) {
            assertThat(client.rejection(get + "1}")).isEqualTo(UNAVAILABLE);
            assertThat(client.get("$a").getStalenessMillis()).isGreaterThanOrEqualTo(Servers.STANDBY_LAG.toMillis());
        } else {
            assertThat(client.accepted(get + "1}").getFound().getStalenessMillis())
                    .isLessThanOrEqualTo(1);
        }
    }

    @OnAllServers({
        "Request.renew_snapshot",
        "RenewSnapshot.snapshot",
        "Request.close_snapshot",
        "CloseSnapshot.snapshot"
    })
    void snapshotCanBeRenewedUntilItIsClosed(ServerKind kind) {
        TextClient client = servers.client(kind);
        String snapshot = " {snapshot: " + client.snapshot().getSnapshot() + "}";

        assertThat(client.accepted("renew_snapshot" + snapshot).getSnapshot().getLeaseMillis())
                .isPositive();
        client.accepted("close_snapshot" + snapshot);
        assertThat(client.rejection("renew_snapshot" + snapshot)).isEqualTo(SNAPSHOT_GONE);
    }

    @OnAllServers({"ScanRequest.range", "Range.from", "Range.to", "ScanRequest.descending", "ScanRequest.snapshot"})
    void scanReturnsItsRangeInOrder(ServerKind kind) {
        TextClient client = servers.client(kind);
        List.of("$a", "$b", "$c", "$d").forEach(key -> client.put(key, "1"));
        long snapshot = client.snapshot().getSnapshot();
        client.put("$bb", "1");
        String range = "range {from: '$b' to: '$d'}";

        assertThat(client.keys(client.scan(range))).containsExactly("$b", "$bb", "$c");
        assertThat(client.keys(client.scan(range + " descending: true snapshot: " + snapshot)))
                .containsExactly("$c", "$b");
    }

    @OnAllServers("ScanRequest.page_bytes")
    void pageHasAtLeastOneEntryWhateverItsSize(ServerKind kind) {
        TextClient client = servers.client(kind);
        List.of("$a", "$b", "$c").forEach(key -> client.put(key, "1"));

        assertThat(client.scan(ALL_KEYS + "page_bytes: 1", "page_bytes: 4294967295"))
                .extracting(ScanPage::getEntriesCount)
                .containsExactly(1, 2);
    }

    @OnAllServers("ScanRequest.only_count")
    void countingScanReturnsNumbersInsteadOfEntries(ServerKind kind) {
        TextClient client = servers.client(kind);
        List.of("$a", "$b", "$c").forEach(key -> client.put(key, "1"));

        List<ScanPage> pages = client.scan(ALL_KEYS + "only_count: true page_bytes: 1", "");

        assertThat(pages).extracting(ScanPage::getCount).containsExactly(1L, 2L);
        assertThat(client.keys(pages)).isEmpty();
    }

    @OnAllServers({"ScanRequest.range", "ScanRequest.descending", "ScanRequest.snapshot"})
    void laterMessageOfAScanMayRepeatButNotChangeTheFirst(ServerKind kind) {
        TextClient client = servers.client(kind);
        List.of("$a", "$b", "$c").forEach(key -> client.put(key, "1"));
        String first = ALL_KEYS + "page_bytes: 1";

        assertThat(client.keys(client.scan(first, first))).containsExactly("$a", "$b");
        for (String change : List.of("range {from: '$c'}", "descending: true", "snapshot: 1")) {
            assertThat(client.scan(first, change).get(1).getFailure().getReason())
                    .as(change)
                    .isEqualTo(INVALID);
        }
    }

    @OnWritableServers({"WatchRequest.key", "WatchRequest.prefix"})
    void watchStartsWithTheCurrentEntriesOfItsKeys(ServerKind kind) throws Exception {
        TextClient client = servers.client(kind);
        List.of("$a", "$ab", "$b").forEach(key -> client.put(key, "1"));
        Eventually.isTrue(() -> client.watched(client.watch("prefix: '$'", WatchReply::getReady))
                        .size()
                == 3);

        assertThat(client.watched(client.watch("key: '$a'", WatchReply::getReady)))
                .containsExactly("$a");
        assertThat(client.watched(client.watch("prefix: '$a'", WatchReply::getReady)))
                .containsExactlyInAnyOrder("$a", "$ab");
    }

    @OnWritableServers({
        "WatchRequest.only_new",
        "WatchRequest.after",
        "WatchCursor.revisions",
        "GroupRevision.group",
        "GroupRevision.revision"
    })
    void watchResumesAfterItsCursor(ServerKind kind) throws Exception {
        TextClient client = servers.client(kind);
        client.put("$a", "1");
        client.watch("prefix: '$'", reply -> reply.getEventsCount() > 0); // a follower may lag

        List<WatchReply> start = client.watch("prefix: '$' only_new: true", WatchReply::hasCursor);
        WatchCursor cursor = start.getLast().getCursor();
        client.put("$b", "1");
        List<WatchReply> resumed =
                client.watch("prefix: '$' after {" + cursor + "}", reply -> reply.getEventsCount() > 0);

        assertThat(client.watched(start)).isEmpty();
        assertThat(client.watched(resumed)).containsExactly("$b");
    }

    @OnWritableServers({"WatchRequest.group", "WatchRequest.key"})
    void watchOfAGroupOrOfNoKeyIsRejected(ServerKind kind) throws Exception {
        for (String request : List.of("prefix: '$' group: 'other'", "key: ''", "")) {
            WatchReply first =
                    servers.client(kind).watch(request, reply -> true).get(0);

            assertThat(first.getFailure().getReason()).as(request).isIn(INVALID, UNSUPPORTED);
        }
    }
}
