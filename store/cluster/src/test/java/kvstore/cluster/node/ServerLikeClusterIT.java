package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import kvstore.WriteBatch;
import kvstore.cluster.recipes.Lease;
import kvstore.cluster.recipes.Lock;
import kvstore.net.ClusterEntry;
import kvstore.net.ClusterStore;
import kvstore.net.KvClient;
import kvstore.net.Update;
import kvstore.net.UpdateResult;
import kvstore.net.Watch;
import kvstore.net.WatchQuery;
import kvstore.repeat.LongTest;
import kvstore.sharded.ShardMove;
import kvstore.sharded.ShardedStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that conditions, versions, watches and locks behave the same on a single server, sharded servers and a
 * cluster.
 */
@Timeout(600)
@ExtendWith(SharedCluster.class)
@LongTest
class ServerLikeClusterIT {
    private static final Duration LONG = Duration.ofMinutes(10);

    @Test
    void aServerAnswersAsAClusterDoes(TestCluster cluster, @TempDir Path directory) throws Exception {
        List<String> answers;
        try (ClusterStore store = cluster.client()) {
            answers = answers(store);
        }

        try (SingleServer served = SingleServer.in(directory);
                ClusterStore store = KvClient.connect(served.address())) {
            assertThat(answers(store)).isEqualTo(answers).hasSizeGreaterThan(15);
        }
    }

    @Test
    void shardedServersAnswerAsOneDoes(@TempDir Path directory) throws Exception {
        try (SingleServer alone = SingleServer.in(directory.resolve("alone"));
                SingleServer one = SingleServer.in(directory.resolve("one"));
                SingleServer two = SingleServer.in(directory.resolve("two"));
                ClusterStore single = KvClient.connect(alone.address());
                ClusterStore sharded = ShardedStore.connect(one.address() + "," + two.address())) {
            assertThat(answers(sharded)).isEqualTo(answers(single));
        }
    }

    @Test
    void aLockThatMovesToAnotherServerStaysTakenAndGetsHigherTokens(@TempDir Path directory) throws Exception {
        try (SingleServer earlier = SingleServer.in(directory.resolve("earlier"));
                SingleServer later = SingleServer.in(directory.resolve("later"));
                ShardedStore store = ShardedStore.connect("a=" + earlier.address() + ",b=" + later.address())) {
            byte[] name = IntStream.range(0, 100)
                    .mapToObj(i -> bytes("lock" + i))
                    .filter(key -> store.servers().serverOf(key).name().equals("b"))
                    .findFirst()
                    .orElseThrow();
            Lock lock = new Lock(store, name);
            try (Lease lease = lock.tryTake(bytes("me"), LONG).orElseThrow()) {
                FutureTask<Lease> waiting = new FutureTask<>(() -> lock.take(bytes("you"), LONG));
                new Thread(waiting).start();

                try (ShardMove move = ShardMove.to("a=" + earlier.address(), ShardMove.Progress.NONE)) {
                    move.run();
                }

                assertThat(store.getEntry(name).value()).isEqualTo(bytes("me"));
                store.delete(name);
                try (Lease next = waiting.get()) {
                    assertThat(next.token()).isGreaterThan(lease.token());
                }
            }
        }
    }

    /** Uses every feature once and returns the results. */
    private static List<String> answers(ClusterStore store) throws Exception {
        List<String> seen = new ArrayList<>();
        byte[] one = bytes("{same}1");
        byte[] two = bytes("{same}2");
        try (Watch watch = store.watch(WatchQuery.prefix(bytes("{same}")))) {
            long version = store.update(new Update().ifAbsent(one).put(one, bytes("a"), LONG))
                    .version();
            seen.add(text(store.update(new Update().ifAbsent(one).put(one, bytes("b")))));
            seen.add(text(store.update(new Update().ifVersion(one, version).touchForever(one))));
            seen.add(text(store.update(
                    new Update().ifVersion(one, version).delete(one).put(two, bytes("c")))));
            seen.add(text(store.update(new Update().ifVersion(one, version).put(one, bytes("d")))));
            seen.add(text(
                    store.update(new Update().ifPresent(two).ifVersion(one, 0).put(one, bytes("e")))));
            seen.add(text(store.update(new Update().ifValue(two, bytes("x")).delete(two))));
            seen.add(text(store.update(new Update().put(one, bytes("f")).touch(bytes("{same}3"), LONG))));
            store.write(
                    new WriteBatch().put(one, bytes("g")).put(two, bytes("g")).delete(one));
            lock(store, bytes("{same}lock"), seen);
            store.update(new Update().put(bytes("{same}last"), bytes("x"), Duration.ofMillis(1)));
            while (!seen.getLast().startsWith("EXPIRE")) {
                watch.next().events().forEach(event -> seen.add(ClusterWatchIT.text(event)));
            }
        }
        return seen;
    }

    private static void lock(ClusterStore store, byte[] name, List<String> seen) throws IOException {
        Lock lock = new Lock(store, name);
        try (Lease lease = lock.tryTake(bytes("me"), LONG).orElseThrow()) {
            seen.add("taken again: " + lock.tryTake(bytes("you"), LONG).isPresent());
            seen.add(text(
                    store.update(new Update().ifVersion(name, lease.token()).put(bytes("{same}2"), bytes("h")))));
        }
    }

    private static String text(UpdateResult result) {
        ClusterEntry current = result.current();
        return current == null
                ? "done"
                : "refused by condition " + result.refusedCondition() + ", present: " + current.isPresent();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
