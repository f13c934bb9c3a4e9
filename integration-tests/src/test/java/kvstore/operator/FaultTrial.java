package kvstore.operator;

import java.io.IOException;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import kvstore.cluster.node.NodeClient;
import kvstore.net.KvClient;
import kvstore.operator.Combination.Activity;
import kvstore.operator.Combination.Fault;
import kvstore.operator.Combination.Place;

/**
 * Runs one {@link Combination} on a healthy cluster, and throws {@link AssertionError} unless
 *
 * <ol>
 *   <li>every key can be read and written within 30 seconds, and stays so;
 *   <li>the status fails and names the node, from 30 seconds after it has met the fault until the fault ends;
 *   <li>the cluster becomes healthy after the fault has ended and the nodes that exited have been restarted;
 *   <li>no advice loses writes;
 *   <li>no acknowledged write is lost, and the replicas are equal.
 * </ol>
 */
final class FaultTrial {
    /** The recovery time, and then one period of the slowest retry that could cause another outage. */
    private static final int LONG_WATCH_MILLIS = 65_000;

    /** Allows for the backoff of a repair that has failed during the fault. */
    private static final int HEALING_MILLIS = 90_000;

    private static final int PROVOCATION_MILLIS = 5_000;
    private static final int STATUS_INTERVAL_MILLIS = 1_000;

    /** A node may exit for a failure that it met before the fault ended, so it gets a second restart. */
    private static final int MAX_RESTARTS = 2;

    private final TrialCluster cluster;
    private final Session session;
    private final Combination combination;
    private final Random random;
    private final boolean watchesLong;
    private final boolean prefersRestart;

    /** @param mayWatchLong whether a lasting fault may be kept for more than a minute */
    FaultTrial(TrialCluster cluster, Combination combination, Random random, boolean mayWatchLong) {
        this.cluster = cluster;
        this.session = cluster.session();
        this.combination = combination;
        this.random = random;
        watchesLong = random.nextInt(3) == 0 && mayWatchLong;
        prefersRestart = random.nextBoolean();
    }

    /** Returns what met the fault first. */
    String run() throws IOException, InterruptedException {
        int number = cluster.prepareFor(combination);
        session.log("trial " + combination);
        ColdData data = new ColdData(random, combination.activity() == Activity.EXPIRY);
        try (KvClient client = Availability.connect(session.addresses(), Availability.RECOVERY_MILLIS);
                FaultInjection injection = new FaultInjection(cluster, combination, data, client, random)) {
            try {
                return run(injection, data, client, number);
            } catch (AssertionError | IOException | IllegalStateException e) {
                session.keepEvidence(); // before the hung threads resume
                throw e;
            }
        }
    }

    private String run(FaultInjection injection, ColdData data, KvClient client, int number)
            throws IOException, InterruptedException {
        boolean writesConditionally = combination.activity() == Activity.CONDITIONAL_WRITES;
        Availability availability =
                new Availability(session, data, Entries.small("entry" + number + "-"), writesConditionally);
        boolean isIdle = combination.activity() == Activity.IDLE;
        if (isIdle) {
            injection.begin();
        }
        try (BackgroundLoad load = new BackgroundLoad(session.addresses(), Entries.small("load" + number + "-"))) {
            if (!isIdle) {
                load.awaitRounds(1, Availability.RECOVERY_MILLIS);
                injection.begin();
            }
            String metBy = checkDuringFault(injection, availability);
            load.awaitRounds(load.afterNext(), Availability.RECOVERY_MILLIS);
            data.rewriteLargeValues(client);
            checkAfterFault(injection);
            availability.requireRecovery();
            load.awaitRounds(load.afterNext(), Availability.RECOVERY_MILLIS);
            return metBy;
        }
    }

    private String checkDuringFault(FaultInjection injection, Availability availability)
            throws IOException, InterruptedException {
        DiskFault fault = injection.fault();
        String metBy = "the activity";
        if (!fault.isMet()) {
            var _ = availability.outage();
            metBy = fault.isMet() ? "a client" : provoke(injection);
        }
        session.log("the fault was met by " + metBy);
        Deadline recovery = Deadline.after(Availability.RECOVERY_MILLIS);
        Deadline report = Deadline.renewable(Availability.RECOVERY_MILLIS);
        Deadline longWatch = Deadline.after(LONG_WATCH_MILLIS);
        availability.watch(recovery, Deadline.after(0));
        requireReport(injection, report);
        if (watchesLong && isFaulty(injection)) {
            availability.watch(recovery, longWatch);
            requireReport(injection, report);
        }
        return metBy;
    }

    /** Makes the node access the faulty place, and returns what did. A running node rarely reads its log. */
    private String provoke(FaultInjection injection) throws IOException, InterruptedException {
        DiskFault fault = injection.fault();
        if (!fault.lastsIn(session.cluster().hosts().directory(injection.node()))) {
            return "nothing";
        }
        String address = cluster.addressOf(injection.node());
        if (combination.fault().affectsWrites()) {
            flushInBackground(address);
            return isMetSoon(fault) ? "a flush" : "nothing";
        }
        if (combination.place() == Place.LOG || prefersRestart) {
            restartWithFault(injection);
            if (fault.isMet() || combination.place() == Place.LOG) {
                return fault.isMet() ? "a restart" : "nothing";
            }
        }
        try (NodeClient node = new NodeClient(cluster.addressOf(cluster.group().leader()))) {
            var _ = node.takeChecksum(cluster.group().id());
        }
        return isMetSoon(fault) ? "a consistency check" : "nothing";
    }

    private static boolean isMetSoon(DiskFault fault) throws IOException, InterruptedException {
        return Deadline.after(PROVOCATION_MILLIS).await(fault::isMet);
    }

    /** The flush is meant to fail or hang. */
    private static void flushInBackground(String address) {
        Thread flush = new Thread(() -> {
            try (KvClient node = KvClient.connect(address)) {
                node.flush();
            } catch (IOException | IllegalStateException e) {
                System.out.println("the flush has met the fault: " + e.getMessage());
            }
        });
        flush.setDaemon(true);
        flush.start();
    }

    /** If the node hangs while it starts, only the command is killed. */
    private void restartWithFault(FaultInjection injection) throws IOException, InterruptedException {
        var _ = session.cluster().hosts().kill(injection.node());
        String line = "cluster restart " + injection.node();
        Future<Program.Ended> restart = session.program().begin(line);
        boolean hangs = combination.fault() == Fault.HUNG_READ;
        var unusedToo = Deadline.ofCommand()
                .await(() -> restart.isDone() || (hangs && injection.fault().isMet()));
        session.log("kill, and " + line + " → " + session.program().await(restart, line, Deadline.after(0), true));
    }

    private boolean isFaulty(FaultInjection injection) throws IOException {
        return injection.fault().isMet()
                && injection.fault().lastsIn(session.cluster().hosts().directory(injection.node()));
    }

    private void requireReport(FaultInjection injection, Deadline deadline) throws IOException, InterruptedException {
        Pattern name = Pattern.compile("\\bn" + injection.node() + "\\b");
        while (true) {
            boolean isLate = deadline.hasPassed();
            Program.Ended status = cluster.status();
            if (!isFaulty(injection)
                    || (!status.isDone() && name.matcher(status.err()).find())) {
                return;
            }
            if (isLate) {
                throw new AssertionError("P18: n" + injection.node() + " has met the fault more than " + deadline
                        + " ago, but 'kv cluster status' does not report that node: " + status);
            }
            TimeUnit.MILLISECONDS.sleep(STATUS_INTERVAL_MILLIS);
        }
    }

    private void checkAfterFault(FaultInjection injection) throws IOException, InterruptedException {
        injection.fault().end();
        session.log("the fault ends");
        Optional<ConcurrentCommand> command = injection.command();
        if (combination.fault() == Fault.FLIPPED_BIT && combination.place() == Place.LOG) {
            new SuggestedCommands(session).followUntilAllIsWell(); // only a replacement may help
        } else {
            restartUntil(() -> command.isPresent()
                    ? command.get().hasEnded()
                    : cluster.status().isDone());
        }
        if (command.isPresent()) {
            command.get().complete();
            restartUntil(() -> cluster.status().isDone());
        }
        Audit.perform(session);
        session.disks().endExchanges();
    }

    /** Restarts the faulty nodes that have exited, until the condition holds. */
    private void restartUntil(Deadline.Condition condition) throws IOException, InterruptedException {
        Deadline deadline = Deadline.renewable(HEALING_MILLIS);
        int restarts = 0;
        while (true) {
            for (int node : Set.copyOf(session.disks().damaged())) {
                if (!session.cluster().hosts().processes().containsKey(node)) {
                    String lastWords = FailureDiagnostics.lastWords(session.cluster(), node);
                    if (++restarts > MAX_RESTARTS) {
                        throw new AssertionError("P17: n" + node + " exits after every restart; " + lastWords);
                    }
                    if (DeletionAdvice.isIn(
                            session.cluster().hosts().exitMessages().getOrDefault(node, ""))) {
                        DeletionAdvice.requireSafe(session.cluster().find(node).orElseThrow(), session.cluster());
                    }
                    session.log(lastWords);
                    String line = "cluster restart " + node;
                    session.log(line + " → " + session.program().run(line, Deadline.ofCommand(), true));
                }
            }
            if (condition.holds()) {
                return;
            }
            if (deadline.hasPassed()) {
                throw new AssertionError(
                        "P17: the cluster has not recovered " + deadline + " after the fault: " + cluster.status());
            }
            TimeUnit.MILLISECONDS.sleep(STATUS_INTERVAL_MILLIS);
        }
    }
}
