package kvstore.course.gym.run;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cli.terminal.Escaping;
import kvstore.course.gym.Call;
import kvstore.course.gym.Failure;
import kvstore.course.gym.Message;
import kvstore.course.gym.SeededRandom;
import kvstore.course.gym.SentMessage;
import kvstore.course.gym.Workload;
import kvstore.course.gym.run.FailureLatch.StoppedException;
import kvstore.course.gym.workload.Workloads;

/** One test run of a program. Closing it terminates the nodes, even during the run. */
public final class Gym implements Closeable {
    private static final long SECOND = 1_000_000;
    private static final long START_MICROS = 10 * SECOND;
    private static final long ANSWER_MICROS = 5 * SECOND;

    private static final Duration BETWEEN_READS = Duration.ofMillis(250);

    /** Consecutive correct reads required, because a faulty counter can briefly have the right value. */
    private static final int READS_IN_A_ROW = 2;

    /** Maximum number of queued messages. Beyond it, the sending nodes are blocked. */
    private static final int MAX_WAITING = 100_000;

    private static final int LOST_SHOWN = 3;
    private static final int ERRORS_SHOWN = 5;

    private final Setup setup;
    private final Workload workload;
    private final FailureLatch referee = new FailureLatch();
    private final EventLoop loop = new EventLoop(referee);
    private final Semaphore waiting = new Semaphore(MAX_WAITING);
    private final MessageLog log;
    private final Cluster cluster;
    private final Network network;
    private final Clients clients;
    private final LoadGenerator load;
    private final long answerMicros;

    private final RunDirectory directory;

    /** Prepares a run; nothing is started yet. */
    public Gym(Setup setup, RunDirectory directory) throws IOException {
        this.directory = directory;
        SeededRandom random = new SeededRandom(setup.seed());
        this.setup = setup;
        this.workload = Workloads.named(setup.workload(), random, setup.transactions());
        this.log = new MessageLog(directory.messages());
        this.cluster = new Cluster(setup.command(), directory, Listener::new);
        this.network = new Network(setup, cluster, loop, random, log, referee);
        this.clients = new Clients(network, loop, referee, workload::field);
        this.answerMicros = ANSWER_MICROS + Math.round(10_000 * setup.links().latencyMillis());
        this.load = new LoadGenerator(setup, workload, clients, answerMicros, loop, random, referee);
    }

    /** Passes a node's outgoing messages to the loop thread. */
    private final class Listener implements NodeProcess.Listener {
        private final String node;

        Listener(String node) {
            this.node = node;
        }

        @Override
        public void sent(Message message) throws InterruptedException {
            waiting.acquire();
            loop.after(0, () -> {
                waiting.release();
                network.send(node, message, clients::receive);
            });
        }

        @Override
        public void broke(String what) {
            referee.fail(new Failure(node + " " + what + wroteLast()));
        }

        /** Returns the tail of the node's standard error, which usually explains why it exited. */
        private String wroteLast() {
            try {
                String lines = directory.lastErrors(node, ERRORS_SHOWN).stream()
                        .map(line -> "\n    " + Escaping.visible(line.replace("\t", "    ")))
                        .collect(Collectors.joining());
                return lines.isEmpty() ? "" : "; it wrote last:" + lines;
            } catch (IOException e) {
                return "; what it wrote cannot be read: " + e.getMessage();
            }
        }
    }

    /**
     * The result of a run.
     *
     * @param notes summary lines about the run
     */
    public record Result(Optional<Failure> failure, List<String> notes) {
        public Result {
            notes = List.copyOf(notes);
        }
    }

    /** Runs the program, terminates it, and returns the result. */
    public Result run() throws IOException, InterruptedException {
        List<String> notes = new ArrayList<>();
        try {
            for (String node : setup.nodes()) {
                cluster.start(node);
            }
            greet(setup.nodes());
            RequestCounts tally = work();
            notes.addAll(referee.await(loop.ask(() -> notes(tally))));
            referee.await(loop.ask(() -> tally.shortfall(setup.rate(), setup.time())))
                    .ifPresent(notes::add);
            if (workload.converges()) {
                awaitConvergence();
            } else {
                judge(List.of()).ifPresent(referee::fail);
            }
            referee.await(loop.ask(() -> tally.verdict(setup.availability()))).ifPresent(referee::fail);
        } catch (StoppedException e) {
            notes.clear(); // only the failure is reported
        } finally {
            close();
            loop.end();
            log.close();
        }
        return new Result(referee.failure().map(this::withLostMessages), notes);
    }

    /** Sends {@code init}, and {@code topology} if the workload needs it, and waits for the acknowledgements. */
    private void greet(List<String> nodes) throws StoppedException, IOException, InterruptedException {
        JsonArray all = new JsonArray();
        setup.nodes().forEach(all::add);
        callEach(nodes, START_MICROS, node -> {
            JsonObject init = Workload.body("init");
            init.addProperty("node_id", node);
            init.add("node_ids", all);
            return init;
        });
        if (workload.needsTopology()) {
            callEach(nodes, START_MICROS, node -> {
                JsonObject topology = Workload.body("topology");
                topology.add("topology", setup.topology().of(setup.nodes()));
                return topology;
            });
        }
    }

    /** Sends a request to each node concurrently. The run fails unless all of them succeed. */
    private List<Call> callEach(List<String> nodes, long timeoutMicros, Function<String, JsonObject> request)
            throws StoppedException, IOException, InterruptedException {
        List<CompletableFuture<Call>> calls = new ArrayList<>();
        for (String node : nodes) {
            CompletableFuture<Call> call = new CompletableFuture<>();
            loop.after(0, () -> clients.call("c0", node, request.apply(node), timeoutMicros, call::complete));
            calls.add(call);
        }
        List<Call> answered = new ArrayList<>();
        for (CompletableFuture<Call> waiting : calls) {
            Call call = referee.await(waiting);
            if (!call.isDone()) {
                int sent = referee.await(loop.ask(network::betweenNodes));
                String how = call.answer() != null
                        ? ", but refused it"
                        : " within " + timeoutMicros / SECOND + " s; the nodes have sent each other " + sent
                                + " messages";
                referee.fail(Failure.of(call.node() + " has not answered " + call.type() + how, call));
            }
            answered.add(call);
        }
        return answered;
    }

    /** Runs the client load while injecting the scheduled faults. */
    private RequestCounts work() throws StoppedException, IOException, InterruptedException {
        long start = loop.micros();
        loop.after(0, load::start);
        for (Fault fault : setup.faults()) {
            awaitMoment(start + fault.beginMicros());
            begin(fault);
            if (fault.kind() == Fault.Kind.SUSPEND) {
                awaitMoment(start + fault.resumeMicros());
                for (String node : fault.nodes()) {
                    cluster.goOn(node);
                }
            }
            awaitMoment(start + fault.endMicros());
            end(fault);
        }
        awaitMoment(start + setup.time().toNanos() / 1000);
        CompletableFuture<RequestCounts> over = new CompletableFuture<>();
        loop.after(0, () -> load.stop(over::complete));
        RequestCounts tally = referee.await(over);
        loop.after(0, network::calm);
        return tally;
    }

    private void awaitMoment(long micros) throws StoppedException, IOException, InterruptedException {
        referee.await(Duration.ofNanos(1000 * Math.max(0, micros - loop.micros())));
    }

    private void begin(Fault fault) throws IOException, InterruptedException {
        for (String node : fault.nodes()) {
            switch (fault.kind()) {
                case PARTITION -> {} // handled by the network
                case PAUSE, SUSPEND -> cluster.pause(node);
                case KILL -> cluster.kill(node);
            }
        }
        loop.after(0, () -> network.change(fault));
    }

    private void end(Fault fault) throws StoppedException, IOException, InterruptedException {
        loop.after(0, () -> network.change(null));
        for (String node : fault.nodes()) {
            switch (fault.kind()) {
                case PARTITION, SUSPEND -> {} // handled by the network
                case PAUSE -> cluster.goOn(node);
                case KILL -> {
                    cluster.start(node);
                    greet(List.of(node));
                }
            }
        }
    }

    /** Polls all nodes until they converge or the convergence timeout expires. */
    private void awaitConvergence() throws StoppedException, IOException, InterruptedException {
        long enough = loop.micros()
                + setup.convergence().toNanos() / 1000
                + Math.round(
                        1000 * setup.links().latencyMillis() * setup.nodes().size());
        int right = 0;
        while (right < READS_IN_A_ROW) {
            List<Call> reads = callEach(setup.nodes(), answerMicros, node -> workload.finalRead());
            Optional<Failure> wrong = judge(reads);
            right = wrong.isEmpty() ? right + 1 : 0;
            if (referee.await(loop.ask(workload::finalReadsAdvanced))) {
                continue;
            }
            if (loop.micros() > enough) {
                wrong.ifPresent(referee::fail);
            }
            referee.await(BETWEEN_READS);
        }
    }

    private Optional<Failure> judge(List<Call> lastReads) throws StoppedException, IOException, InterruptedException {
        return referee.await(loop.ask(() -> {
            lastReads.forEach(read -> workload.ended(read).ifPresent(referee::fail));
            return workload.verdict(lastReads);
        }));
    }

    private List<String> notes(RequestCounts tally) {
        return Stream.concat(
                        Stream.of(String.format(
                                Locale.ROOT,
                                "%d requests, %d answered; %d messages between nodes, %.1f for each request",
                                tally.all(),
                                tally.answered(),
                                network.betweenNodes(),
                                network.betweenNodes() / (double) Math.max(1, tally.all()))),
                        workload.notes().stream())
                .toList();
    }

    /** If a value failed to reach a node, adds the dropped messages that carried it to the evidence. */
    private Failure withLostMessages(Failure failure) {
        if (failure.lost() == null) {
            return failure;
        }
        Stream<SentMessage> lost = network.lostWith(failure.lost()).stream().limit(LOST_SHOWN);
        return new Failure(
                failure.what(), Stream.concat(failure.proof().stream(), lost).toList(), null);
    }

    /** Terminates the nodes. */
    @Override
    public void close() {
        cluster.close();
    }
}
