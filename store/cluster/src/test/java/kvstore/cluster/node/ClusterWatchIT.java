package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import kvstore.WriteBatch;
import kvstore.net.ClusterStore;
import kvstore.net.KvClient;
import kvstore.net.Update;
import kvstore.net.Watch;
import kvstore.net.WatchEvent;
import kvstore.net.WatchNews;
import kvstore.net.WatchQuery;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Watches through the client API. The rules are in {@code docs/contracts/cluster.md}. */
@Timeout(600)
@ExtendWith(SharedCluster.class)
class ClusterWatchIT {
    @TempDir
    private Path directory;

    @Test
    @DisplayName("Rule 12: a watch on any node delivers puts, deletes and expirations once and in order")
    void eachChangeIsToldOnce(TestCluster cluster) throws Exception {
        try (ClusterStore store = cluster.client();
                ClusterStore other = cluster.client(cluster.follower());
                Watch watch = other.watch(WatchQuery.prefix(bytes("a/")).onlyNew())) {
            store.put(bytes("a/1"), bytes("x"));
            store.put(bytes("b/1"), bytes("x"));
            store.update(new Update().put(bytes("a/2"), bytes("y"), Duration.ofMillis(50)));
            store.delete(bytes("a/1"));

            assertThat(texts(watch, 4))
                    .containsExactlyInAnyOrder("PUT a/1=x", "PUT a/2=y", "DELETE a/1", "EXPIRE a/2")
                    .startsWith("PUT a/1=x", "PUT a/2=y");
        }
    }

    @Test
    @LongTest
    @DisplayName("Rule 12: the changes of a batch are delivered together, with one version")
    void aBatchComesInOnePiece() throws Exception {
        try (TestCluster cluster = TestCluster.started(1, directory);
                ClusterStore store = cluster.client();
                Watch watch = store.watch(WatchQuery.prefix(new byte[0]).onlyNew())) {
            store.write(new WriteBatch()
                    .put(bytes("a"), bytes("1"))
                    .put(bytes("b"), bytes("1"))
                    .delete(bytes("a")));

            List<WatchEvent> events = watch.next().events();

            assertThat(events)
                    .extracting(WatchEvent::toString)
                    .containsExactly("DELETE a, version 1", "PUT b, version 1");
        }
    }

    @Test
    @LongTest
    @DisplayName("Rule 12: thousands of watchers each receive their own events")
    void thousandsMayWatch(TestCluster cluster) throws Exception {
        int count = 10_000;
        try (KvClient store = cluster.client()) {
            List<Watch> watches = watchEachKey(store, "many/", count);

            IntStream.range(0, count)
                    .mapToObj(i -> store.putAsync(bytes("many/" + i), bytes("" + i)))
                    .toList()
                    .forEach(CompletableFuture::join);

            for (int i = 0; i < count; i++) {
                assertThat(texts(watches.get(i), 1)).containsExactly("PUT many/" + i + "=" + i);
            }
            watches.forEach(Watch::close);
        }
    }

    /** Opens the watches concurrently, because each one waits for a round trip to a quorum. */
    private static List<Watch> watchEachKey(ClusterStore store, String prefix, int count) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(32);
        try {
            List<Future<Watch>> opening = IntStream.range(0, count)
                    .mapToObj(i -> threads.submit(
                            () -> store.watch(WatchQuery.key(bytes(prefix + i)).onlyNew())))
                    .toList();
            List<Watch> watches = new ArrayList<>();
            for (Future<Watch> watch : opening) {
                watches.add(watch.get());
            }
            return watches;
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    @LongTest
    @DisplayName("Rule 14: a stalled watcher blocks no one else, and gets the current entries when it resumes")
    void aWatcherThatReadsNothingCatchesUp() throws Exception {
        try (TestCluster cluster = TestCluster.started(1, directory);
                KvClient store = cluster.client();
                Watch watch = store.watch(WatchQuery.prefix(bytes("k")))) {
            byte[] filler = new byte[50_000];
            Map<String, Integer> expected = new TreeMap<>();
            for (int i = 0; i < 2_000; i++) {
                filler[0] = (byte) i;
                store.put(bytes("k" + i % 50), filler);
                expected.put("k" + i % 50, (int) filler[0]);
            }
            store.put(bytes("k-last"), new byte[1]);
            expected.put("k-last", 0);

            assertThat(copyUntil(watch, "k-last")).isEqualTo(expected);
        }
    }

    /** Mirrors the watched keys, as an application would, until the given key appears. */
    private static Map<String, Integer> copyUntil(Watch watch, String last) throws Exception {
        Map<String, Integer> copy = new TreeMap<>();
        boolean ready = false;
        while (!ready || !copy.containsKey(last)) {
            WatchNews notification = watch.next();
            if (notification.isReset()) {
                copy.clear();
                ready = false;
            }
            for (WatchEvent event : notification.events()) {
                copy.put(new String(event.key(), UTF_8), (int) Objects.requireNonNull(event.value())[0]);
            }
            ready |= notification.isReady();
        }
        return copy;
    }

    @Test
    @LongTest
    void aWatchOfOneKeyHasNoOther() throws Exception {
        try (TestCluster cluster = TestCluster.started(1, directory);
                ClusterStore store = cluster.client()) {
            store.put(bytes("a"), bytes("1"));
            store.put(bytes("ab"), bytes("1"));

            try (Watch watch = store.watch(WatchQuery.key(bytes("a")))) {
                assertThat(watch.next()).hasToString("reset [PUT a, version 1] ready");
                store.put(bytes("ab"), bytes("2"));
                store.put(bytes("a"), bytes("2"));
                assertThat(watch.next()).hasToString("[PUT a, version 4]");
                assertThat(watch.next(Duration.ofMillis(1))).isEqualTo(Optional.empty());
            }
        }
    }

    @Test
    void closingAWatchEndsAWait(TestCluster cluster) throws Exception {
        try (ClusterStore store = cluster.client()) {
            Watch watch = store.watch(WatchQuery.key(bytes("a")).onlyNew());
            CompletableFuture<Void> closing = CompletableFuture.runAsync(watch::close);

            assertThatThrownBy(watch::next).isInstanceOf(IllegalStateException.class);
            closing.get(5, TimeUnit.MINUTES);
        }
    }

    static List<String> texts(Watch watch, int count) throws Exception {
        List<String> texts = new ArrayList<>();
        while (texts.size() < count) {
            watch.next().events().forEach(event -> texts.add(text(event)));
        }
        return texts;
    }

    static String text(WatchEvent event) {
        byte[] value = event.value();
        return event.kind() + " " + new String(event.key(), UTF_8)
                + (value == null ? "" : "=" + new String(value, UTF_8));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
