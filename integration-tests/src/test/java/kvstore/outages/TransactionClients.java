package kvstore.outages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import kvstore.ConflictException;
import kvstore.net.KvClient;
import kvstore.serializable.ListAppendWorkload;
import kvstore.serializable.Operation;
import kvstore.serializable.Report;
import kvstore.serializable.Serializability;
import kvstore.serializable.Transaction.Outcome;
import kvstore.waiting.Eventually;

/**
 * Clients that run list-append transactions until they are stopped. Every second client has a short timeout, so some
 * commits have an unknown outcome.
 */
final class TransactionClients implements Outages.Clients, Closeable {
    private static final int CLIENTS = 4;
    private static final int SOME_TRANSACTIONS = 30;

    /** The pause between a client's transactions, which leaves CPU to the servers. */
    private static final Duration PAUSE = Duration.ofMillis(10);

    private final Workload.Connector connector;
    private final Duration pause;
    private final ListAppendWorkload workload;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> clients = new ArrayList<>();
    private final AtomicInteger answers = new AtomicInteger();
    private final Deque<IOException> failures = new ConcurrentLinkedDeque<>();
    private volatile boolean stopped;

    /** @param prefix an unused key prefix without a hash tag */
    TransactionClients(String prefix, long seed, Workload.Connector connector) {
        this(prefix, seed, connector, PAUSE);
    }

    /** @param pause the pause between each client's transactions */
    TransactionClients(String prefix, long seed, Workload.Connector connector, Duration pause) {
        this.pause = pause;
        this.connector = connector;
        this.workload = ListAppendWorkload.acrossShards(prefix);
        for (int i = 0; i < CLIENTS; i++) {
            Duration timeout = i % 2 == 0 ? Workload.IMPATIENT : Workload.PATIENT;
            Random random = new Random(seed + i);
            clients.add(threads.submit(() -> run(timeout, random)));
        }
    }

    private void run(Duration timeout, Random random) {
        while (!stopped) {
            try (KvClient client = connector.connect(timeout)) {
                while (!stopped) {
                    runOne(client, random);
                }
            } catch (IOException cannotConnect) {
                failures.add(cannotConnect);
                LockSupport.parkNanos(pause.toNanos());
            }
        }
    }

    /** Keeps the client after a failure, because it knows which nodes are unreachable. */
    private void runOne(KvClient client, Random random) {
        try {
            workload.runOne(client, random);
            answers.incrementAndGet();
        } catch (IOException expectedDuringAnOutage) {
            failures.add(expectedDuringAnOutage);
        }
        LockSupport.parkNanos(pause.toNanos());
    }

    /** Returns once a transaction has written, so that an outage has data to affect. */
    void awaitFirstWrite() throws Exception {
        Eventually.isTrue(() -> workload.history().stream()
                .filter(transaction -> transaction.outcome() == Outcome.COMMITTED)
                .flatMap(transaction -> transaction.operations().stream())
                .anyMatch(Operation.Append.class::isInstance));
    }

    @Override
    public void awaitAnswers() throws IOException, InterruptedException {
        try {
            Workload.awaitAnswers(answers, SOME_TRANSACTIONS, clients);
        } catch (AssertionError e) {
            throw new AssertionError("transactions make no progress; last failure: " + failures.peekLast(), e);
        }
    }

    /** Stops the clients, reads all keys, asserts that the history is strictly serializable, and returns its totals. */
    String check() throws Exception {
        stopped = true;
        for (Future<?> client : clients) {
            Workload.result(client);
        }
        Eventually.isTrue(this::tryReadAll);
        Report report = Serializability.check(workload.history());
        assertThat(report.isValid()).withFailMessage("%s", report).isTrue();
        return "transactions: %s, %d conflicts, %d failed calls"
                .formatted(report.totals(), workload.conflicts(), failures.size());
    }

    /** Returns false if a snapshot was lost, which a leadership transfer can cause even without an outage. */
    private boolean tryReadAll() throws IOException {
        try (KvClient client = connector.connect(Workload.PATIENT)) {
            workload.readAll(client);
            return true;
        } catch (ConflictException lostSnapshot) {
            return false;
        }
    }

    @Override
    public void close() {
        stopped = true;
        threads.shutdownNow();
    }
}
