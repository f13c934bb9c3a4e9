package kvstore.outages;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import kvstore.history.Call;
import kvstore.history.History;
import kvstore.history.Notification;
import kvstore.history.Request;
import kvstore.net.KvClient;

/**
 * Clients and watchers on a few keys. Every second client has a short timeout, so some requests have an unknown
 * outcome.
 */
final class Workload implements Outages.Clients, Closeable {
    private static final int CLIENTS = 6;
    private static final int WATCHERS = 2;
    private static final int SOME_CALLS = 300;
    static final Duration IMPATIENT = Duration.ofMillis(700);
    static final Duration PATIENT = Duration.ofSeconds(60);
    private static final long TIMEOUT_SECONDS = 120;

    /** The pause between a client's calls, which leaves CPU to the nodes. */
    private static final Duration PAUSE = Duration.ofMillis(3);

    private final Connector connector;
    private final String prefix;
    private final Duration pause;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final KvClient patient;
    private final List<RecordingWatcher> watchers = new ArrayList<>();
    private final List<Future<List<Notification>>> watching = new ArrayList<>();
    private final List<Future<List<Call>>> working = new ArrayList<>();
    private final AtomicInteger answers = new AtomicInteger();
    private volatile boolean enough;

    /** Makes clients of the cluster. */
    @FunctionalInterface
    interface Connector {
        /**
         * Connects a client.
         *
         * @param timeout how long a request is retried before it fails
         */
        KvClient connect(Duration timeout) throws IOException;
    }

    /**
     * Starts the workload.
     *
     * @param name an unused key prefix
     * @param watching creates the watching clients
     */
    Workload(String name, long seed, Connector connector, Connector watching) throws IOException {
        this(name, seed, connector, watching, PAUSE);
    }

    /** @param pause the pause between each client's calls */
    Workload(String name, long seed, Connector connector, Connector watching, Duration pause) throws IOException {
        this.connector = connector;
        this.pause = pause;
        this.prefix = "{" + name + "}";
        this.patient = watching.connect(PATIENT);
        for (int i = 1; i <= WATCHERS; i++) {
            Random random = new Random(seed - i);
            RecordingWatcher watcher = new RecordingWatcher("watcher " + i, patient, prefix, last(), random);
            watchers.add(watcher);
            this.watching.add(threads.submit(watcher));
        }
        for (int i = 1; i <= CLIENTS; i++) {
            String client = "client " + i;
            Duration timeout = i % 2 == 0 ? IMPATIENT : PATIENT;
            Random random = new Random(seed + i);
            working.add(threads.submit(() -> work(client, timeout, random)));
        }
    }

    private String last() {
        return prefix + "end";
    }

    private List<Call> work(String name, Duration timeout, Random random) throws IOException {
        List<Call> calls = new ArrayList<>();
        int lives = 0;
        while (!enough) {
            try (KvClient store = connector.connect(timeout)) {
                RecordingClient client = new RecordingClient(name, store);
                String values = name.substring(name.length() - 1) + "." + ++lives;
                RandomRequests requests = new RandomRequests(client, prefix, values, random);
                work(client, requests);
                calls.addAll(client.calls());
            } catch (IOException e) {
                if (timeout.equals(PATIENT)) {
                    throw e;
                }
            }
        }
        return calls;
    }

    private void work(RecordingClient client, RandomRequests requests) {
        while (!enough) {
            int before = client.calls().size();
            requests.next();
            for (Call call : client.calls().subList(before, client.calls().size())) {
                if (call.outcome() != Call.Outcome.UNKNOWN) { // clients also advance by timing out
                    answers.incrementAndGet();
                }
            }
            LockSupport.parkNanos(pause.toNanos());
        }
    }

    @Override
    public void awaitAnswers() throws IOException, InterruptedException {
        awaitAnswers(answers, SOME_CALLS, working);
    }

    /** Returns when the count of answers has grown by {@code more}. Throws if a client fails first. */
    static void awaitAnswers(AtomicInteger answers, int more, List<? extends Future<?>> working)
            throws IOException, InterruptedException {
        int some = answers.get() + more;
        long started = System.nanoTime();
        while (answers.get() < some) {
            for (Future<?> client : working) {
                if (client.isDone()) {
                    result(client); // it only ends early by failing, so this rethrows
                }
            }
            if (System.nanoTime() - started > TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS)) {
                throw new AssertionError("the clients get no answers any more");
            }
            TimeUnit.MILLISECONDS.sleep(5);
        }
    }

    /** Stops the workload and returns the recorded history. */
    History end() throws IOException, InterruptedException {
        enough = true;
        List<Call> calls = new ArrayList<>();
        for (Future<List<Call>> client : working) {
            calls.addAll(result(client));
        }
        RecordingClient end = new RecordingClient("the end", patient);
        end.ask(Request.put(last(), "end"));
        calls.addAll(end.calls());
        List<List<Notification>> heard = new ArrayList<>();
        for (Future<List<Notification>> watcher : watching) {
            heard.add(result(watcher));
        }
        return new History(calls, heard);
    }

    static <T> T result(Future<T> work) throws IOException, InterruptedException {
        try {
            return work.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException("a client has failed: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new IOException("a client or a watcher does not end", e);
        }
    }

    @Override
    public void close() {
        enough = true;
        watchers.forEach(RecordingWatcher::close);
        patient.close();
        threads.shutdownNow();
    }
}
