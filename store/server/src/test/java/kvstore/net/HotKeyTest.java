package kvstore.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Successor;
import kvstore.net.v1.Written;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The requests in which a client sends the waiting writes of one key to a cluster. The test supplies each reply. */
@Timeout(300)
class HotKeyTest {
    private static final byte[] KEY = {'k'};
    private static final Failure LOST = Failure.newBuilder()
            .setReason(Reason.UNAVAILABLE)
            .setMaybeApplied(true)
            .build();
    private static final Failure FULL = Failures.of(Reason.DISK_FULL, "full");

    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final KvServer server = KvServer.start(new Node(), "127.0.0.1", 0);
    private final KvClient client = KvClient.connect(server.address(), Duration.ofMinutes(2));

    /** Subtracted from all write numbers, so that those of each test start at 1. */
    private long earlierWrites;

    HotKeyTest() throws IOException {}

    @BeforeEach
    void passTheProbe() throws InterruptedException {
        var puts = Stream.generate(() -> client.deleteAsync(new byte[] {'p'}))
                .limit(3)
                .toList();
        expect(1).acknowledge(1);
        expect(2, 3).acknowledge(2, 3L);
        puts.get(2).join();
        earlierWrites = 3;
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
    }

    @Test
    void waitingWritesShareARequestAndGetTheirOwnVersions() throws Exception {
        var puts = backlog(3);

        expect(2, 3, 4).acknowledge(20, 30L, 40L);

        assertThat(puts).map(put -> put.join().version()).containsExactly(20L, 30L, 40L);
        var _ = put(1);
        assertThat(expect(5).request().getWrite().getWaitingFrom()).isEqualTo(earlierWrites + 5);
    }

    @Test
    void leaderThatAppliesNoSuccessorGetsEachWriteUnderItsNumberAndNotTheWholeBacklog() throws Exception {
        backlog(7);

        expect(2, 3, 4, 5, 6, 7, 8).acknowledge(20);
        expect(3, 4).acknowledge(30);
        expect(4, 5).acknowledge(40, 50L);

        expect(6, 7, 8);
    }

    @Test
    void writeAfterACanceledSuccessorFencesItOff() throws Exception {
        var puts = backlog(3);
        Call first = expect(2, 3, 4);

        puts.get(1).cancel(false);
        first.fail(LOST);

        expect(2).acknowledge(20);
        Call last = expect(4);
        assertThat(last.request().getWrite().getWaitingFrom()).isEqualTo(earlierWrites + 4);
        last.acknowledge(40);
        assertThat(puts.get(2).join().version()).isEqualTo(40);
    }

    @Test
    void laterRequestAlsoStopsBeforeACanceledSuccessor() throws Exception {
        var puts = backlog(4);
        Call first = expect(2, 3, 4, 5);

        puts.get(2).cancel(false);
        puts.get(0).cancel(false);
        first.fail(LOST);

        expect(3).acknowledge(30);
        assertThat(expect(5).request().getWrite().getWaitingFrom()).isEqualTo(earlierWrites + 5);
    }

    @Test
    void replyToAnAbandonedWriteCompletesItsSuccessors() throws Exception {
        var puts = backlog(4);
        Call first = expect(2, 3, 4, 5);

        puts.get(0).cancel(false);
        puts.get(1).cancel(false);
        var _ = List.of(put(1), put(1), put(1));
        first.acknowledge(20, 30L, 40L, 50L);

        expect(6, 7, 8);
        assertThat(puts.subList(2, 4)).map(put -> put.join().version()).containsExactly(40L, 50L);
    }

    @Test
    void lateReplyToAnAbandonedProbeEndsTheProbing() throws Exception {
        var puts = backlog(8);
        expect(2, 3, 4, 5, 6, 7, 8, 9).acknowledge(20);
        Call abandoned = expect(3, 4);
        puts.subList(1, 3).forEach(put -> put.cancel(false));
        expect(5, 6);

        abandoned.acknowledge(30, 40L);
        var roundTrip = client.deleteAsync(new byte[] {'p'});
        expect(10).acknowledge(100);
        roundTrip.join();
        puts.subList(3, 5).forEach(put -> put.cancel(false));

        expect(7, 8, 9);
    }

    @Test
    void rejectionFailsOnlyTheFirstWrite() throws Exception {
        var puts = backlog(3);

        expect(2, 3, 4).fail(FULL);
        expect(3, 4).fail(FULL);
        expect(4).acknowledge(40);

        assertFails(puts.get(0), Reason.DISK_FULL);
        assertFails(puts.get(1), Reason.DISK_FULL);
        assertThat(puts.get(2).join().version()).isEqualTo(40);
    }

    @Test
    void successorStaysInDoubtAfterALostReply() throws Exception {
        var puts = backlog(2);

        expect(2, 3).fail(LOST);
        expect(2, 3).acknowledge(20);
        expect(3).fail(FULL);

        assertFails(puts.get(1), Reason.FAILED);
    }

    @Test
    void successorOfACanceledWriteIsResentAndInDoubt() throws Exception {
        var puts = backlog(2);
        Call first = expect(2, 3);

        puts.get(0).cancel(false);
        first.fail(LOST);
        expect(3).fail(FULL);

        assertFails(puts.get(1), Reason.FAILED);
    }

    @Test
    void writesOfAnExpiredSessionGetNewNumbersInOrder() throws Exception {
        var puts = backlog(2);
        Failure expired = Failures.of(Reason.CLIENT_FORGOTTEN, "expired");

        expect(2, 3).fail(expired);
        expect(4).acknowledge(20);
        expect(3).fail(expired);
        expect(5).acknowledge(30);

        assertThat(puts).map(put -> put.join().version()).containsExactly(20L, 30L);
    }

    @Test
    void largeWriteGetsItsOwnRequestAndIsNotOvertaken() throws Exception {
        var _ = List.of(put(1), put(1), put(1), put(1 << 20), put(1));

        expect(1).acknowledge(10);
        expect(2, 3).acknowledge(20, 30L);

        assertThat(expect(4).request().getSerializedSize()).isGreaterThan(1 << 20);
    }

    @Test
    void batchGetsItsOwnRequestAndIsNotOvertaken() throws Exception {
        WriteBatch batch = new WriteBatch().delete(KEY).delete(new byte[] {'x'});
        var _ = List.of(put(1), put(1), client.deleteAsync(KEY), client.writeAsync(batch), put(1));

        expect(1).acknowledge(10);
        expect(2, 3).acknowledge(20, 30L);

        assertThat(expect(4).request().getWrite().getChangesCount()).isEqualTo(2);
    }

    /** Returns writes that have waited for write number 1. */
    private List<CompletableFuture<UpdateResult>> backlog(int size) throws InterruptedException {
        var puts = Stream.generate(() -> put(1)).limit(size + 1L).toList();
        expect(1).acknowledge(10);
        return puts.subList(1, puts.size());
    }

    private CompletableFuture<UpdateResult> put(int valueBytes) {
        return client.updateAsync(new Update().put(KEY, new byte[valueBytes]));
    }

    /** Returns the next request, which must have the writes with these numbers. */
    private Call expect(long... numbers) throws InterruptedException {
        Call call = calls.take();
        LongStream first = LongStream.of(call.request().getWrite().getNumber());
        LongStream successors = call.request().getSuccessorsList().stream().mapToLong(Successor::getNumber);
        assertThat(LongStream.concat(first, successors)
                        .map(number -> number - earlierWrites)
                        .toArray())
                .containsExactly(numbers);
        return call;
    }

    private static void assertFails(CompletableFuture<?> write, Reason reason) {
        assertThatThrownBy(write::join)
                .cause()
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }

    private record Call(Request request, Consumer<Reply> answer) {
        void acknowledge(long version, Long... successorVersions) {
            answer.accept(Reply.newBuilder()
                    .setId(request.getId())
                    .setWritten(Written.newBuilder().setVersion(version))
                    .addAllSuccessorVersions(List.of(successorVersions))
                    .build());
        }

        void fail(Failure failure) {
            answer.accept(Failures.reply(request.getId(), failure));
        }
    }

    private final class Node implements StoreService {
        private final AtomicInteger clients = new AtomicInteger();

        @Override
        public CompletableFuture<HelloReply> hello(HelloRequest request) {
            long id = request.getClient() == 0 ? clients.incrementAndGet() : request.getClient();
            return CompletableFuture.completedFuture(
                    HelloReply.newBuilder().setClient(id).addFeatures("ttl").build());
        }

        @Override
        public void ask(List<Request> requests, Consumer<Reply> answer) {
            requests.forEach(request -> calls.add(new Call(request, answer)));
        }

        @Override
        public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
            throw new AssertionError("only writes are expected");
        }
    }
}
