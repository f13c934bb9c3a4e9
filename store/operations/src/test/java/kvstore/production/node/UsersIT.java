package kvstore.production.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.state.Settings;
import kvstore.net.Audit;
import kvstore.net.KvClient;
import kvstore.net.Login;
import kvstore.net.RefusedException;
import kvstore.net.StoreConnection;
import kvstore.net.Watch;
import kvstore.net.WatchQuery;
import kvstore.net.v1.Change;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Get;
import kvstore.net.v1.OpenSnapshot;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import kvstore.production.certs.CertificateAuthority;
import kvstore.production.users.Rights;
import kvstore.production.users.Users;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Authorization in a three-node cluster with certificates. */
@Timeout(600)
class UsersIT {
    @TempDir
    private static Path directory;

    private static SupervisedCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = new SupervisedCluster(directory);
        cluster.startAll(cluster.tls());
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @Test
    void aUserGetsItsOwnKeysAndHearsWhichThoseAre() throws Exception {
        try (KvClient shop = clientOfNew("shop")) {
            shop.put(bytes("shop:1"), bytes("tea"));

            assertThat(shop.get(bytes("shop:1"))).isEqualTo(bytes("tea"));
            assertThatThrownBy(() -> shop.get(bytes("secret")))
                    .hasMessage("shop may read keys that begin with shop: or price:, not 'secret'");
        }
    }

    @Test
    void nothingOfABatchIsDoneIfOneKeyIsForbidden() throws Exception {
        try (KvClient batch = clientOfNew("batch")) {
            WriteBatch both = new WriteBatch().put(bytes("batch:1"), bytes("1")).delete(bytes("price:1"));

            assertThatThrownBy(() -> batch.write(both)).hasMessageContaining("may write keys that begin with batch:");
            assertThat(batch.get(bytes("batch:1"))).isNull();
        }
    }

    @Test
    void userDeletesItsOwnRangeAtomicallyButNotOneThatItMayOnlyRead() throws Exception {
        try (KvClient admin = cluster.client(cluster.admin());
                KvClient user = clientOfNew("ranges")) {
            admin.put(bytes("price:ranges"), bytes("1"));
            user.put(bytes("ranges:1"), bytes("1"));

            user.write(new WriteBatch().deleteRange(KeyRange.prefix(bytes("ranges:"))));

            assertThat(user.get(bytes("ranges:1"))).isNull();
            assertThatThrownBy(() -> user.write(new WriteBatch().deleteRange(KeyRange.prefix(bytes("price:")))))
                    .hasMessageContaining("may write keys that begin with ranges:");
            admin.delete(bytes("price:ranges"));
        }
    }

    @Test
    void aRangeIsRefusedAndNeverFiltered() throws Exception {
        try (KvClient scan = clientOfNew("scan");
                Snapshot snapshot = scan.snapshot()) {
            scan.scan(KeyRange.prefix(bytes("scan:"))).close();

            assertThatThrownBy(() -> scan.scan(KeyRange.all()).next()).hasMessageContaining("use the prefix scan:");
            assertThatThrownBy(() -> snapshot.scanReverse(KeyRange.all()).next())
                    .hasMessageContaining("use the prefix scan:");
            assertThatThrownBy(() -> snapshot.get(bytes("secret"))).hasMessageContaining("not 'secret'");
            assertThatThrownBy(() -> scan.watch(WatchQuery.prefix(bytes("s"))).next())
                    .hasMessageContaining("use the prefix scan:");
        }
    }

    @Test
    void aCertificateLogsAUserInAndOnlyWhileThereIsOne() throws Exception {
        Login login =
                Login.certificates(cluster.certificates().forUser("robot", CertificateAuthority.DEFAULT_VALIDITY));
        assertThatThrownBy(() -> cluster.client(login).close()).hasMessageContaining("'kv users add robot'");

        cluster.addUser("robot");

        try (KvClient robot = cluster.client(login)) {
            assertThat(robot.get(bytes("robot:1"))).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"admin", "node", "stranger"})
    void noPasswordOpensANameThatIsNoUser(String name) {
        assertThatThrownBy(() ->
                        cluster.client(cluster.nobody().withPassword(name, "")).close())
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Reason.DENIED));
    }

    @Test
    void anOldPasswordHoldsUntilItIsDroppedAndThenNotEvenOnAnOpenConnection() throws Exception {
        try (KvClient old = clientOfNew("turn")) {
            String next = cluster.withSettings(settings -> new Users(settings).addPassword("turn"));
            assertThat(old.get(bytes("turn:1"))).isNull();

            change(users -> users.dropOldPassword("turn"));

            assertThatThrownBy(() -> old.get(bytes("turn:1")))
                    .hasMessageContaining("no user with this name and password");
            cluster.client(cluster.nobody().withPassword("turn", next)).close();
        }
    }

    @Test
    void aWatchThatIsNoLongerAllowedEndsWithTheReason() throws Exception {
        try (KvClient client = clientOfNew("eye");
                Watch watch = client.watch(WatchQuery.prefix(bytes("eye:")))) {
            assertThat(watch.next().events()).isEmpty();

            change(users -> users.set(new Rights("eye", List.of(), List.of(), false)));

            assertThatThrownBy(
                            () -> Eventually.isTrue(() -> !watch.next().events().isEmpty()))
                    .hasMessageContaining("eye may read no keys");
        }
    }

    /** The reads and the watch share one connection and its encryption thread. */
    @Test
    void aClientThatReadsWithoutAPauseStillHearsOfChanges() throws Exception {
        try (KvClient reader = clientOfNew("much");
                KvClient writer = cluster.client(cluster.admin());
                Watch watch = reader.watch(WatchQuery.key(bytes("much:news")))) {
            reader.put(bytes("much:large"), new byte[1 << 18]);
            Queue<CompletableFuture<?>> reading = new ArrayDeque<>();
            Stream.generate(() -> reader.getAsync(bytes("much:large")))
                    .limit(64)
                    .forEach(reading::add);

            writer.put(bytes("much:news"), bytes("1"));

            while (watch.next(Duration.ZERO)
                    .map(notification -> notification.events().isEmpty())
                    .orElse(true)) {
                reading.add(reader.getAsync(bytes("much:large")));
                reading.remove().get();
            }
            assertThat(reading).hasSize(64);
        }
    }

    @Test
    void noWatchAndNoScanShowsASetting() throws Exception {
        try (KvClient admin = cluster.client(cluster.admin());
                Watch watch = admin.watch(WatchQuery.prefix(new byte[0]).onlyNew())) {
            cluster.addUser("hidden");
            admin.put(bytes("last"), bytes("1"));

            assertThat(Eventually.present(() -> watch.next().events().stream().findFirst())
                            .key())
                    .isEqualTo(bytes("last"));
            try (Cursor all = admin.scan(KeyRange.all())) {
                while (all.next()) {
                    assertThat(new String(all.key(), UTF_8)).doesNotContain("hidden");
                }
            }
        }
    }

    @Test
    void noClientCanSendASetting() throws Exception {
        Write write = Settings.change("user/evil", ByteString.EMPTY, ByteString.copyFromUtf8("x"));
        try (StoreConnection admin =
                StoreConnection.open(cluster.member(cluster.leader()).getAddress(), cluster.admin())) {
            Reply reply =
                    admin.ask(Request.newBuilder().setWrite(write).build()).get();

            assertThat(reply.getFailure().getMessage()).contains("a setting cannot be written as a key");
        }
    }

    @Test
    void noUserCanMakeTheWriteOfAnotherOneLookDone() throws Exception {
        String leader = cluster.member(cluster.leader()).getAddress();
        try (StoreConnection one =
                        StoreConnection.open(leader, cluster.nobody().withPassword("one", cluster.addUser("one")));
                StoreConnection two =
                        StoreConnection.open(leader, cluster.nobody().withPassword("two", cluster.addUser("two")))) {
            long ofOne = TestCluster.newClientId(one);
            assertThat(one.ask(put(ofOne, 1, "one:1")).get().hasWritten()).isTrue();

            assertThat(two.ask(put(ofOne, 2, "two:1")).get().getFailure().getReason())
                    .isEqualTo(Reason.CLIENT_FORGOTTEN);
            assertThat(two.ask(put(Long.MAX_VALUE, 1, "two:1"))
                            .get()
                            .getFailure()
                            .getMessage())
                    .contains("does not know the client's ID");

            assertThat(one.ask(put(ofOne, 2, "one:2")).get().getWritten().getVersion())
                    .isPositive();
        }
    }

    private static Request put(long client, long number, String key) {
        Change.Builder put = Change.newBuilder().setKey(ByteString.copyFromUtf8(key));
        return Request.newBuilder()
                .setWrite(Write.newBuilder()
                        .setClient(client)
                        .setNumber(number)
                        .setWaitingFrom(number)
                        .addChanges(put))
                .build();
    }

    @Test
    void aClientOfRedisLogsInAndHasTheSameRights() throws Exception {
        String password = cluster.addUser("cache");
        try (TlsLineClient redis = new TlsLineClient(cluster.running("n2").redis(), cluster.nobody())) {
            assertThat(redis.ask(
                            "GET cache:1",
                            "AUTH cache wrong",
                            "AUTH cache " + password,
                            "SET cache:1 a",
                            "SET price:1 b",
                            "GET secret",
                            "GET cache:1",
                            "KEYS cache:*",
                            "KEYS *",
                            "SCAN 0",
                            "DBSIZE",
                            "RESET",
                            "GET cache:1"))
                    .map(answer -> answer.split(" ", 2)[0])
                    .containsExactly(
                            "-NOAUTH",
                            "-WRONGPASS",
                            "+OK",
                            "+OK",
                            "-NOPERM",
                            "-NOPERM",
                            "a",
                            "*1",
                            "-NOPERM",
                            "-NOPERM",
                            "-NOPERM",
                            "+RESET",
                            "-NOAUTH");
        }
    }

    @Test
    void nothingOfATransactionIsDoneIfOneKeyIsForbidden() throws Exception {
        String password = cluster.addUser("default");
        try (TlsLineClient redis = new TlsLineClient(cluster.running("n3").redis(), cluster.nobody())) {
            List<String> answers =
                    redis.ask("AUTH " + password, "MULTI", "SET default:1 a", "SET price:1 b", "EXEC", "GET default:1");

            assertThat(answers.get(4)).startsWith("-NOPERM");
            assertThat(answers.get(5)).isEqualTo("$-1");
        }
    }

    @Test
    void readOfSeveralKeysNeedsTheRightForEach() throws Exception {
        try (TlsLineClient redis =
                new TlsLineClient(cluster.running(cluster.leader()).redis(), cluster.nobody())) {
            assertThat(redis.ask("AUTH several " + cluster.addUser("several"))).containsExactly("+OK");

            assertThat(redis.ask("EXISTS several:1 several:2")).containsExactly(":0");
            assertThat(redis.ask("MGET several:1 secret:1").get(0)).startsWith("-NOPERM");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a|DEL a:1 secret",
                "b|DEL b:1 price:1",
                "c|MULTI,GET secret,DEL c:1,EXEC",
                "d|MULTI,DEL d:1,EXISTS secret,EXEC",
                "e|FLUSHDB",
                "f|FLUSHALL ASYNC",
                "g|RENAMENX g:1 price:2",
                "h|RENAME price:1 h:1",
                "i|RENAME i:1 price:1",
                "j|COPY secret j:1 REPLACE",
                "k|MSETNX k:2 a price:2 b",
                "l|GETRANGE secret 0 -1",
                "m|SETRANGE price:1 0 9",
                "n|INCRBYFLOAT price:1 1"
            })
    @LongTest
    void aCommandThatIsRefusedHasChangedNothing(String user, String commands) throws Exception {
        try (KvClient admin = cluster.client(cluster.admin());
                TlsLineClient redis = new TlsLineClient(cluster.running("n1").redis(), cluster.nobody())) {
            admin.put(bytes("price:1"), bytes("3"));
            assertThat(redis.ask("AUTH " + user + " " + cluster.addUser(user), "SET " + user + ":1 kept"))
                    .containsOnly("+OK");

            assertThat(redis.ask(commands.split(",", -1))).last().asString().startsWith("-NOPERM");

            assertThat(admin.get(bytes(user + ":1"))).isEqualTo(bytes("kept"));
        }
    }

    @Test
    void onlyAnAdministratorListsOtherConnections() throws Exception {
        String login = "AUTH lister " + cluster.addUser("lister");
        String node = cluster.running(cluster.leader()).redis();
        try (TlsLineClient user = new TlsLineClient(node, cluster.nobody());
                TlsLineClient admin = new TlsLineClient(node, cluster.admin())) {
            String adminId = admin.ask("CLIENT ID").get(0).substring(1);
            String userId = user.ask(login, "CLIENT ID").get(1).substring(1);

            assertThat(user.ask("CLIENT LIST ID " + adminId + " " + userId).get(0))
                    .startsWith("id=" + userId + " ");
            assertThat(admin.ask("CLIENT LIST ID " + userId).get(0)).startsWith("id=" + userId + " ");
        }
    }

    @Test
    void onlyAnAdministratorFlushesAndTheUsersSurvive() throws Exception {
        String login = "AUTH wiper " + cluster.addUser("wiper");
        change(users -> users.set(new Rights("wiper", List.of(), List.of(ByteString.EMPTY), false)));
        String node = cluster.running(cluster.leader()).redis();
        try (TlsLineClient user = new TlsLineClient(node, cluster.nobody());
                TlsLineClient admin = new TlsLineClient(cluster.running("n2").redis(), cluster.admin())) {
            assertThat(user.ask(login, "SET anything 1", "FLUSHALL", "GET anything"))
                    .map(answer -> answer.split(" ", 2)[0])
                    .containsExactly("+OK", "+OK", "-NOPERM", "1");

            assertThat(admin.ask("FLUSHALL", "DBSIZE")).containsExactly("+OK", ":0");

            assertThat(user.ask(login, "GET anything")).containsExactly("+OK", "$-1");
        }
    }

    @Test
    void aUserWithoutRightsBringsNothingIntoTheLog() throws Exception {
        Login login = cluster.nobody().withPassword("none", cluster.addUser("none"));
        change(users -> users.set(new Rights("none", List.of(), List.of(), false)));
        try (StoreConnection none =
                StoreConnection.open(cluster.member(cluster.leader()).getAddress(), login)) {
            Reply reply = none.ask(Request.newBuilder()
                            .setWrite(Write.getDefaultInstance())
                            .build())
                    .get();

            assertThat(reply.getFailure().getMessage()).isEqualTo("none may write no keys");
        }
    }

    @Test
    void aUserWithoutRightsOpensNoSnapshot() throws Exception {
        try (KvClient blind = clientOfNew("blind")) {
            change(users -> users.set(new Rights("blind", List.of(), List.of(), false)));

            assertThatThrownBy(blind::snapshot).hasMessage("blind may read no keys");
        }
    }

    @Test
    void aSnapshotIsVisibleOnlyToTheUserWhoOpenedIt() throws Exception {
        String leader = cluster.member(cluster.leader()).getAddress();
        try (StoreConnection admin = StoreConnection.open(leader, cluster.admin());
                StoreConnection other = StoreConnection.open(
                        leader, cluster.nobody().withPassword("other", cluster.addUser("other")))) {
            Request open = Request.newBuilder()
                    .setOpenSnapshot(OpenSnapshot.getDefaultInstance())
                    .build();
            long id = admin.ask(open).get().getSnapshot().getSnapshot();
            Request get = Request.newBuilder()
                    .setGet(Get.newBuilder().setSnapshot(id).setKey(ByteString.copyFromUtf8("secret")))
                    .build();

            assertThat(other.ask(get).get().getFailure().getReason()).isEqualTo(Reason.SNAPSHOT_GONE);
            assertThat(admin.ask(get).get().hasFound()).isTrue();
        }
    }

    @Test
    void anAdministrativeActIsLoggedWithoutThePassword() throws Exception {
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger audit = Logger.getLogger(Audit.LOGGER);
        audit.setFilter(record -> !lines.add(new SimpleFormatter().formatMessage(record)));
        try {
            cluster.addUser("noted");
        } finally {
            audit.setFilter(null);
        }

        assertThat(lines).contains("admin at 127.0.0.1: ChangeSetting user/noted (new): done");
    }

    private interface UserChange {
        void on(Users users) throws IOException;
    }

    private static void change(UserChange change) throws Exception {
        cluster.withSettings(settings -> {
            change.on(new Users(settings));
            return settings;
        });
    }

    private static KvClient clientOfNew(String user) throws Exception {
        return cluster.client(cluster.nobody().withPassword(user, cluster.addUser(user)));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
