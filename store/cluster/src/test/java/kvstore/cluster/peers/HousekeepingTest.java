package kvstore.cluster.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;

@LongTest
class HousekeepingTest {
    @Test
    void workThatKeepsFailingIsTriedAgainAndLoggedOnce() throws Exception {
        CountDownLatch attempts = new CountDownLatch(3);
        List<String> logged = new CopyOnWriteArrayList<>();
        try (Housekeeping housekeeping = new Housekeeping(logged::add)) {
            housekeeping.repeat("the log grows", () -> {
                attempts.countDown();
                throw new IOException("no space left");
            });

            assertThat(attempts.await(1, TimeUnit.MINUTES))
                    .as("tried three times")
                    .isTrue();
        }
        assertThat(logged).containsExactly("the log grows: no space left");
    }

    @Test
    void blockedTaskDoesNotStopTheOthers() throws Exception {
        CompletableFuture<Boolean> recovered = new CompletableFuture<>();
        AtomicInteger runs = new AtomicInteger();
        try (Housekeeping housekeeping = new Housekeeping(reason -> {})) {
            for (int i = 0; i < 2; i++) {
                housekeeping.repeat("the log grows", () -> {
                    if (runs.get() >= 2) { // the first runs have workers of their own
                        recovered.join();
                    }
                });
            }
            housekeeping.repeat("the leader stays", runs::incrementAndGet);

            Eventually.isTrue(() -> runs.get() >= 5);
        } finally {
            recovered.complete(true);
        }
    }

    @Test
    void taskThatIsTriggeredWhileItRunsStartsAgainOnlyAfterwards() throws Exception {
        CompletableFuture<Boolean> recovered = new CompletableFuture<>();
        AtomicInteger starts = new AtomicInteger();
        AtomicInteger periods = new AtomicInteger();
        try (Housekeeping housekeeping = new Housekeeping(reason -> {})) {
            Runnable trigger = housekeeping.repeat("the log grows", () -> {
                starts.incrementAndGet();
                recovered.join();
            });
            Eventually.isTrue(() -> starts.get() == 1);

            trigger.run();
            housekeeping.repeat("cannot count", periods::incrementAndGet);
            Eventually.isTrue(() -> periods.get() >= 3);

            assertThat(starts).hasValue(1);
            recovered.complete(true);
            Eventually.isTrue(() -> starts.get() > 1);
        } finally {
            recovered.complete(true);
        }
    }

    @Test
    void tasksContinueAfterTransientOutOfMemory() throws Exception {
        CountDownLatch attempts = new CountDownLatch(3);
        try (Housekeeping housekeeping = new Housekeeping(reason -> {})) {
            housekeeping.repeat("the log grows", () -> {
                attempts.countDown();
                throw new OutOfMemoryError("unable to create native thread");
            });

            assertThat(attempts.await(1, TimeUnit.MINUTES))
                    .as("tried three times")
                    .isTrue();
        }
    }
}
