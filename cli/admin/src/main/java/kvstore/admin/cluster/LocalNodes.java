package kvstore.admin.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import kvstore.cli.process.ProcessLoad;
import kvstore.cluster.health.Health;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.internal.BackgroundThreads;
import kvstore.net.Address;
import kvstore.net.Login;

/** Nodes whose directories are on this machine, so that their process state is known. */
final class LocalNodes implements ClusterNodes {
    private static final long LOOK_MILLIS = 50;
    private static final long ANSWER_SECONDS = 30;
    private static final Executor ASKING = BackgroundThreads.named("kvstore-ask");

    private final List<LocalNode> nodes;

    LocalNodes(List<LocalNode> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    /** Queries all nodes in parallel, and retries once for those that do not respond. */
    @Override
    public ClusterState state() throws IOException {
        List<CompletableFuture<NodeState>> states = new ArrayList<>();
        for (LocalNode node : nodes) {
            OptionalLong pid = node.pid();
            NodeState.Place place = node.isDamaged() ? NodeState.Place.HERE_AND_DAMAGED : NodeState.Place.HERE;
            if (pid.isEmpty()) {
                states.add(CompletableFuture.completedFuture(new NodeState(node.self(), place, pid, Optional.empty())));
            } else if (node.isPaused()) {
                states.add(CompletableFuture.completedFuture(
                        new NodeState(node.self(), NodeState.Place.HERE_AND_PAUSED, pid, Optional.empty())));
            } else {
                states.add(CompletableFuture.supplyAsync(() -> running(node, place, pid), ASKING));
            }
        }
        return new ClusterState(states.stream().map(CompletableFuture::join).toList());
    }

    private static NodeState running(LocalNode node, NodeState.Place defaultPlace, OptionalLong pid) {
        Optional<NodeStatus> answer = node.status();
        NodeState.Place place = defaultPlace;
        if (answer.isEmpty()) {
            ProcessLoad load = ProcessLoad.begin(pid.orElseThrow());
            answer = node.status(StatusTimeouts.SECOND_QUESTION);
            if (answer.isEmpty() && load.isBusy()) {
                place = Address.parse(node.address()).takesConnections()
                        ? NodeState.Place.HERE_AND_BUSY
                        : NodeState.Place.HERE_AND_NOT_LISTENING;
            }
        }
        return new NodeState(node.self(), place, pid, answer);
    }

    @Override
    public <T> T ask(Question<T> question) throws IOException, InterruptedException {
        try (NodeClient node = any().client()) {
            return question.ask(node);
        }
    }

    @Override
    public Login login() throws IOException {
        return nodes.isEmpty() ? Login.NONE : nodes.get(0).login();
    }

    /** Returns the first cluster member, preferably one whose disk works. Waits for one while any node is running. */
    LocalNode any() throws IOException, InterruptedException {
        long started = System.nanoTime();
        while (true) {
            Optional<LocalNode> member = bestMember();
            if (member.isPresent()) {
                return member.get();
            }
            boolean runs = false;
            for (LocalNode node : nodes) {
                runs |= node.runs();
            }
            if (!runs || System.nanoTime() - started > TimeUnit.SECONDS.toNanos(ANSWER_SECONDS)) {
                throw new IOException(
                        runs
                                ? "no other node is reachable; run 'kv cluster status' for details"
                                : "no other node is running; start them first with 'kv cluster restart'");
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        }
    }

    private Optional<LocalNode> bestMember() {
        List<LocalNode> stalled = new ArrayList<>();
        for (LocalNode node : nodes) {
            Optional<NodeStatus> status = node.status().filter(NodeState::belongs);
            if (status.isPresent()) {
                if (Health.of(status.get()).followsLeader()) {
                    return Optional.of(node);
                }
                stalled.add(node);
            }
        }
        return stalled.stream().findFirst();
    }
}
