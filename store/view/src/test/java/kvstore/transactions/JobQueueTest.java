package kvstore.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.transactions.JobQueue.Job;
import kvstore.view.KeySpace;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JobQueueTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private volatile Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private final KeyValueStore store;
    private final JobQueue queue;

    JobQueueTest() throws IOException {
        store = StorageEngine.named("leveled")
                .open(Path.of("jobs"), StoreOptions.inMemory().withClock(() -> now));
        queue = new JobQueue(store, KeySpace.named("jobs"));
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void aJobWhoseLeaseHasEndedGoesToAnotherWorkerAndOnlyThatOneFinishesIt() throws IOException {
        queue.add("mail");
        Job first = queue.take(MINUTE).orElseThrow();
        assertThat(queue.take(MINUTE)).isEmpty();

        now = now.plus(MINUTE);
        Job second = queue.take(MINUTE).orElseThrow();

        assertThat(second.attempt()).isEqualTo(2);
        assertThat(queue.retry(first, MINUTE)).isFalse();
        assertThat(queue.finish(first)).isFalse();
        assertThat(queue.finish(second)).isTrue();
    }

    @Test
    void aRetriedJobWaitsForItsDelay() throws IOException {
        queue.add("mail");
        assertThat(queue.retry(queue.take(Duration.ofHours(1)).orElseThrow(), MINUTE))
                .isTrue();
        assertThat(queue.take(MINUTE)).isEmpty();

        now = now.plus(MINUTE);

        assertThat(queue.take(MINUTE).map(Job::payload)).contains("mail");
    }

    @Test
    void concurrentWorkersThatFailEachJobOnceFinishEachExactlyOnce() throws Exception {
        List<String> payloads = IntStream.range(0, 300).mapToObj(i -> "job" + i).toList();
        for (String payload : payloads) {
            queue.add(payload);
        }
        Queue<String> finished = new ConcurrentLinkedQueue<>();
        Callable<Boolean> worker = () -> {
            for (Optional<Job> next = queue.take(MINUTE); next.isPresent(); next = queue.take(MINUTE)) {
                Job job = next.get();
                if (job.attempt() == 1) {
                    assertThat(queue.retry(job, Duration.ZERO)).isTrue();
                } else if (queue.finish(job)) {
                    finished.add(job.payload());
                }
            }
            return true;
        };

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Boolean> each : threads.invokeAll(Collections.nCopies(8, worker))) {
                each.get();
            }
        }

        assertThat(finished).containsExactlyInAnyOrderElementsOf(payloads);
    }
}
