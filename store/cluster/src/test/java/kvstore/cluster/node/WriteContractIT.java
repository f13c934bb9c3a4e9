package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.StoreOptions;
import kvstore.TimeSource;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.ClusterEntry;
import kvstore.net.ClusterStore;
import kvstore.net.KvClient;
import kvstore.net.Update;
import kvstore.net.UpdateResult;
import kvstore.net.Watch;
import kvstore.net.WatchQuery;
import kvstore.sharded.ShardedStore;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract for conditions, touches and TTLs, run against every kind of deployment. */
@Timeout(600)
@ExtendWith(SharedCluster.class)
@ParameterizedClass
@EnumSource(WriteContractIT.Deployment.class)
class WriteContractIT {
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final Duration SHORT = Duration.ofMillis(1);
    private static final AtomicInteger TESTS = new AtomicInteger();

    enum Deployment {
        SERVER,
        SHARDED_SERVERS,
        CLUSTER
    }

    /** Gains a millisecond each time it is read, so that no two readings agree. */
    private static final class TickingTime implements TimeSource {
        private final AtomicLong readings = new AtomicLong();

        @Override
        public long wallMillis() {
            return SYSTEM.wallMillis() + readings.incrementAndGet();
        }

        @Override
        public long steadyNanos() {
            return SYSTEM.steadyNanos();
        }

        @Override
        public void sleep(long millis) {
            SYSTEM.sleep(millis);
        }
    }

    private final Deployment deployment;
    private final List<SingleServer> servers = new ArrayList<>();
    private final String prefix = "{contract" + TESTS.incrementAndGet() + "}";
    private final byte[] key = bytes(prefix + "key");
    private final byte[] other = bytes(prefix + "other");

    @SuppressWarnings("NullAway.Init")
    private ClusterStore store;

    WriteContractIT(Deployment deployment) {
        this.deployment = deployment;
    }

    @BeforeEach
    void connect(TestCluster cluster) throws IOException {
        store = switch (deployment) {
            case SERVER -> KvClient.connect(startServer());
            case SHARDED_SERVERS -> ShardedStore.connect(startServer() + "," + startServer());
            case CLUSTER -> cluster.client();
        };
    }

    private String startServer() throws IOException {
        StoreOptions options = TestCluster.options().withDisk(new SimulatedDisk());
        SingleServer server = SingleServer.in(Path.of("/data"), options.withTimeSource(new TickingTime()));
        servers.add(server);
        return server.address();
    }

    @AfterEach
    void close() throws IOException {
        store.close();
        for (SingleServer server : servers) {
            server.close();
        }
    }

    @Test
    void theFirstFailedConditionRefusesTheWriteAndReturnsItsKey() throws IOException {
        long version = store.update(new Update().put(key, bytes("a"), LONG)).version();

        UpdateResult result = store.update(new Update()
                .ifPresent(key)
                .ifAbsent(other)
                .ifVersion(key, version)
                .ifValue(key, bytes("b"))
                .ifAbsent(key)
                .put(other, bytes("c")));

        assertThat(result.refusedCondition()).isEqualTo(4);
        ClusterEntry current = Objects.requireNonNull(result.current());
        assertThat(current.value()).isEqualTo(bytes("a"));
        assertThat(current.version()).isEqualTo(version);
        assertThat(current.timeToLive().orElseThrow()).isBetween(SHORT, LONG);
        assertThat(store.get(other)).isNull();
    }

    @Test
    void aTouchChangesOnlyTheTtl() throws IOException {
        long version = store.update(new Update().put(key, bytes("a"))).version();

        assertThat(store.update(new Update().touch(key, LONG)).version()).isEqualTo(version);
        assertThat(store.getEntry(key).timeToLive()).isPresent();
        assertThat(store.update(new Update().touchForever(key)).version()).isEqualTo(version);

        ClusterEntry entry = store.getEntry(key);
        assertThat(entry.timeToLive()).isEmpty();
        assertThat(entry.value()).isEqualTo(bytes("a"));
        assertThat(entry.version()).isEqualTo(version);
    }

    @Test
    void aTouchOfAnAbsentKeyRefusesTheWrite() throws IOException {
        UpdateResult result =
                store.update(new Update().ifAbsent(key).put(key, bytes("a")).touch(other, LONG));

        assertThat(result.refusedCondition()).isEqualTo(3);
        assertThat(store.get(key)).isNull();
    }

    @Test
    void aPutClearsTheTtlUnlessItAsksToKeepIt() throws IOException {
        store.put(key, bytes("a"), LONG);

        store.update(new Update().putKeepingTimeToLive(key, bytes("b")));
        assertThat(store.getEntry(key).timeToLive()).isPresent();
        store.put(key, bytes("c"));
        assertThat(store.getEntry(key).timeToLive()).isEmpty();
    }

    @Test
    void aChangeSeesTheEarlierChangesOfItsWrite() throws IOException {
        store.put(other, bytes("a"));

        store.update(new Update()
                .put(key, bytes("a"), LONG)
                .putKeepingTimeToLive(key, bytes("b"))
                .delete(other)
                .touch(other, LONG));

        assertThat(store.getEntry(key).timeToLive()).isPresent();
        assertThat(store.get(other)).isNull();
    }

    @Test
    void aCounterNeverLosesItsTtl() throws IOException {
        for (int ttl = 1; ttl <= 20; ttl++) {
            UpdateResult result = store.update(new Update().put(key, bytes("0"), Duration.ofMillis(ttl)));
            while (result.isDone()) {
                result = store.update(
                        new Update().ifVersion(key, result.version()).putKeepingTimeToLive(key, bytes("1")));
                ClusterEntry counter = store.getEntry(key);
                assertThat(!counter.isPresent() || counter.timeToLive().isPresent())
                        .as("TTL %d", ttl)
                        .isTrue();
            }
        }
    }

    @Test
    void anExpiryIsReportedBeforeTheWriteThatReplacesTheKey() throws Exception {
        try (Watch watch = store.watch(WatchQuery.key(key).onlyNew())) {
            store.put(key, bytes("a"), SHORT);
            Update replace = new Update().ifAbsent(key).put(key, bytes("b"));
            Eventually.isTrue(() -> store.update(replace).isDone());

            assertThat(events(watch, 3)).containsExactly("PUT key=a", "EXPIRE key", "PUT key=b");
        }
    }

    @Test
    void aResumedWatchGetsTheExpiriesItMissed() throws Exception {
        WatchQuery query = WatchQuery.prefix(bytes(prefix));
        String cursor;
        try (Watch watch = store.watch(query)) {
            store.put(other, bytes("a"));
            assertThat(events(watch, 1)).containsExactly("PUT other=a");
            cursor = watch.cursor().orElseThrow();
        }
        store.put(key, bytes("a"), SHORT);
        Eventually.isTrue(() -> store.get(key) == null);

        try (Watch watch = store.watch(query.after(cursor))) {
            assertThat(events(watch, 2)).containsExactly("PUT key=a", "EXPIRE key");
        }
    }

    private List<String> events(Watch watch, int count) throws Exception {
        List<String> events = new ArrayList<>();
        while (events.size() < count) {
            watch.next()
                    .events()
                    .forEach(event -> events.add(ClusterWatchIT.text(event).replace(prefix, "")));
        }
        return events;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
