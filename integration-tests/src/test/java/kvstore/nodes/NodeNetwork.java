package kvstore.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A network namespace for each node, all on one virtual switch, so that two nodes can be partitioned while everything
 * else reaches both. It exists only in memory, and disappears when this process exits or is killed.
 */
public final class NodeNetwork implements Closeable {
    /** An unused MAC address: frames sent to it are silently dropped. */
    private static final String NOBODY = "02:00:00:00:00:00";

    private static final int OWN_HOST = 254;
    private static final int LARGEST_BYTE = 255;

    /** A subnet of the range reserved for network testing, which is never routed publicly. */
    private final String prefix = "198.18." + ThreadLocalRandom.current().nextInt(1, LARGEST_BYTE) + ".";

    private final List<Process> nodes = new ArrayList<>();
    private final Process hub;

    /** @throws IOException if this machine does not allow it, or has no tools for it */
    public NodeNetwork(int size) throws IOException {
        hub = separate();
        try {
            String card = "kvtest" + ThreadLocalRandom.current().nextInt(10_000);
            run("ip", "link", "add", card, "type", "veth", "peer", "name", "host", "netns", pid(hub));
            run("ip", "address", "add", prefix + OWN_HOST + "/24", "dev", card);
            run("ip", "link", "set", card, "up");
            inside(hub, "ip", "link", "add", "hub", "type", "bridge");
            inside(hub, "ip", "link", "set", "hub", "up");
            plugIn("host");
            for (int i = 1; i <= size; i++) {
                Process node = separate();
                nodes.add(node);
                inside(
                        hub,
                        "ip",
                        "link",
                        "add",
                        "node" + i,
                        "type",
                        "veth",
                        "peer",
                        "name",
                        "card",
                        "netns",
                        pid(node));
                plugIn("node" + i);
                inside(node, "ip", "address", "add", addressOf("n" + i) + "/24", "dev", "card");
                inside(node, "ip", "link", "set", "card", "up");
                inside(node, "ip", "link", "set", "lo", "up");
            }
        } catch (IOException | RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /** Returns {@code null} if this machine does not permit it; nodes then cannot be partitioned. */
    public static @Nullable NodeNetwork ifAllowed(int size) {
        try {
            return new NodeNetwork(size);
        } catch (IOException e) {
            System.out.println("SKIPPED: cutting nodes off from each other because " + e.getMessage());
            return null;
        }
    }

    /** Starts a process in its own network namespace. It exits with this process, which closes its input. */
    private static Process separate() throws IOException {
        Process process = new ProcessBuilder("unshare", "--net", "sh", "-c", "echo ready; exec cat")
                .redirectErrorStream(true)
                .start();
        String line = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8)).readLine();
        if (!"ready".equals(line)) {
            process.destroyForcibly();
            throw new IOException("no process can have a network of its own here: " + line);
        }
        return process;
    }

    private void plugIn(String card) throws IOException {
        inside(hub, "ip", "link", "set", card, "master", "hub");
        inside(hub, "ip", "link", "set", card, "up");
    }

    private static String pid(Process process) {
        return Long.toString(process.pid());
    }

    private static void inside(Process network, String... command) throws IOException {
        List<String> all = new ArrayList<>(List.of("nsenter", "--target", pid(network), "--net"));
        all.addAll(List.of(command));
        run(all.toArray(String[]::new));
    }

    private static void run(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        try {
            if (process.waitFor() != 0) {
                throw new IOException(String.join(" ", command) + " has failed: " + output.strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted: " + String.join(" ", command), e);
        }
    }

    /** Returns the IP address of a node, such as {@code n1}. */
    public String addressOf(String node) {
        return prefix + node.substring(1);
    }

    /** Wraps {@code kv node} to run without TLS in the network namespace of the node whose directory it is given. */
    public List<String> inNetworkOfNode(List<String> program) {
        StringBuilder script = new StringBuilder(
                "for word; do case $last in --data) node=${word##*/};; esac; last=$word; done; case $node in ");
        for (int i = 0; i < nodes.size(); i++) {
            script.append('n')
                    .append(i + 1)
                    .append(") network=")
                    .append(pid(nodes.get(i)))
                    .append(";; ");
        }
        script.append("esac; exec nsenter --target $network --net \"$@\" --insecure");
        List<String> command = new ArrayList<>(List.of("sh", "-c", script.toString(), "sh"));
        command.addAll(program);
        return command;
    }

    /** Wraps a command to run in a node's network namespace. */
    public List<String> inNetworkOf(String node, List<String> program) {
        List<String> command = new ArrayList<>(List.of("nsenter", "--target", pid(networkOf(node)), "--net"));
        command.addAll(program);
        return command;
    }

    /** Drops traffic between two nodes in both directions. */
    public void cut(String one, String other) throws IOException {
        lose(one, other);
        lose(other, one);
    }

    /** Drops traffic in one direction only. */
    public void lose(String from, String to) throws IOException {
        inside(
                networkOf(from),
                "ip",
                "neighbour",
                "replace",
                addressOf(to),
                "lladdr",
                NOBODY,
                "dev",
                "card",
                "nud",
                "permanent");
    }

    public void heal(String one, String other) throws IOException {
        deliver(one, other);
        deliver(other, one);
    }

    /** Undoes {@link #lose}. */
    public void deliver(String from, String to) throws IOException {
        inside(networkOf(from), "ip", "neighbour", "delete", addressOf(to), "dev", "card");
    }

    private Process networkOf(String node) {
        return nodes.get(Integer.parseInt(node.substring(1)) - 1);
    }

    @Override
    public void close() {
        nodes.forEach(Process::destroyForcibly);
        hub.destroyForcibly();
    }
}
