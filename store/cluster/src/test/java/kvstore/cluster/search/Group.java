package kvstore.cluster.search;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.ratis.RaftProxy;
import kvstore.cluster.v1.Member;

/** Five nodes, of which three are the first voters, with their network, clients and background tasks. */
final class Group {

    static final int NODES = 5;
    static final int FIRST_VOTERS = 3;

    /** Generous, because many schedules share the machine. */
    private static final Duration LIVENESS_TIMEOUT = Duration.ofSeconds(30);

    final List<Node> nodes = new ArrayList<>();
    final Trace trace =
            new Trace(() -> nodes.stream().map(node -> "    " + node).collect(Collectors.joining("\n")));
    final Invariants invariants = new Invariants(trace);
    final Clients clients = new Clients(trace);
    final Network network;

    /** Work whose failure is a violation. */
    @FunctionalInterface
    interface Task {
        void run() throws Exception;
    }

    /** @param firstPort the first of two ports per node */
    Group(Path directory, int firstPort, Random random, Consumer<RaftProxy.Request> trigger) {
        UUID id = UUID.randomUUID();
        List<Member> members = IntStream.range(0, NODES)
                .mapToObj(i -> Member.newBuilder()
                        .setId("n" + (i + 1))
                        .setAddress("127.0.0.1:" + (firstPort + i))
                        .setLogAddress("127.0.0.1:" + (firstPort + NODES + i))
                        .build())
                .toList();
        List<Member> voters = members.subList(0, FIRST_VOTERS);
        network = new Network(members, invariants, trace, random, trigger);
        for (Member member : members) {
            NodeIdentity identity = new NodeIdentity(id, id, member, voters.contains(member) ? voters : List.of());
            nodes.add(new Node(identity, directory.resolve(member.getId()), network, invariants, trace));
        }
    }

    Node node(String id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst().orElseThrow();
    }

    List<Replica> running() {
        return nodes.stream().flatMap(node -> node.replica().stream()).toList();
    }

    Optional<Replica> leader() {
        return running().stream()
                .filter(Replica::leads)
                .max(Comparator.comparingLong(replica -> replica.member.term()));
    }

    CompletableFuture<?> inBackground(Task task) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        task.run();
                    } catch (Exception | AssertionError | LinkageError e) {
                        trace.violate("unexpected failure: " + Search.describe(e));
                    }
                },
                Search.THREADS);
    }

    /** Lets the members run for a time, and returns false if there is a violation. */
    boolean runFor(long millis) throws InterruptedException {
        for (Replica replica : running()) {
            if (!replica.member.isAlive() && !replica.mayStop && replica.isUp()) {
                trace.violate(replica.id + " has shut itself down");
            }
        }
        return trace.runFor(millis);
    }

    /** Requires that a write is committed, and that every running member then has all acknowledged writes. */
    void requireProgress(String situation) throws InterruptedException {
        await(
                "no write is committed " + situation,
                () -> leader().filter(clients::commits).isPresent());
        await(
                "a member lacks acknowledged writes " + situation,
                () -> leader().filter(leader -> running().stream()
                                .filter(replica ->
                                        leader.member.configuration().members().has(replica.id))
                                .allMatch(clients::hasAllWrites))
                        .isPresent());
    }

    void await(String violation, BooleanSupplier condition) throws InterruptedException {
        long started = MachineLoad.nanoTime();
        while (!trace.hasViolation() && !condition.getAsBoolean() && runFor(100)) {
            if (MachineLoad.nanoTime() - started > LIVENESS_TIMEOUT.toNanos()) {
                trace.violate(violation);
            }
        }
    }
}
