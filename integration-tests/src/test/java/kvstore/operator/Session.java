package kvstore.operator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kvstore.admin.cluster.LocalNode;
import kvstore.base.FileTree;
import kvstore.net.KvClient;
import kvstore.nodes.ProcessCluster;
import kvstore.outages.Preload;
import kvstore.ports.FreePorts;
import kvstore.realworld.Totals;
import kvstore.waiting.Overload;
import org.jspecify.annotations.Nullable;

/**
 * An operator session on one cluster. The cluster's guarantees are checked after each step, and a violation throws
 * {@link AssertionError}.
 */
final class Session implements AutoCloseable {
    /** The size of the port range: client ports first, Redis ports at offset 100, and Raft ports at offset 200. */
    private static final int PORTS = 249;

    /** The port offset of a cloned node, which was never added. */
    private static final int COPY_PORT = 48;

    /** The time within which a cluster must recover from any survivable step. */
    private static final int RECOVERY_MILLIS = 30_000;

    /** The timeout for probing a cluster that is not required to work. */
    private static final int GLANCE_MILLIS = 3_000;

    /** The time after which the operator presses Ctrl-C, because a command may be waiting for a node that is down. */
    static final int TIMEOUT_MILLIS = 20_000;

    /** Attempts for a command that queries the nodes, which may be electing a leader. */
    private static final int TRIES = 3;

    private final Path directory;
    private final Program program;
    private final ProcessCluster nodes;
    private final Optional<Machines> machines;
    private final MachineFailures accidents;
    private final DisksModel disks = new DisksModel();
    private final Entries entries = new Entries("entry");
    private final Totals totals;
    private final StepLog story;
    private final FailureDiagnostics evidence;
    private final int port;
    private @Nullable BackgroundLoad load;
    private Map<String, String> preloaded = Map.of();
    private boolean expectsSuccess;

    /** The addresses of the nodes when the background load was last served. */
    private List<String> knownAddresses = List.of();

    /** The nodes that must keep running until they are stopped. */
    private Map<Integer, ProcessHandle> steady = new TreeMap<>();

    Session(Path directory, StepLog story, Totals totals, Random random) throws IOException, InterruptedException {
        this.directory = directory;
        this.story = story;
        this.totals = totals;
        Files.createDirectories(directory);
        Path cluster = directory.toRealPath().resolve("cluster");
        machines = Machines.in(directory.toRealPath().resolve("machines"));
        program = newProgram();
        nodes = ProcessCluster.in(cluster);
        evidence = new FailureDiagnostics(directory.getFileName().toString());
        accidents = new MachineFailures(nodes, machines, random);
        port = FreePorts.firstOf(PORTS);
    }

    DisksModel disks() {
        return disks;
    }

    ProcessCluster cluster() {
        return nodes;
    }

    Program program() {
        return program;
    }

    /** Returns another program, for a command that runs concurrently. The caller closes it. */
    Program newProgram() throws IOException, InterruptedException {
        return new Program(directory, machines.map(Machines::variables).orElse(Map.of()));
    }

    Optional<Machines> machines() {
        return machines;
    }

    void keepEvidence() throws IOException, InterruptedException {
        evidence.keep(nodes, story);
    }

    void log(String line) throws IOException {
        story.add(line);
    }

    void count(String event) {
        totals.add(event, 1);
    }

    /** Records the effect of a step that was performed without a command. */
    void record(Step step) throws IOException {
        disks.done(step, true, nodes.hosts().directories());
        if (step.verb().equals("kill")) {
            steady.remove(step.node());
        }
    }

    /** Performs a step if the cluster guarantees to survive it, and checks the guarantees afterwards. */
    void perform(Step step) throws IOException, InterruptedException {
        if (!disks.permits(step)) {
            return;
        }
        try {
            performAndCheck(step);
        } catch (AssertionError e) {
            keepEvidence();
            throw e;
        }
    }

    /** Treats every later command failure as a violation. */
    void expectSuccess() {
        expectsSuccess = true;
    }

    private void performAndCheck(Step step) throws IOException, InterruptedException {
        switch (step.verb()) {
            case Step.MEND -> new SuggestedCommands(this).followUntilAllIsWell();
            case Step.READ -> readPreloaded();
            case Damage.VERB -> Damage.of(step).inject(this);
            case Exchange.VERB -> new Exchange(this).perform(step);
            case SplitOutage.VERB -> SplitOutage.of(step).inject(this);
            case Audit.VERB -> Audit.perform(this);
            default -> {
                if (step.isCommand()) {
                    execute(step);
                } else {
                    have(step);
                }
            }
        }
        deleteAsAdvised();
        if (step.startsNodes() && !step.isInterrupted() && nodes.hosts().awake().isEmpty()) {
            new SuggestedCommands(this).followUntilItWorks(); // the start failed, so no node is running
        }
        check(Set.of());
        totals.add("steps of an operator", 1);
    }

    /** Deletes the directory of each node that has exited with that advice. */
    void deleteAsAdvised() throws IOException {
        for (Map.Entry<Integer, String> exit : nodes.hosts().exitMessages().entrySet()) {
            if (DeletionAdvice.isIn(exit.getValue())) {
                story.add("n" + exit.getKey() + " is deleted, as it advises: " + exit.getValue());
                Optional<LocalNode> leaving = nodes.find(exit.getKey());
                if (leaving.isPresent()) {
                    DeletionAdvice.requireSafe(leaving.get(), nodes);
                }
                nodes.hosts().lose(exit.getKey());
                if (disks.mayLeave(exit.getKey())) {
                    steady.remove(exit.getKey());
                }
                record(Step.of(MachineFailures.LOSE + " " + exit.getKey()));
                count("directories deleted on advice");
            }
        }
    }

    /** Makes a node write its memtables to tables, if it is running. */
    void flush(int node) throws IOException, InterruptedException {
        if (nodes.hosts().awake().contains(node)) {
            String line = "flush --connect " + nodes.find(node).orElseThrow().address();
            story.add(line + " → " + program.run(line, Deadline.after(TIMEOUT_MILLIS), true));
        }
    }

    /** Verifies the preloaded values, if the cluster must work. */
    void readPreloaded() throws IOException {
        Overload overload = new Overload();
        while (disks.mustWork(away())) {
            try (KvClient client = KvClient.connect(addresses(), Duration.ofMillis(RECOVERY_MILLIS))) {
                Entries.requireUnchanged(client, preloaded);
                return;
            } catch (IOException e) {
                if (!overload.allowsRetry()) {
                    throw new AssertionError(
                            "P17: a quorum is intact, but a value is unreadable: " + e.getMessage(), e);
                }
            }
        }
    }

    void have(Step accident) throws IOException, InterruptedException {
        int node = accident.node();
        if (accident.verb().equals(MachineFailures.SUSPEND)) {
            execute(Step.of("pause " + node));
            check(Set.of());
            accidents.happens(accident);
            execute(Step.of("resume " + node));
            return;
        }
        if (accident.verb().equals(MachineFailures.CLONE)) {
            startCopyOf(node);
            return;
        }
        ProcessHandle troubled = steady.get(node);
        boolean hasBegun = accidents.begins(accident);
        if (hasBegun) {
            steady.remove(node); // the node's process may now exit at any moment
            check(Set.of(node));
        }
        String happened = accidents.happens(accident);
        story.add(accident + " → " + happened);
        if (troubled != null) {
            if (hasBegun) {
                checkEndAfter(accident, troubled);
            }
            steady.put(node, troubled);
        }
        steady.values().removeIf(process -> !process.isAlive());
        disks.done(accident, true, nodes.hosts().directories());
        totals.add(accidents.kind(accident), accidents.count());
    }

    /**
     * A node detects a full or failing disk only when it writes, and during random steps it may have nothing to write.
     * It is then killed, because a background failure would make it exit at some later step.
     */
    private void checkEndAfter(Step troubleOfDisk, ProcessHandle process) throws IOException {
        boolean isSlow = troubleOfDisk.verb().equals(MachineFailures.SLOW_DISK);
        if (isSlow ? !process.isAlive() && !disks.mayExit(troubleOfDisk.node()) : expectsSuccess && process.isAlive()) {
            throw new AssertionError("P17: the node " + (isSlow ? "has ended" : "goes on") + " after '" + troubleOfDisk
                    + "'; " + FailureDiagnostics.lastWords(nodes, troubleOfDisk.node()));
        }
        if (!isSlow && process.isAlive()) {
            story.add("nodes " + nodes.hosts().kill(troubleOfDisk.node()) + " are killed");
        }
    }

    /** Starts a clone, which must exit by itself because it would vote under the same name. */
    private void startCopyOf(int node) throws IOException, InterruptedException {
        Path copy = directory.resolve("copy");
        nodes.hosts().copy(node, copy);
        if (execute(Step.of("restart " + node), Deadline.after(TIMEOUT_MILLIS)).isDone()) {
            String line = "node --data " + copy + " --address 127.0.0.1:" + (port + COPY_PORT);
            Program.Ended ended = program.run(line, Deadline.ofCommand(), true);
            story.add("a copy of n" + node + " is started beside it → " + ended);
            if (!ended.err().contains("a node must not run twice")) {
                throw new AssertionError("P20: a copy of n" + node + " is not refused: " + ended);
            }
            totals.add("machines cloned", 1);
        }
        FileTree.delete(copy);
    }

    void showStatus() throws IOException, InterruptedException {
        var _ = execute(Step.of("status"), Deadline.after(TIMEOUT_MILLIS));
    }

    private void execute(Step step) throws IOException, InterruptedException {
        Program.Ended ended = execute(step, Deadline.after(TIMEOUT_MILLIS));
        for (int tries = 1; expectsSuccess && !ended.isDone(); tries++) {
            if (step.startsNodes() || tries == TRIES) {
                throw new AssertionError("P19: 'kv cluster " + step.line() + "' had no reason to fail: " + ended);
            }
            check(Set.of());
            ended = execute(step, Deadline.after(TIMEOUT_MILLIS));
        }
    }

    /** Runs a command that the status suggested, with enough time even for a busy machine. */
    Program.Ended follow(Step advice) throws IOException, InterruptedException {
        return execute(advice, Deadline.ofCommand());
    }

    private Program.Ended execute(Step step, Deadline ifHindered) throws IOException, InterruptedException {
        boolean unhindered = isUnhindered(step);
        long started = System.nanoTime();
        String options = step.verb().equals("start") && disks.members().isEmpty()
                ? "--port " + port + (step.line().contains("--cache-size") ? "" : " " + Program.SMALL_CACHE)
                : "";
        Deadline deadline = unhindered ? Deadline.ofCommand() : ifHindered;
        Program.Ended ended = program.run(step, options, deadline);
        story.add("%s → %s (%d ms)".formatted(step, ended, (System.nanoTime() - started) / 1_000_000));
        if (unhindered && !step.isInterrupted() && ended.isInterrupted()) {
            throw new AssertionError(
                    "P19: nothing was in its way, and 'kv cluster " + step.line() + "' did not end within " + deadline);
        }
        if (ended.err().contains("the nodes have different data")) {
            throw new AssertionError("P20: 'kv cluster " + step.line() + "' finds copies that differ: " + ended);
        }
        if (ended.isInterrupted()) {
            nodes.hosts().awaitEndings();
        }
        steady.entrySet()
                .removeIf(
                        node -> disks.mayExit(node.getKey()) && !node.getValue().isAlive());
        disks.done(step, ended.isDone(), nodes.hosts().directories());
        deleteAsAdvised();
        checkNoOtherHasEnded(step, ended);
        if (ended.isDone()) {
            countCommand(step);
        }
        if (!step.verb().equals("status") && !disks.lost().isEmpty()) {
            showStatus();
        }
        return ended;
    }

    /** Returns whether the command needs no node that is down. A start never does, unless it replaces a node. */
    boolean isUnhindered(Step step) throws IOException {
        return (step.startsNodes() && !disks.lost().contains(step.node()))
                || (away().isEmpty()
                        && disks.lost().isEmpty()
                        && disks.members().stream().noneMatch(disks::mayExit)
                        && !disks.hasCuts());
    }

    private void countCommand(Step step) {
        switch (step.verb()) {
            case "kill" -> totals.add("kills of nodes", 1);
            case "pause" -> totals.add("pauses of nodes", 1);
            case "cut" -> totals.add("partitions", 1);
            default -> totals.add("other commands", 1);
        }
    }

    /** Nodes started by an interrupted command are allowed to exit. */
    private void checkNoOtherHasEnded(Step step, Program.Ended ended) throws IOException {
        boolean isMeantForAll = step.verb().equals("stop");
        Map<Integer, ProcessHandle> now = nodes.hosts().processes();
        for (Map.Entry<Integer, ProcessHandle> node : steady.entrySet()) {
            boolean isMeant =
                    isMeantForAll || node.getKey() == step.node() || step.line().contains("leader");
            if (!isMeant && !disks.mayExit(node.getKey()) && !node.getValue().isAlive()) {
                throw new AssertionError("P19: n" + node.getKey() + " has ended, although 'kv cluster " + step.line()
                        + "' was not meant for it; " + FailureDiagnostics.lastWords(nodes, node.getKey()));
            }
        }
        if (ended.isDone()) { // an earlier interrupted command may have left non-member processes
            now.keySet().retainAll(disks.members());
            now.keySet().removeAll(disks.lost());
        } else {
            now.values().retainAll(steady.values());
            now.remove(step.node());
        }
        steady = now;
    }

    /** Returns the members that may be unavailable. */
    private Set<Integer> away() throws IOException {
        Set<Integer> there = new HashSet<>(nodes.hosts().awake());
        there.retainAll(steady.keySet());
        Set<Integer> away = new HashSet<>(disks.members());
        away.removeAll(there);
        return away;
    }

    /** @param troubled running nodes whose machines are faulty */
    private void check(Set<Integer> troubled) throws IOException, InterruptedException {
        Set<Integer> away = away();
        away.addAll(troubled);
        if (nodes.hosts().awake().isEmpty()) {
            return; // the whole cluster is stopped
        }
        long served = afterNextRound();
        if (disks.mustWork(away)) {
            awaitRecovery();
        } else if (!troubled.isEmpty()) {
            return;
        } else if (trouble(GLANCE_MILLIS).isPresent()) {
            new SuggestedCommands(this).followUntilItWorks();
            served = afterNextRound();
        }
        if (load == null) {
            preloaded = Preload.into(addresses());
            load = new BackgroundLoad(addresses());
            served = load.afterNext();
        } else if (haveAllMoved()) {
            load = load.reconnect(addresses());
            served = load.afterNext();
        }
        load.awaitRounds(served, RECOVERY_MILLIS);
        knownAddresses = nodes.nodes().stream().map(LocalNode::address).toList();
    }

    /** Returns whether no running node is left from which a connected client could learn the new addresses. */
    private boolean haveAllMoved() throws IOException {
        List<String> awake =
                nodes.hosts().awake().stream().map(number -> "n" + number).toList();
        return nodes.nodes().stream()
                .noneMatch(node -> awake.contains(node.name()) && knownAddresses.contains(node.address()));
    }

    void awaitRecovery() throws IOException, InterruptedException {
        Overload overload = new Overload();
        for (Optional<String> trouble = trouble(RECOVERY_MILLIS);
                trouble.isPresent();
                trouble = trouble(RECOVERY_MILLIS)) {
            if (!overload.allowsRetry()) {
                showStatus();
                throw new AssertionError(
                        "P17: a quorum is running with its data, but " + trouble.get() + " (" + overload + ")");
            }
        }
    }

    private long afterNextRound() {
        return load == null ? 0 : load.afterNext();
    }

    /**
     * Returns why the cluster is unavailable, if it is. Allows the full recovery time only if the cluster must work.
     */
    Optional<String> trouble(boolean mustWork) throws IOException, InterruptedException {
        return trouble(mustWork ? RECOVERY_MILLIS : GLANCE_MILLIS);
    }

    private Optional<String> trouble(int timeoutMillis) throws IOException, InterruptedException {
        try (KvClient client = KvClient.connect(addresses(), Duration.ofMillis(timeoutMillis))) {
            entries.read(client, timeoutMillis);
            entries.write(client, timeoutMillis);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    String addresses() throws IOException {
        return nodes.nodes().stream().map(LocalNode::address).collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        if (load != null) {
            load.close();
        }
        program.close();
        nodes.close();
    }
}
