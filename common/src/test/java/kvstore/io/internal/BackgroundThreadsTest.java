package kvstore.io.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class BackgroundThreadsTest {
    private final Executor threads = BackgroundThreads.named("kvstore-test");

    @Test
    @DisplayName("a task never waits for another task")
    void eachTaskRunsOnItsOwnThread() {
        CountDownLatch bothAreRunning = new CountDownLatch(2);

        CompletableFuture<Boolean> one = CompletableFuture.supplyAsync(() -> meet(bothAreRunning), threads);
        CompletableFuture<Boolean> other = CompletableFuture.supplyAsync(() -> meet(bothAreRunning), threads);

        assertThat(one.join() && other.join()).isTrue();
    }

    @Test
    @DisplayName("the threads neither keep the JVM alive nor retain the application's classes")
    void threadsAreDaemonsWithoutAContextClassLoader() {
        Thread thread =
                CompletableFuture.supplyAsync(Thread::currentThread, threads).join();

        assertThat(thread.getName()).isEqualTo("kvstore-test");
        assertThat(thread.isDaemon()).isTrue();
        assertThat(thread.getContextClassLoader()).isNull();
    }

    @Test
    @DisplayName("an idle thread terminates")
    void idleThreadsTerminate() throws InterruptedException {
        Thread thread =
                CompletableFuture.supplyAsync(Thread::currentThread, threads).join();

        thread.join(TimeUnit.SECONDS.toMillis(30));

        assertThat(thread.isAlive()).isFalse();
    }

    private static boolean meet(CountDownLatch others) {
        others.countDown();
        try {
            return others.await(30, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Test
    void waiterSeesOutOfMemoryOfATaskAndStaysInterrupted() {
        FutureTask<String> task = new FutureTask<>(() -> {
            throw new OutOfMemoryError("no memory");
        });
        BackgroundThreads.named("test").execute(task);
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> BackgroundThreads.resultOf(task)).isInstanceOf(OutOfMemoryError.class);

        assertThat(Thread.interrupted()).isTrue();
    }
}
