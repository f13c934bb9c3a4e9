package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import kvstore.Snapshot;
import kvstore.net.KvClient;
import kvstore.net.KvServer;
import kvstore.net.StoreConnection;
import kvstore.net.StoreService;
import kvstore.net.Update;
import kvstore.net.UpdateResult;
import kvstore.net.Watch;
import kvstore.net.WatchEvent;
import kvstore.net.WatchQuery;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A backlog of writes of one key on a real cluster. The test relays each request between the client and a node. */
@Timeout(600)
@ExtendWith(SharedCluster.class)
class HotKeyIT {
    private static final int WRITES = 20;
    private static final Failure LOST = Failure.newBuilder()
            .setReason(Reason.UNAVAILABLE)
            .setMaybeApplied(true)
            .build();

    @Test
    void backlogNeedsOneRequestThroughAFollower(TestCluster cluster) throws Exception {
        try (Backlog backlog = new Backlog(cluster, "hot/forwarded")) {
            assertThat(backlog.relay(request -> request).getSuccessorVersionsCount())
                    .isEqualTo(WRITES - 2);

            backlog.assertAppliedOnceInOrder();
        }
    }

    @Test
    void delayedAttemptDoesNotApplyACanceledWriteAfterLaterOnes(TestCluster cluster) throws Exception {
        try (Backlog backlog = new Backlog(cluster, "hot/delayed")) {
            Call delayed = backlog.calls.take();
            backlog.puts.get(2).cancel(false);
            delayed.answer().accept(Failures.reply(delayed.request().getId(), LOST));
            for (int left = WRITES - 2; left > 0; ) {
                left -= 1 + backlog.relay(request -> request).getSuccessorVersionsCount();
            }

            backlog.deliver(delayed.request());

            assertThat(backlog.direct.get(backlog.key)).containsExactly(WRITES - 1);
        }
    }

    @Test
    void leaderStopsBeforeAnInvalidSuccessor(TestCluster cluster) throws Exception {
        try (Backlog backlog = new Backlog(cluster, "hot/invalid")) {
            Reply reply = backlog.relay(request -> {
                Request.Builder invalid = request.toBuilder();
                invalid.getSuccessorsBuilder(3).getChangeBuilder().setTtlMillis(-1);
                return invalid.build();
            });
            assertThat(reply.getSuccessorVersionsCount()).isEqualTo(3);

            backlog.relay(request -> request);

            backlog.assertAppliedOnceInOrder();
        }
    }

    @Test
    @LongTest
    void nextLeaderDeduplicatesABacklogWhoseReplyWasLost(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE);
                Backlog backlog = new Backlog(cluster, "hot")) {
            backlog.loseReply();
            cluster.stop(cluster.leader());

            backlog.relay(request -> request);

            backlog.assertAppliedOnceInOrder();
        }
    }

    @Test
    @LongTest
    void newShardDeduplicatesABacklogWhoseReplyWasLost(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE);
                Backlog backlog = new Backlog(cluster, "hot")) {
            Reply lost = backlog.loseReply();
            cluster.add("n4");
            cluster.balance();

            Reply repeated = backlog.relay(request -> request);

            assertThat(repeated.getSuccessorVersionsList())
                    .hasSize(WRITES - 2)
                    .isEqualTo(lost.getSuccessorVersionsList());
        }
    }

    private record Call(Request request, Consumer<Reply> answer) {}

    /** A proxy for a follower, and a client whose first write has been relayed. */
    private static final class Backlog implements StoreService, Closeable {
        private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
        private final List<CompletableFuture<UpdateResult>> puts = new ArrayList<>();
        private final byte[] key;
        private final StoreConnection node;
        private final long clientId;
        private final KvClient direct;
        private final Watch watch;
        private final KvServer proxy;
        private final KvClient client;

        Backlog(TestCluster cluster, String name) throws Exception {
            key = name.getBytes(UTF_8);
            node = StoreConnection.open(cluster.address(cluster.follower()));
            clientId = TestCluster.newClientId(node);
            direct = cluster.client();
            watch = direct.watch(WatchQuery.key(key).onlyNew());
            proxy = KvServer.start(this, "127.0.0.1", 0);
            client = KvClient.connect(proxy.address(), Duration.ofMinutes(10));
            passTheProbe();
            for (byte i = 0; i < WRITES; i++) {
                puts.add(client.updateAsync(new Update().put(key, new byte[] {i})));
            }
            relay(request -> request);
        }

        /** A client sends a whole backlog only after a single successor has been applied. */
        private void passTheProbe() throws Exception {
            byte[] other = "hot/probe".getBytes(UTF_8);
            var deletes = List.of(client.deleteAsync(other), client.deleteAsync(other), client.deleteAsync(other));
            relay(request -> request);
            relay(request -> request);
            deletes.forEach(CompletableFuture::join);
        }

        Reply relay(Function<Request, Request> change) throws Exception {
            Call call = calls.take();
            Reply reply = deliver(change.apply(call.request()));
            call.answer().accept(reply.toBuilder().clearSoonerAt().build());
            return reply;
        }

        Reply loseReply() throws Exception {
            Call call = calls.take();
            Reply reply = deliver(call.request());
            assertThat(reply.getSuccessorVersionsCount()).isEqualTo(WRITES - 2);
            call.answer().accept(Failures.reply(reply.getId(), LOST));
            return reply;
        }

        private Reply deliver(Request request) throws Exception {
            return Eventually.present(() -> Optional.of(node.ask(request).join())
                    .filter(reply -> reply.getFailure().getReason() != Reason.UNAVAILABLE));
        }

        void assertAppliedOnceInOrder() throws Exception {
            List<Long> versions = puts.stream().map(put -> put.join().version()).toList();
            direct.delete(key);
            List<WatchEvent> events = new ArrayList<>();
            while (events.size() <= WRITES) {
                events.addAll(watch.next().events());
            }
            assertThat(events.remove(WRITES).kind()).isEqualTo(WatchEvent.Kind.DELETE);
            assertThat(versions).isSorted().doesNotHaveDuplicates();
            assertThat(events).map(WatchEvent::version).isEqualTo(versions);
            IntStream.range(0, WRITES)
                    .forEach(i -> assertThat(events.get(i).value()).containsExactly(i));
        }

        @Override
        public CompletableFuture<HelloReply> hello(HelloRequest request) {
            return CompletableFuture.completedFuture(HelloReply.newBuilder()
                    .setClient(clientId)
                    .addFeatures("ttl")
                    .build());
        }

        @Override
        public void ask(List<Request> requests, Consumer<Reply> answer) {
            requests.forEach(request -> calls.add(new Call(request, answer)));
        }

        @Override
        public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
            return node.snapshot(forwarded);
        }

        @Override
        public void close() throws IOException {
            client.close();
            proxy.close();
            watch.close();
            direct.close();
            node.close();
        }
    }
}
