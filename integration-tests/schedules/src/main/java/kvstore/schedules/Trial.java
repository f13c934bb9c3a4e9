package kvstore.schedules;

import static kvstore.lab.Entries.bytes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.StoreResources;
import kvstore.WriteBatch;
import kvstore.net.ServedStore;

/** One random program of a {@link Scenario}: fills a store, runs the threads, and reads the final state. */
final class Trial {
    static final int MEMTABLE_BYTES = 4096;
    static final String NOT_LINEARIZABLE = "the history is not linearizable";

    private static final Path DIRECTORY = Path.of("/store");
    private static final int CALLS_PER_THREAD = 3;
    private static final int TOMBSTONES = 36;
    private static final int SHARED_BYTES = 1 << 20;

    private final Scenario scenario;
    private final SplittableRandom random;
    private final PausingScheduler scheduler;
    private final UnaryOperator<KeyValueStore> wrapper;
    private final Subject subject;
    private final CallHistory history = new CallHistory();
    private final CallHistory neighborHistory = new CallHistory();
    private boolean closing;

    /** The work of a thread. */
    @FunctionalInterface
    interface Task {
        void run() throws IOException;
    }

    /** @param wrapper plants a race in the store that the threads use */
    Trial(
            Scenario scenario,
            SplittableRandom random,
            PausingScheduler scheduler,
            UnaryOperator<KeyValueStore> wrapper) {
        this.scenario = scenario;
        this.random = random;
        this.scheduler = scheduler;
        this.wrapper = wrapper;
        Subject any = Subject.random(random);
        this.subject = scenario == Scenario.SUBCOMPACTIONS ? any.withSubcompactions() : any;
    }

    /** Runs under Fray's control. */
    void run() {
        Thread.currentThread().setName("main");
        reportingHistory(() -> {
            if (scenario == Scenario.SHARED) {
                runWithNeighbor();
            } else {
                runOn(subject.options(), List.of());
            }
            history.add("REOPEN", history.stamp(), subject.contentsOf(DIRECTORY));
        });
    }

    /** Checks the results, once all threads have exited. */
    void check() {
        if (!history.isLinearizable() || !neighborHistory.isLinearizable()) {
            throw new AssertionError("P11, P23: " + NOT_LINEARIZABLE + ": " + this);
        }
        if (subject.disk().openFiles() > 0) {
            throw new AssertionError("files are still open after close: " + this);
        }
    }

    private void runWithNeighbor() throws IOException {
        try (StoreResources shared = StoreResources.create(SHARED_BYTES, SHARED_BYTES, 1)) {
            StoreOptions options = subject.options().withResources(shared);
            SplittableRandom own = random.split();
            runOn(options, List.of(() -> {
                try (KeyValueStore neighbor = subject.engine().open(Path.of("/neighbor"), options)) {
                    byte[] filler = bytes("exhausts the budget");
                    neighbor.write(new WriteBatch()
                            .put(filler, new byte[own.nextInt(SHARED_BYTES)])
                            .delete(filler));
                    Client client = new Client(subject, neighbor, scenario.keys(), own);
                    for (Operation operation :
                            List.of(Operation.BATCH, Operation.BATCH, Operation.FLUSH, Operation.SNAPSHOT)) {
                        call(client, operation, neighborHistory);
                    }
                }
            }));
        }
    }

    private void runOn(StoreOptions options, List<Task> others) throws IOException {
        try (KeyValueStore store = subject.engine().open(DIRECTORY, options)) {
            Client client = client(store);
            fill(store, client);
            if (scenario == Scenario.SERVER || scenario == Scenario.WATCH) {
                serve(store);
            } else {
                runThreads(wrapper.apply(store), others);
            }
            call(client, Operation.SNAPSHOT, history);
        }
    }

    private void fill(KeyValueStore store, Client client) throws IOException {
        switch (scenario) {
            case QUEUE -> {
                WriteBatch tombstones = new WriteBatch();
                for (int i = 0; i < TOMBSTONES; i++) {
                    tombstones.delete(bytes("k" + (2 + i % 3) + "-" + i));
                }
                if (random.nextInt(4) == 0) {
                    tombstones.put(bytes("k1"), bytes("expired"), TickClock.instant(-1));
                }
                store.write(tombstones);
            }
            case SUBCOMPACTIONS -> {
                // The first two tables are merged into one for each key, and the third then overlaps all of those.
                for (int table = 1; table <= 3; table++) {
                    int start = history.stamp();
                    history.add("BATCH", start, client.putLargeValues(start));
                    if (table == 2) {
                        store.compact(KeyRange.all());
                    }
                }
            }
            case TTL, WATCH ->
                call(
                        client,
                        client.pick(List.of(Operation.PUT_WITH_TTL, Operation.PUT_WITH_TTL, Operation.PUT)),
                        history);
            default -> {
                // With three tables, the next flush starts a compaction.
                for (int tables = client.pick(List.of(0, 0, 1, 3)); tables > 0; tables--) {
                    call(client, Operation.BATCH, history);
                    store.flush();
                }
                call(client, Operation.BATCH, history);
            }
        }
    }

    private void serve(KeyValueStore store) throws IOException {
        try (ServedStore server = new ServedStore(store, subject.engine().name())) {
            ServerAdapter remote = new ServerAdapter(store, server);
            if (scenario == Scenario.SERVER) {
                runThreads(remote, List.of());
            } else {
                WatchClient watch = new WatchClient(server, history, random.split());
                runThreads(remote, List.of(watch::run));
                watch.verify(Client.scan(store, false), remote.putVersions());
            }
        }
    }

    private void runThreads(KeyValueStore store, List<Task> others) throws IOException {
        List<Task> tasks = new ArrayList<>(others);
        for (List<Operation> operations : scenario.threads()) {
            Client client = client(store);
            tasks.add(() -> {
                for (int i = 0; i < CALLS_PER_THREAD; i++) {
                    call(client, client.pick(operations), history);
                }
            });
        }
        List<Thread> threads = new ArrayList<>();
        for (Task task : tasks) {
            threads.add(new Thread(() -> reportingHistory(task), "thread-" + (threads.size() + 1)));
        }
        threads.forEach(Thread::start);
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            throw new IOException("interrupted while the threads were running", e);
        }
        call(client(store), Operation.GET, history);
    }

    private Client client(KeyValueStore store) {
        return new Client(subject, store, scenario.keys(), random.split());
    }

    private void call(Client client, Operation operation, CallHistory calls) throws IOException {
        closing |= operation == Operation.CLOSE;
        scheduler.callStarted();
        int start = calls.stamp();
        try {
            calls.add(operation.name(), start, client.call(operation, start));
        } catch (IllegalStateException | CompletionException e) {
            if (!closing || !String.valueOf(e.getMessage()).contains("closed")) {
                throw e;
            }
            calls.add(operation + " rejected: the store is closed", start, CallHistory.Effect.NONE);
        }
        scheduler.callReturned();
    }

    private void reportingHistory(Task task) {
        try {
            task.run();
        } catch (IOException | RuntimeException | AssertionError e) {
            throw new AssertionError("a call failed: " + this, e);
        }
    }

    @Override
    public String toString() {
        return "scenario " + scenario + ", " + subject + "\n" + history + "\n" + neighborHistory;
    }
}
