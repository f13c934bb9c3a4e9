package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.net.CrossSlotException;
import kvstore.net.RefusedException;
import kvstore.net.RetryingService;
import kvstore.net.StoreService;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads of several keys on a node that rejects conditions across slots, with a write after the first key is read. */
@Timeout(300)
class AtomicReadsTest {
    private final ServedRedis served = new ServedRedis();
    private final RawClient writer = served.connect();
    private final RetryingService node = new RetryingService(new Node(), Duration.ofMinutes(1));
    private final RedisServer server = RedisServer.start(node, "127.0.0.1", 0);
    private final RawClient reader = new RawClient(server.port());

    private final Queue<String> interleaved = new ConcurrentLinkedQueue<>();
    private final AtomicInteger failingOpens = new AtomicInteger();
    private final AtomicInteger lostSnapshots = new AtomicInteger();
    private volatile int maxConditions = 1;

    AtomicReadsTest() throws IOException {
        writer.ask("MSET a 1 b 1 w 1");
    }

    @AfterEach
    void close() throws IOException {
        reader.close();
        writer.close();
        server.close();
        node.close();
        served.close();
    }

    @ParameterizedTest
    @CsvSource({
        "MGET a b, MSET a 2 b 2, *2 $1 1 $1 1",
        "MULTI; GET a; GET b; EXEC, MSET a 2 b 2, *2 $1 1 $1 1",
        "EXISTS a c, RENAME a c, :1",
        "TOUCH c a, RENAME a c, :1",
        "MULTI; TTL a; TTL b; EXEC, MULTI; EXPIRE a 900; EXPIRE b 900; EXEC, *2 :-1 :-1",
        "MULTI; SETNX w 2; GET a; GET b; EXEC, MSET a 2 b 2, *3 :0 $1 2 $1 2"
    })
    void readOfSeveralKeysShowsOneInstant(String read, String write, String reply) throws IOException {
        interleaved.add(write);

        assertThat(lastReply(reader, read)).isEqualTo(reply);
    }

    @ParameterizedTest
    @CsvSource({"w, *2 $1 1 $1 1", "absent, *2 $1 1 $1 1", "a, *-1"})
    void watchedKeyIsCheckedAtTheInstantOfTheReads(String watched, String reply) throws IOException {
        reader.ask("WATCH " + watched);
        interleaved.add("MSET a 2 b 2");

        assertThat(lastReply(reader, "MULTI; GET a; GET b; EXEC")).isEqualTo(reply);
    }

    @Test
    void changeThatOnlyTheSnapshotRequiresIsWritten() throws IOException {
        maxConditions = 2;
        interleaved.add("SET c 1");

        assertThat(reader.ask("UNLINK c d")).isEqualTo(":1");
        assertThat(reader.ask("EXISTS c")).isEqualTo(":0");
    }

    @Test
    void readWaitsForTheNextLeader() throws IOException {
        failingOpens.set(2);
        interleaved.add("MSET a 2 b 2");

        assertThat(reader.ask("MGET a b")).isEqualTo("*2 $1 1 $1 1");
    }

    @Test
    void allKeysAreReadAgainAfterTheSnapshotIsLost() throws IOException {
        lostSnapshots.set(1);
        interleaved.add("MSET a 2 b 2");

        assertThat(reader.ask("MGET a b")).isEqualTo("*2 $1 2 $1 2");
    }

    @Test
    void pipelineSucceedsAlthoughEverySnapshotIsLost() throws IOException {
        lostSnapshots.set(Integer.MAX_VALUE);
        List<String> keys = IntStream.range(0, 100)
                .mapToObj(i -> i % 2 == 0 ? "a" : "absent" + i)
                .toList();

        reader.sendAll(keys.stream().map(key -> List.of("GET", key)).toList());

        for (String key : keys) {
            assertThat(reader.reply()).isEqualTo(key.equals("a") ? "$1 1" : "$-1");
        }
    }

    @Test
    void readFailsIfEverySnapshotIsLost() throws IOException {
        lostSnapshots.set(Integer.MAX_VALUE);

        assertThat(reader.ask("MGET a b")).startsWith("-TRYAGAIN");
    }

    @ParameterizedTest
    @CsvSource({"KEYS a, *1 $1 a", "SCAN 0 MATCH a, *2 $1 0 *1 $1 a", "DBSIZE, :3"})
    void scanWaitsForTheNextLeaderAndStartsOverAfterItsSnapshotIsLost(String scan, String reply) throws IOException {
        failingOpens.set(2);
        assertThat(reader.ask(scan)).isEqualTo(reply);

        lostSnapshots.set(2);
        assertThat(reader.ask(scan)).isEqualTo(reply);

        lostSnapshots.set(Integer.MAX_VALUE);
        assertThat(reader.ask(scan)).startsWith("-TRYAGAIN");
    }

    private static String lastReply(RawClient client, String commands) throws IOException {
        String reply = "";
        for (String command : commands.split("; ", -1)) {
            reply = client.ask(command);
        }
        return reply;
    }

    private void interleave() {
        String commands = interleaved.poll();
        try {
            if (commands != null) {
                lastReply(writer, commands);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class Node implements StoreService {
        @Override
        public CompletableFuture<HelloReply> hello(HelloRequest request) {
            return served.service.hello(request);
        }

        @Override
        public void ask(List<Request> requests, Consumer<Reply> answer) {
            for (Request request : requests) {
                CompletableFuture<Reply> reply = new CompletableFuture<>();
                if (request.getWrite().getConditionsCount() > maxConditions) {
                    reply.complete(Failures.reply(request.getId(), Failures.of(new CrossSlotException("two slots"))));
                } else {
                    // On another thread, because the service would start a write only after this event loop's turn.
                    Thread.startVirtualThread(() -> served.service.ask(List.of(request), reply::complete));
                }
                Reply done = reply.join();
                interleave();
                answer.accept(done);
            }
        }

        @Override
        public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
            return failingOpens.getAndDecrement() > 0
                    ? CompletableFuture.failedFuture(new RefusedException(Reason.UNAVAILABLE, "no leader"))
                    : served.service.snapshot(forwarded).thenApply(NodeSnapshot::new);
        }
    }

    private final class NodeSnapshot implements Snapshot {
        private final Snapshot snapshot;
        private int reads;

        NodeSnapshot(Snapshot snapshot) {
            this.snapshot = snapshot;
        }

        @Override
        public @Nullable Entry find(byte[] key) throws IOException {
            if (++reads > 1 && lostSnapshots.getAndDecrement() > 0) {
                throw new RefusedException(Reason.UNAVAILABLE, "the leader is down");
            }
            Entry entry = snapshot.find(key);
            interleave();
            return entry;
        }

        @Override
        public byte @Nullable [] get(byte[] key) throws IOException {
            return snapshot.get(key);
        }

        @Override
        public Cursor scan(KeyRange range) throws IOException {
            if (lostSnapshots.getAndDecrement() > 0) {
                throw new RefusedException(Reason.SNAPSHOT_GONE, "the leader needed the memory");
            }
            return snapshot.scan(range);
        }

        @Override
        public Cursor scanReverse(KeyRange range) throws IOException {
            return snapshot.scanReverse(range);
        }

        @Override
        public void close() throws IOException {
            snapshot.close();
        }
    }
}
