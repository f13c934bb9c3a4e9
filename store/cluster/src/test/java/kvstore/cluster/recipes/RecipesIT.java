package kvstore.cluster.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kvstore.WriteBatch;
import kvstore.cluster.node.SharedCluster;
import kvstore.cluster.node.TestCluster;
import kvstore.net.ClusterStore;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@Timeout(600)
@ExtendWith(SharedCluster.class)
class RecipesIT {
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final Duration SHORT = Duration.ofMillis(100);

    private final TestCluster cluster;
    private final ClusterStore store;

    RecipesIT(TestCluster cluster) throws IOException {
        this.cluster = cluster;
        this.store = cluster.client();
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void aConfigurationChangesAsAWhole() throws Exception {
        store.put(bytes("config/a"), bytes("1"));
        BlockingQueue<Map<String, String>> seen = new LinkedBlockingQueue<>();
        try (Configuration configuration = Configuration.follow(store, "config/", seen::add)) {
            Eventually.isTrue(
                    () -> configuration.all().equals(Map.of("a", "1"))); // the watch may see the put after a delay

            store.write(new WriteBatch()
                    .delete(bytes("config/a"))
                    .put(bytes("config/b"), bytes("2"))
                    .put(bytes("config/c"), bytes("3")));

            Map<String, String> next = seen.poll(5, TimeUnit.MINUTES);
            if (Map.of("a", "1").equals(next)) {
                next = seen.poll(5, TimeUnit.MINUTES);
            }
            assertThat(next).isEqualTo(Map.of("b", "2", "c", "3"));
            assertThat(configuration.all()).isEqualTo(Map.of("b", "2", "c", "3"));
        }
    }

    @Test
    void configurationNeverShowsPartOfABatch() throws Exception {
        BlockingQueue<Map<String, String>> seen = new LinkedBlockingQueue<>();
        try (Configuration limits = Configuration.follow(store, "limits/", seen::add)) {
            for (int round = 1; round <= 10; round++) {
                WriteBatch batch = new WriteBatch();
                for (int setting = 0; setting < 8; setting++) {
                    batch.put(bytes("limits/" + setting), bytes("round " + round));
                }
                store.write(batch);
            }

            Map<String, String> settings;
            do {
                settings = seen.take();
                assertThat(settings.values()).hasSize(8).containsOnly(settings.get("0"));
            } while (!settings.containsValue("round 10"));
            assertThat(limits.all()).isEqualTo(settings);
        }
    }

    @Test
    void aListenerThatThrowsIsToldOfTheNextChangeAllTheSame() throws Exception {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        BlockingQueue<Throwable> reported = new LinkedBlockingQueue<>();
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> reported.add(failure));
        try (Configuration modes = Configuration.follow(store, "modes/", settings -> {
            seen.addAll(settings.values());
            if (settings.containsValue("typo")) {
                throw new IllegalStateException("no such mode");
            }
        })) {
            store.put(bytes("modes/mode"), bytes("typo"));
            assertThat(reported.poll(5, TimeUnit.MINUTES)).hasMessage("no such mode");

            store.put(bytes("modes/mode"), bytes("fast"));

            Eventually.isTrue(() -> seen.contains("fast"));
            assertThat(modes.all()).isEqualTo(Map.of("mode", "fast"));
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(before);
        }
    }

    @Test
    void aSessionEndsWhenItIsNotUsed() throws Exception {
        Sessions sessions = new Sessions(store, "session/", LONG);
        Sessions shortOnes = new Sessions(store, "session/", SHORT);
        String used = sessions.begin(bytes("alice"));
        String idle = shortOnes.begin(bytes("bob"));

        while (store.getEntry(bytes("session/" + idle)).isPresent()) {
            LockSupport.parkNanos(1_000_000);
        }

        assertThat(sessions.use(used)).contains(bytes("alice"));
        assertThat(sessions.use(idle)).isEmpty();
        assertThat(sessions.replace(idle, bytes("x"))).isFalse();
        sessions.end(used);
        assertThat(sessions.use(used)).isEmpty();
    }

    @Test
    void aRateLimitCountsAllServersTogether() throws Exception {
        RateLimit here = new RateLimit(store, 3, LONG);
        try (ClusterStore other = cluster.client()) {
            RateLimit there = new RateLimit(other, 3, LONG);

            assertThat(here.allows(bytes("rate/alice"))).isTrue();
            assertThat(there.allows(bytes("rate/alice"))).isTrue();
            assertThat(here.allows(bytes("rate/alice"))).isTrue();
            assertThat(there.allows(bytes("rate/alice"))).isFalse();
            assertThat(here.allows(bytes("rate/bob"))).isTrue();
        }
    }

    @Test
    void aRateLimitBeginsAnewAfterItsTime() throws Exception {
        RateLimit limit = new RateLimit(store, 1, SHORT);
        assertThat(limit.allows(bytes("rate/short"))).isTrue();

        while (!limit.allows(bytes("rate/short"))) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Test
    void noIdIsGivenTwice() throws Exception {
        UniqueIds here = new UniqueIds(store, bytes("ids"));
        UniqueIds there = new UniqueIds(store, bytes("ids"));
        Set<Long> given = new HashSet<>();

        for (int i = 0; i < 2_500; i++) {
            assertThat(given.add(here.next())).isTrue();
            assertThat(given.add(there.next())).isTrue();
        }
    }

    @Test
    void aTaskOfAWorkerThatFailedIsDoneByAnotherOne() throws Exception {
        WorkQueue queue = new WorkQueue(store, "mails");
        queue.add(bytes("first"));
        queue.add(bytes("second"));
        WorkQueue.Task failed = queue.take(SHORT);

        assertThat(failed.content()).isEqualTo(bytes("first"));
        WorkQueue.Task second = queue.take(LONG);
        WorkQueue.Task again = queue.take(LONG);

        assertThat(Set.of(new String(second.content(), UTF_8), new String(again.content(), UTF_8)))
                .isEqualTo(Set.of("first", "second"));
        assertThat(failed.finish()).isFalse();
        assertThat(second.finish()).isTrue();
        assertThat(again.finish()).isTrue();
        assertThat(queue.tryTake(LONG)).isEmpty();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
