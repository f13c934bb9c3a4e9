package kvstore.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.net.link.Lease;
import kvstore.net.link.Leases;
import kvstore.net.link.LimitLog;
import kvstore.net.link.MemoryBudget;
import kvstore.net.link.Workers;
import org.junit.jupiter.api.Test;

/** The bound on the memory of all calls. */
class CallMemoryTest {
    private static final int LIMIT = 64 << 20;

    private final AtomicLong nanos = new AtomicLong();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Leases leases = new Leases(new MemoryBudget(LIMIT, tick -> {}, new LimitLog(warning -> {})));
    private final CallMemory memory = new CallMemory(LIMIT, leases, nanos::get, new LimitLog(warnings::add));
    private final AtomicBoolean isDisconnected = new AtomicBoolean();
    private final CallMemory.Reservation first = memory.open(() -> isDisconnected.set(true));
    private final CallMemory.Reservation second = memory.open(() -> {});

    private static CompletableFuture<Long> read(CallMemory.Reservation call, long bytes) {
        return call.runOrQueue(
                () -> {
                    call.hold(bytes);
                    return bytes;
                },
                Runnable::run);
    }

    private CompletableFuture<Long> read(long bytes) {
        return read(memory.open(() -> {}), bytes);
    }

    private void sendUnreadResponse(long bytes) {
        assertThat(read(first, bytes)).isCompleted();
        first.awaitClient();
    }

    private void elapse(Duration time) {
        nanos.addAndGet(time.toNanos());
        memory.reclaim();
    }

    @Test
    void responseLargerThanTheLimitIsRejectedWithAdvice() throws Exception {
        assertThatThrownBy(() -> first.hold(LIMIT + 1)).hasMessageContaining("read it in pages");
    }

    @Test
    void largeCallIsRejectedWhileAnotherClientIsStillReading() throws Exception {
        first.hold(LIMIT);
        first.awaitClient();

        assertThatThrownBy(() -> second.hold(LIMIT / 2)).hasMessage(EtcdError.TOO_MANY_REQUESTS.text());
        assertThat(warnings).singleElement().asString().contains("request was rejected");
        assertThat(isDisconnected).isFalse();
    }

    @Test
    void smallCallIsNotDelayedByLargeOnes() throws Exception {
        first.hold(LIMIT);

        second.hold(1_000);

        assertThat(isDisconnected).isFalse();
    }

    @Test
    void clientThatStoppedReadingIsDisconnectedWhenItsMemoryIsNeeded() throws Exception {
        first.hold(LIMIT);
        first.awaitClient();
        assertThatThrownBy(() -> second.hold(LIMIT)).hasMessage(EtcdError.TOO_MANY_REQUESTS.text());

        elapse(CallMemory.STALL_TIMEOUT);

        assertThat(isDisconnected).isTrue();
    }

    @Test
    void stalledClientStaysWhileItsMemoryIsNotNeeded() {
        sendUnreadResponse(LIMIT);

        elapse(CallMemory.STALL_TIMEOUT);

        assertThat(isDisconnected).isFalse();
    }

    @Test
    void memoryOfAStalledClientIsReusedOnlyAfterTheTransportHasFreedIt() {
        sendUnreadResponse(LIMIT);
        CompletableFuture<Long> waiting = read(LIMIT);

        elapse(CallMemory.STALL_TIMEOUT);
        assertThat(isDisconnected).isTrue();
        assertThat(waiting).isNotDone();
        first.close();

        assertThat(waiting).isCompleted();
    }

    @Test
    void readBehindAVerySlowClientTimesOut() {
        sendUnreadResponse(LIMIT);
        CompletableFuture<Long> waiting = read(LIMIT);

        for (int i = 0; i < CallMemory.QUEUE_TIMEOUT.toSeconds(); i++) {
            first.recordProgress();
            elapse(Duration.ofSeconds(1));
        }

        assertThat(isDisconnected).isFalse();
        assertThatThrownBy(() -> waiting.getNow(0L)).hasMessageContaining(EtcdError.TOO_MANY_REQUESTS.text());
    }

    @Test
    void largeReadWaitsForAnEarlierOneUntilThatIsCanceled() {
        sendUnreadResponse(LIMIT / 2);
        CompletableFuture<Long> earlier = read(second, LIMIT);
        CompletableFuture<Long> later = read(LIMIT / 4);
        assertThat(later).isNotDone();

        second.close();

        assertThat(earlier).isCompletedExceptionally();
        assertThat(later).isCompleted();
    }

    @Test
    void getsAndWritesOfLargeValuesPassQueuedReads() {
        sendUnreadResponse(LIMIT);
        assertThat(read(LIMIT)).isNotDone();

        second.hold(3 << 20);

        assertThat(read(1 << 20)).isCompleted();
    }

    @Test
    void queuedRequestsCannotExhaustTheMemory() {
        sendUnreadResponse(LIMIT);
        second.hold(LIMIT / 8 + 1);

        assertThatThrownBy(() -> read(second, LIMIT / 2).getNow(0L)).hasMessage(EtcdError.TOO_MANY_REQUESTS.text());
    }

    @Test
    void concurrentReadsOfUnknownSizeAllCompleteWithinTheLimit() throws Exception {
        ExecutorService threads = Workers.few("reads");
        AtomicLong responseBytes = new AtomicLong();
        List<CompletableFuture<Void>> reads = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            CallMemory.Reservation call = memory.open(() -> {});
            call.hold(1_000);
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
    void manySmallResponsesLeaveABoundedReserveForWrites() {
        List<CompletableFuture<Long>> reads =
                Stream.generate(() -> read(LIMIT / 512)).limit(1_000).toList();
        assertThat(reads.get(999)).isNotDone();

        first.hold(LIMIT / 4);

        assertThatThrownBy(() -> second.hold(1)).hasMessage(EtcdError.TOO_MANY_REQUESTS.text());
    }

    @Test
    void largeReadAndRequestsOfOtherProtocolsTakeTurns() {
        Lease earlier = leases.forWork();
        earlier.hold(LIMIT);
        CallMemory.Reservation call = memory.open(() -> {});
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
        memory.reclaim();
        assertThat(read).isCompletedWithValue(true);
        assertThat(laterHasRun).isFalse();

        call.close();
        assertThat(laterHasRun).isTrue();
    }
}
