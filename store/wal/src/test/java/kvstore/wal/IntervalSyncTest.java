package kvstore.wal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class IntervalSyncTest {
    private static final Set<Thread.State> RESTING = Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING);

    private final FailureLatch latch = new FailureLatch();
    private final List<IntervalSync> begun = new ArrayList<>();

    @AfterEach
    void stop() {
        begun.forEach(IntervalSync::close);
    }

    @Test
    void writesAreFsyncedInTheBackground() throws IOException {
        LogHarness log = LogHarness.begin().batch("a=1");

        begin(latch, log.writer::force);

        CommitterHarness.await("the force", () -> log.writer.syncedTo() == 1);
        assertThat(log.disk.history().pendingAfter(log.disk.operationCount())).isEmpty();
        assertThat(latch.failed()).isFalse();
    }

    @Test
    void failedFsyncStopsAllWrites() {
        AtomicReference<Thread> background = new AtomicReference<>();

        begin(latch, () -> {
            background.set(Thread.currentThread());
            throw new IOException("the disk is on fire");
        });

        awaitEndOfRound(background);
        assertThat(latch.failed()).isTrue();
    }

    @Test
    void errorDuringFsyncStopsAllWrites() {
        AtomicReference<Thread> background = new AtomicReference<>();

        begin(latch, () -> {
            background.set(Thread.currentThread());
            throw new OutOfMemoryError("no heap");
        });

        awaitEndOfRound(background);
        assertThat(latch.failed()).isTrue();
    }

    @Test
    void noFsyncFollowsAFailure() {
        latch.fail(new IOException("the disk is on fire"));
        AtomicInteger forces = new AtomicInteger();
        AtomicInteger otherForces = new AtomicInteger();

        begin(latch, forces::incrementAndGet);
        begin(new FailureLatch(), otherForces::incrementAndGet);

        CommitterHarness.await("two rounds of the other", () -> otherForces.get() >= 2);
        assertThat(forces).hasValue(0);
    }

    /** Waits until the sync thread is idle again, at which point all effects of its round are visible. */
    private static void awaitEndOfRound(AtomicReference<Thread> background) {
        CommitterHarness.await("the end of a round", () -> {
            Thread thread = background.get();
            return thread != null && RESTING.contains(thread.getState());
        });
    }

    private void begin(FailureLatch stoppedBy, Committer.Action force) {
        begun.add(new IntervalSync(stoppedBy, force));
    }
}
