package kvstore.cluster.search;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.ratis.RaftProxy;
import kvstore.cluster.search.Network.Fault;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;

/**
 * One random run of a group. During the fault phase, clients write and read while the membership changes. In the liveness
 * phase, one node stays down and the others must make progress; then that node returns.
 *
 * <p>The seed fixes the random numbers, but not the timing of threads, so a seed only tends to repeat a failure.
 */
final class Schedule {

    private static final int TICK_MILLIS = 200;
    private static final int TICKS = 30;

    /** From this tick on, a configuration entry may end the fault phase. */
    private static final int LATE_TICK = 12;

    private static final int MAX_FAULT_MILLIS = 3_000;
    private static final int MAX_TRANSFER_ATTEMPTS = 3;

    private final Random random;
    private final Group group;
    private final Set<TermIndex> seenConfigurations = new HashSet<>();
    private final Queue<CompletableFuture<?>> faults = new ConcurrentLinkedQueue<>();
    private final CountDownLatch faultsEnd = new CountDownLatch(1);
    private final CompletableFuture<Node> lastVictim = new CompletableFuture<>();
    private volatile int tick = -1;

    Schedule(long seed, Path directory, int firstPort) {
        this.random = new Random(new SplittableRandom(seed).nextLong()); // consecutive seeds would start alike
        this.group = new Group(directory, firstPort, random, this::beforeRequest);
    }

    Trace run() {
        group.inBackground(this::runPhases).join();
        faultsEnd.countDown();
        group.nodes.stream()
                .map(node -> group.inBackground(node::stop))
                .toList()
                .forEach(CompletableFuture::join);
        return group.trace;
    }

    private void runPhases() throws Exception {
        boolean isShard = random.nextInt(5) < 3;
        for (Node node : group.nodes) {
            if (isShard) {
                node.seed();
            }
            node.start();
        }
        group.requireProgress("in a new group");
        if (random.nextInt(4) == 0) {
            leaveFollowerBehind(); // the first changes then overlap with a snapshot transfer
        }
        CompletableFuture<?> changes = group.inBackground(() -> changeMembers(new Operator(group, random, !isShard)));
        injectFaults();

        Node victim = lastVictim.join();
        victim.losePower();
        endFaults();
        for (Node node : group.nodes) {
            if (!node.equals(victim)) {
                node.start();
            }
        }
        group.requireProgress("although only " + victim.id() + " is down");
        victim.start();
        group.await("a membership change never ends", changes::isDone);
        group.requireProgress("although all nodes are up");
        group.invariants.finish();
    }

    private void changeMembers(Operator operator) throws Exception {
        while (group.trace.runFor(random.nextInt(TICK_MILLIS)) && !lastVictim.isDone()) {
            operator.change();
        }
    }

    private void injectFaults() throws InterruptedException {
        // Without compaction, a member always catches up from the log, as in a cluster with much data.
        boolean compacts = random.nextInt(3) > 0;
        for (int next = 0; next < TICKS && !lastVictim.isDone() && group.runFor(TICK_MILLIS); next++) {
            tick = next;
            for (Replica replica : group.running()) {
                if (replica.leads() && replica.responsive.isOpen()) {
                    inject(() -> request(replica));
                }
            }
            if (random.nextInt(10) == 0) {
                injectFault();
            } else if (random.nextInt(10) == 0) {
                group.network.heal();
            }
            if (random.nextBoolean()) {
                inject(group.network::deliverLate);
            }
            if (compacts && random.nextInt(8) == 0) {
                inject(anyNode()::compact);
            }
        }
        lastVictim.complete(anyNode());
    }

    private void request(Replica leader) {
        try {
            var _ = group.clients.write(leader);
            group.clients.read(leader);
        } catch (RuntimeException e) {
            if (leader.isUp()) {
                throw e;
            }
        }
    }

    /** Injects faults when a configuration entry is first sent, because a timer would rarely hit that moment. */
    private synchronized void beforeRequest(RaftProxy.Request request) {
        for (LogEntryProto entry : request.entries()) {
            if (entry.hasConfigurationEntry()
                    && seenConfigurations.add(TermIndex.valueOf(entry))
                    && tick >= 0
                    && !lastVictim.isDone()) {
                Node leader = group.node(request.from());
                if (tick >= LATE_TICK && random.nextInt(3) == 0) {
                    interruptChange(leader.id(), LogProtoUtils.toRaftConfiguration(entry));
                    lastVictim.complete(leader);
                } else if (random.nextInt(20) == 0) {
                    interruptChange(leader.id(), LogProtoUtils.toRaftConfiguration(entry));
                } else if (random.nextInt(10) == 0) {
                    injectFault();
                }
            }
        }
    }

    /** Lets a configuration entry reach only some members, or all without a commit. */
    private void interruptChange(String leader, RaftConfiguration entry) {
        Set<String> staying = Replica.ids(entry.getCurrentPeers());
        staying.retainAll(Replica.ids(entry.getPreviousPeers()));
        Set<String> changing = Replica.ids(entry.getAllPeers());
        changing.removeAll(staying);
        switch (random.nextInt(staying.isEmpty() ? 2 : 5)) {
            case 0 -> reachOnly(leader, Set.of(any(group.nodes).id()));
            case 1 ->
                group.network.set(
                        Fault.NO_RESPONSES,
                        "from " + leader,
                        route -> route.from().equals(leader));
            case 2 -> reachOnly(leader, staying);
            default -> reachOnly(leader, changing);
        }
    }

    private void reachOnly(String sender, Set<String> reached) {
        group.network.set(
                Fault.ONLY_VOTES,
                "from " + sender + " except to " + reached,
                route -> route.from().equals(sender) && !reached.contains(route.to()));
    }

    private synchronized void injectFault() {
        if (lastVictim.isDone()) {
            return;
        }
        Node node = anyNode();
        String id = node.id();
        Fault fault = any(List.of(Fault.values()));
        Set<String> side = new TreeSet<>(List.of(id, any(group.nodes).id()));
        Network network = group.network;
        switch (random.nextInt(18)) {
            case 0, 1, 2 ->
                network.set(
                        fault,
                        "of " + id,
                        route -> route.from().equals(id) || route.to().equals(id));
            case 3, 4 ->
                network.set(fault, "around " + side, route -> side.contains(route.from()) != side.contains(route.to()));
            case 5 ->
                network.set(
                        fault, "between " + side, route -> side.contains(route.from()) && side.contains(route.to()));
            case 6 -> reachOnly(id, side);
            case 7, 8 -> inject(() -> restart(node));
            case 9 -> node.replica().ifPresent(replica -> inject(() -> hang(replica)));
            case 10 -> node.replica().ifPresent(replica -> inject(() -> block(replica.fsync, "the fsync of " + id)));
            case 11, 12 -> inject(this::leaveFollowerBehind);
            case 13 -> inject(this::transferLeadership);
            case 14, 15 -> inject(() -> failVoteWrite(node));
            default -> network.heal();
        }
    }

    private void restart(Node node) throws Exception {
        if (random.nextInt(4) == 0) {
            node.stop();
        } else {
            node.replica().ifPresent(replica -> replica.fsync.close());
            group.trace.runFor(random.nextInt(2 * TICK_MILLIS));
            node.losePower();
        }
        awaitEndOfFault();
        startDuringFaults(node);
    }

    /** The transfer begins a new term, so that there is a write. */
    private void failVoteWrite(Node node) throws Exception {
        CompletableFuture<?> transfer = group.inBackground(() -> {
            group.trace.runFor(TICK_MILLIS / 4);
            transferLeadership();
        });
        node.failVoteWrite(random.nextInt(3) == 0 ? ReplicaDisk.DURABLE_VOTE : ReplicaDisk.RATIS_VOTE);
        startDuringFaults(node);
        transfer.join();
    }

    private void startDuringFaults(Node node) throws Exception {
        synchronized (node) {
            if (!lastVictim.isDone()) {
                node.start();
            }
        }
    }

    /** Purges the entries that a stopped node needs. Only closed segments are purged, and a new term closes one. */
    private void leaveFollowerBehind() throws Exception {
        Node node = group.leader().flatMap(this::anyFollower).orElseGet(this::anyNode);
        node.stop();
        transferLeadership();
        group.trace.runFor(TICK_MILLIS);
        group.leader().ifPresent(group.clients::commits);
        for (Node other : group.nodes) {
            other.compact();
        }
        startDuringFaults(node);
    }

    private void hang(Replica replica) throws InterruptedException {
        group.trace.count(Coverage.HUNG_MEMBER);
        block(replica.responsive, replica.id);
    }

    private void block(Gate gate, String name) throws InterruptedException {
        gate.close();
        group.trace.add(name + " hangs");
        awaitEndOfFault();
        group.trace.add(name + " resumes");
        gate.open();
    }

    /** Retries, because a leader rejects a transfer during a membership change. */
    private void transferLeadership() throws InterruptedException {
        for (int attempt = 0; attempt < MAX_TRANSFER_ATTEMPTS && !lastVictim.isDone(); attempt++) {
            Optional<Replica> leader = group.leader();
            Optional<Node> successor = leader.flatMap(this::anyFollower);
            if (successor.isPresent()) {
                group.trace.add(leader.get().id + " transfers leadership to "
                        + successor.get().id());
                try {
                    leader.get().member.handOver(successor.get().id());
                    return;
                } catch (IOException | RuntimeException e) { // Ratis throws the latter while it closes
                    group.trace.add("the transfer fails with " + e.getClass().getSimpleName());
                }
            }
            group.trace.runFor(TICK_MILLIS);
        }
    }

    private Optional<Node> anyFollower(Replica leader) {
        List<Replica> followers = group.running().stream()
                .filter(other -> !other.equals(leader)
                        && leader.member.configuration().members().isVoter(other.id))
                .toList();
        return followers.isEmpty() ? Optional.empty() : Optional.of(group.node(any(followers).id));
    }

    private void awaitEndOfFault() throws InterruptedException {
        var _ = faultsEnd.await(random.nextInt(MAX_FAULT_MILLIS), TimeUnit.MILLISECONDS);
    }

    private void inject(Group.Task fault) {
        faults.add(group.inBackground(fault));
    }

    private void endFaults() throws Exception {
        synchronized (this) { // waits for a fault that is being injected
            group.network.endFaults();
        }
        faultsEnd.countDown();
        CompletableFuture.allOf(faults.toArray(CompletableFuture<?>[]::new)).get(2, TimeUnit.MINUTES);
        group.trace.add("the liveness phase begins");
    }

    /** Prefers the leader. */
    private Node anyNode() {
        return group.leader()
                .filter(leader -> random.nextInt(3) == 0)
                .map(leader -> group.node(leader.id))
                .orElse(any(group.nodes));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
