package kvstore.fork;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("the threads of other tests would count as progress")
@Timeout(60)
class DeadlockDetectorTest {
    private final CompletableFuture<Boolean> finished = new CompletableFuture<>();
    private final Thread test = new Thread(finished::join);
    private final DeadlockDetector detector = new DeadlockDetector(test);

    @AfterEach
    void endThreads() {
        finished.complete(true);
    }

    @Test
    void runnableThreadCountsAsProgress() {
        test.start();
        awaitIdle();

        new Thread(this::spin).start();

        assertThat(new int[] {detector.sample(), detector.sample()}).containsOnly(0);
    }

    @Test
    void threadThatRanBetweenTwoSamplesCountsAsProgress() {
        Semaphore work = new Semaphore(0);
        Thread worker = new Thread(() -> {
            work.acquireUninterruptibly();
            finished.join();
        });
        test.start();
        worker.start();
        awaitIdle();

        work.release();
        while (work.availablePermits() > 0 || worker.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }

        assertThat(detector.sample()).isZero();
    }

    private void spin() {
        while (!finished.isDone()) {
            Thread.onSpinWait();
        }
    }

    private void awaitIdle() {
        while (detector.sample() < 3) {
            assertThat(Thread.interrupted()).as("timed out").isFalse();
        }
    }
}
