package kvstore.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.net.link.LimitLog;
import kvstore.net.link.Workers;
import kvstore.net.memory.Lease;
import kvstore.net.memory.Leases;
import kvstore.net.memory.MemoryBudget;
import org.junit.jupiter.api.Test;

/** How reads share the memory budget. */
class ResponseMemoryTest {
    private static final int LIMIT = 64 << 20;
    private static final int STALL_SECONDS = 6;

    private final Queue<Runnable> ticks = new ArrayDeque<>();
    private final LimitLog log = new LimitLog(warning -> {});
    private final Leases leases = new Leases(new MemoryBudget(LIMIT + Lease.GRANULE_BYTES, ticks::add, log));
    private final AtomicBoolean isDisconnected = new AtomicBoolean();
    private final ResponseMemory first = new ResponseMemory(leases, () -> isDisconnected.set(true), log);
    private final ResponseMemory second = open();

    private ResponseMemory open() {
        return new ResponseMemory(leases, () -> {}, log);
    }

    private static CompletableFuture<Long> read(ResponseMemory call, long bytes) {
        return call.runOrQueue(
                () -> {
                    call.hold(bytes);
                    return bytes;
                },
                Runnable::run);
    }

    private CompletableFuture<Long> read(long bytes) {
        return read(open(), bytes);
    }

    private void sendUnreadResponse(long bytes) {
        assertThat(read(first, bytes)).isCompleted();
        first.awaitClient();
    }

    private void elapse(int seconds) {
        for (int i = 0; i < seconds * MemoryBudget.TICKS_PER_SECOND && !ticks.isEmpty(); i++) {
            ticks.remove().run();
        }
    }

    @Test
    void responseLargerThanTheLimitIsRejectedWithAdvice() throws Exception {
        assertThatThrownBy(() -> first.hold(LIMIT + 1)).hasMessageContaining("read it in pages");
    }

    @Test
    void smallCallIsNotDelayedByLargeOnes() throws Exception {
        first.hold(LIMIT);

        second.hold(1_000);

        assertThat(isDisconnected).isFalse();
    }

    @Test
    void stalledClientStaysWhileItsMemoryIsNotNeeded() {
        sendUnreadResponse(LIMIT);

        elapse(STALL_SECONDS);

        assertThat(isDisconnected).isFalse();
    }

    @Test
    void memoryOfAStalledClientIsReusedOnlyAfterTheTransportHasFreedIt() {
        sendUnreadResponse(LIMIT);
        CompletableFuture<Long> waiting = read(LIMIT);

        elapse(STALL_SECONDS);
        assertThat(isDisconnected).isTrue();
        assertThat(waiting).isNotDone();
        first.close();

        assertThat(waiting).isCompleted();
    }

    @Test
    void readWaitsForAClientThatIsStillReading() {
        sendUnreadResponse(LIMIT);
        CompletableFuture<Long> waiting = read(LIMIT);

        for (int i = 0; i < 2 * STALL_SECONDS; i++) {
            first.recordProgress();
            elapse(1);
        }

        assertThat(isDisconnected).isFalse();
        assertThat(waiting).isNotDone();
    }

    @Test
    void largeReadWaitsForAnEarlierOneUntilThatIsCanceled() {
        sendUnreadResponse(LIMIT / 2);
        CompletableFuture<Long> earlier = read(second, LIMIT);
        CompletableFuture<Long> later = read(LIMIT / 4);
        assertThat(later).isNotDone();

        second.close();

        assertThat(earlier).isNotDone();
        assertThat(later).isCompleted();
    }

    @Test
    void concurrentReadsOfUnknownSizeAllCompleteWithinTheLimit() throws Exception {
        ExecutorService threads = Workers.few("reads");
        AtomicLong responseBytes = new AtomicLong();
        List<CompletableFuture<Void>> reads = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            ResponseMemory call = open();
            long steps = 1023 - 4L * i;
            Supplier<Long> growing = () -> {
                for (long step = 0; step < steps; step++) {
                    call.hold(LIMIT / 1024);
                }
                assertThat(responseBytes.addAndGet(steps * LIMIT / 1024)).isLessThanOrEqualTo(LIMIT);
                return steps * LIMIT / 1024;
            };
            reads.add(CompletableFuture.completedFuture(growing)
                    .thenComposeAsync(read -> call.runOrQueue(read, threads), threads)
                    .thenAcceptAsync(
                            bytes -> {
                                responseBytes.addAndGet(-bytes);
                                call.close();
                            },
                            threads));
        }

        try {
            for (CompletableFuture<Void> read : reads) {
                read.get(1, TimeUnit.MINUTES);
            }
        } finally {
            Workers.close(threads);
        }
    }

    @Test
    void readOfACanceledCallIsAborted() throws Exception {
        first.close();

        assertThatThrownBy(() -> first.read(1)).hasMessage(EtcdError.CANCELED.text());
    }

    @Test
    void manySmallUnreadResponsesAreBounded() {
        List<CompletableFuture<Long>> reads =
                Stream.generate(() -> read(4_000)).limit(10_000).toList();

        assertThat(reads.getFirst()).isCompleted();
        assertThat(reads.getLast()).isNotDone();
    }

    @Test
    void tinyResponseIsNotCounted() {
        assertThat(read(1_000)).isCompleted();

        assertThat(leases.budget().usedBytes()).isZero();
    }

    @Test
    void largeReadAndRequestsOfOtherProtocolsTakeTurns() {
        Lease earlier = leases.forWork();
        earlier.hold(LIMIT / 2);
        ResponseMemory call = open();
        AtomicBoolean laterHasRun = new AtomicBoolean();

        var read = call.runOrQueue(
                () -> {
                    call.hold(LIMIT);
                    return true;
                },
                Runnable::run);
        leases.forWork().await(LIMIT, () -> laterHasRun.set(true));
        assertThat(read).isNotDone();

        earlier.close();
        assertThat(read).isCompletedWithValue(true);
        assertThat(laterHasRun).isFalse();

        call.close();
        assertThat(laterHasRun).isTrue();
    }
}
