package kvstore.outages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import kvstore.cluster.recipes.Lease;
import kvstore.cluster.recipes.Lock;
import kvstore.net.ClusterStore;
import kvstore.nodes.ProcessCluster;

/**
 * Clients that compete for one lock. Occasionally the holder fails, and the next one must wait for the TTL to expire.
 */
final class LockUsers implements Outages.Clients, AutoCloseable {
    private static final int PROGRAMS = 4;
    private static final Duration TIME_TO_LIVE = Duration.ofSeconds(3);
    private static final Duration PATIENT = Duration.ofSeconds(90);
    private static final int LOCKS_IN_A_LIFE = 10;
    private static final long TIMEOUT_SECONDS = 120;

    private final ProcessCluster cluster;
    private final byte[] name;
    private final ExecutorService threads = Executors.newFixedThreadPool(PROGRAMS);
    private final List<Future<?>> programs = new ArrayList<>();
    private final AtomicReference<Lease> last = new AtomicReference<>();
    private final AtomicInteger taken = new AtomicInteger();
    private volatile boolean enough;

    LockUsers(ProcessCluster cluster, String name) {
        this.cluster = cluster;
        this.name = name.getBytes(UTF_8);
        for (int program = 0; program < PROGRAMS; program++) {
            programs.add(threads.submit(this::takeAndGiveFree));
        }
    }

    private int takeAndGiveFree() throws IOException, InterruptedException {
        int count = 0;
        while (!enough) {
            try (ClusterStore store = cluster.client(PATIENT)) {
                Lock lock = new Lock(store, name);
                for (int i = 0; i < LOCKS_IN_A_LIFE; i++) {
                    try (Lease lease = lock.take(name, TIME_TO_LIVE)) {
                        check(lease);
                    }
                    count++;
                }
                check(lock.take(name, TIME_TO_LIVE));
            } // closing the client while it holds the lock simulates a crash
        }
        return count;
    }

    private void check(Lease lease) {
        taken.incrementAndGet();
        Lease other = last.getAndSet(lease);
        if (other != null) {
            Lease older = other.token() < lease.token() ? other : lease;
            assertThat(other.token()).isNotEqualTo(lease.token());
            assertThat(older.isHeld()).as("Rule 16: two have the lock").isFalse();
        }
    }

    /** Returns when the lock has changed hands a few times more. */
    @Override
    public void awaitAnswers() throws IOException, InterruptedException {
        int some = taken.get() + 2 * PROGRAMS;
        long started = System.nanoTime();
        while (taken.get() < some) {
            for (Future<?> program : programs) {
                if (program.isDone()) {
                    result(program); // it only ends early by failing, so this rethrows
                }
            }
            if (System.nanoTime() - started > TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS)) {
                throw new AssertionError("nobody gets the lock any more");
            }
            TimeUnit.MILLISECONDS.sleep(5);
        }
    }

    /** Stops the clients and returns the number of lock acquisitions. */
    int end() throws IOException, InterruptedException {
        enough = true;
        for (Future<?> program : programs) {
            result(program);
        }
        return taken.get();
    }

    private static void result(Future<?> program) throws IOException, InterruptedException {
        try {
            program.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException("a program with the lock has failed: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new IOException("a program does not get the lock", e);
        }
    }

    @Override
    public void close() {
        enough = true;
        threads.shutdownNow();
    }
}
