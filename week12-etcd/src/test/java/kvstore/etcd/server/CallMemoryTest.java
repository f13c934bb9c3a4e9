package kvstore.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.etcd.mvcc.EtcdError;
import org.junit.jupiter.api.Test;

/** The bound on the memory of all calls. */
class CallMemoryTest {
    private static final int LIMIT = 4 << 20;

    private final AtomicLong nanos = new AtomicLong();
    private final CallMemory memory = new CallMemory(LIMIT, nanos::get);
    private final AtomicBoolean isDisconnected = new AtomicBoolean();
    private final CallMemory.Reservation first = memory.open(() -> isDisconnected.set(true));
    private final CallMemory.Reservation second = memory.open(() -> {});

    @Test
    void responseLargerThanTheLimitIsRejectedWithAdvice() throws Exception {
        assertThatThrownBy(() -> first.hold(LIMIT + 1)).hasMessageContaining("read it in pages");
    }

    @Test
    void largeCallIsRejectedWhileAnotherClientIsStillReading() throws Exception {
        first.hold(LIMIT);
        first.awaitClient();

        assertThatThrownBy(() -> second.hold(LIMIT / 2)).hasMessage(EtcdError.TOO_MANY_REQUESTS.text());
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
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(2));

        second.hold(LIMIT);

        assertThat(isDisconnected).isTrue();
    }

    @Test
    void readOfACanceledCallIsAborted() throws Exception {
        first.close();

        assertThatThrownBy(() -> first.read(1)).hasMessage(EtcdError.CANCELED.text());
    }
}
