package kvstore.course.raft.node;

import java.io.IOException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kvstore.cli.terminal.Output;

/** The role, term, log length and commit index of each node, as the node itself reports them. */
public final class NodeTable {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.S", Locale.ROOT);
    private static final long POLL_MILLIS = 200;

    private final Map<String, RaftCluster.Node> nodes;

    private NodeTable(Map<String, RaftCluster.Node> nodes) {
        this.nodes = nodes;
    }

    /** Asks all nodes of some clusters. The key of a cluster is the prefix of its nodes' names. */
    public static NodeTable of(Map<String, RaftCluster> clusters) throws IOException, InterruptedException {
        Map<String, RaftCluster.Node> nodes = new LinkedHashMap<>();
        for (Map.Entry<String, RaftCluster> cluster : clusters.entrySet()) {
            cluster.getValue().nodes().forEach(node -> nodes.put(cluster.getKey() + node.name(), node));
        }
        return new NodeTable(nodes);
    }

    /** Prints the table whenever it changes, until no node runs. Earlier tables stay, as the history of a failover. */
    public static void watch(Map<String, RaftCluster> clusters, Output out) throws IOException, InterruptedException {
        List<String> shown = List.of();
        while (true) {
            NodeTable table = of(clusters);
            if (!table.lines().equals(shown)) {
                shown = table.lines();
                out.println(TIME.format(LocalTime.now(ZoneId.systemDefault())));
                table.print(out);
                out.println("");
                out.flush();
            }
            if (table.nodes.values().stream().allMatch(node -> node.pid().isEmpty())) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    public boolean allRespond() {
        return nodes.values().stream().noneMatch(node -> node.stats().isEmpty());
    }

    public void print(Output out) throws IOException {
        for (String line : lines()) {
            out.println(line);
        }
    }

    private List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(row("node", "kv --connect", "role", "term", "log", "commit")));
        nodes.forEach((name, node) -> lines.add(
                node.stats().isEmpty()
                        ? row(name, node.address(), node.pid().isEmpty() ? "not running" : "no answer", "", "", "")
                        : row(
                                name,
                                node.address(),
                                RaftCluster.nameOf(node.role()),
                                node.term(),
                                node.lastIndex(),
                                node.committed())));
        return lines;
    }

    private static String row(Object name, Object address, Object role, Object term, Object log, Object commit) {
        return String.format(Locale.ROOT, "%-5s %-16s %-14s %5s %8s %8s", name, address, role, term, log, commit)
                .stripTrailing();
    }
}
