package kvstore.course.launch;

import java.io.IOException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import kvstore.cli.terminal.Output;
import kvstore.course.raft.node.RaftCluster;
import kvstore.simple.launch.NodeStatus;

/** The role, term, log length and commit index of each node, as the node itself reports them. */
public record NodeTable(List<String> lines, int running, boolean allRespond) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.S", Locale.ROOT);
    private static final long POLL_MILLIS = 200;

    /** Queries all nodes. */
    public static NodeTable of(Deployment deployment) throws IOException {
        deployment.requireGroups();
        boolean onlyRedis = false; // 'kv raft status' may find the nodes of 'kv learn run'
        for (LocalProcess node : deployment.nodes()) {
            onlyRedis |= node.servesOnlyRedis();
        }
        List<String> lines = new ArrayList<>(
                List.of(row("node", onlyRedis ? "Redis address" : "address", "role", "term", "log", "commit")));
        int running = 0;
        boolean allRespond = true;
        for (LocalProcess node : deployment.nodes()) {
            boolean isRunning = node.handle().isPresent();
            NodeStatus status = node.status().orElse(null);
            String address = onlyRedis ? node.redisAddress() : node.address();
            running += isRunning ? 1 : 0;
            allRespond &= status != null;
            lines.add(
                    status == null
                            ? row(node.name(), address, isRunning ? "no answer" : "not running", "", "", "")
                            : row(
                                    node.name(),
                                    address,
                                    RaftCluster.nameOf(status.role()),
                                    status.term(),
                                    status.lastIndex(),
                                    status.commit()));
        }
        return new NodeTable(lines, running, allRespond);
    }

    /** Prints the table whenever it changes, until no node runs. Earlier tables stay, as the history of a failover. */
    public static void watch(Deployment deployment, Output out) throws IOException, InterruptedException {
        List<String> shown = List.of();
        while (true) {
            NodeTable table = of(deployment);
            if (!table.lines.equals(shown)) {
                shown = table.lines;
                out.println(TIME.format(LocalTime.now(ZoneId.systemDefault())));
                table.print(out);
                out.println("");
                out.flush();
            }
            if (table.running == 0) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    public void print(Output out) throws IOException {
        for (String line : lines) {
            out.println(line);
        }
    }

    private static String row(Object... cells) {
        return String.format(Locale.ROOT, "%-5s %-16s %-14s %5s %8s %8s", cells).stripTrailing();
    }
}
