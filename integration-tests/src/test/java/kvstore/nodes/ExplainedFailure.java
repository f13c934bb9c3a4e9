package kvstore.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.admin.cluster.LocalNode;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;

/**
 * A failure with the nodes' diagnostics at that moment: their state, log tails and blocked threads. A CI run keeps only
 * its output, and the next test restarts the nodes.
 */
public final class ExplainedFailure extends AssertionError {
    private static final long serialVersionUID = 1;

    private static final int LAST_LINES = 40;
    private static final int MAX_CHARACTERS = 400;

    /** Matches the reasons for which a replica stops. The lines about the shutdown push them out of the log's tail. */
    private static final Pattern FATAL = Pattern.compile(
            "caught a Throwable|hit exception|result (SHUTDOWN|NOT_IN_CONF)|cannot be written|transfer failed"
                    + "|^\\s+(Caused by: )?[\\w.$]+(Exception|Error)\\b");

    private ExplainedFailure(String message, Throwable failure) {
        super(message, failure);
    }

    /** Returns the failure itself if it already has diagnostics, because the nodes' state has changed since. */
    public static ExplainedFailure of(Throwable failure, List<LocalNode> nodes) {
        return failure instanceof ExplainedFailure known
                ? known
                : new ExplainedFailure(
                        failure + "\n"
                                + nodes.stream().map(ExplainedFailure::said).collect(Collectors.joining("\n")),
                        failure);
    }

    private static String said(LocalNode node) {
        String state = node.status().map(ExplainedFailure::state).orElse("does not answer");
        return Stream.concat(lastLines(node.log()), blockedThreads(node))
                .map(line -> line.substring(0, Math.min(line.length(), MAX_CHARACTERS)))
                .collect(Collectors.joining("\n    ", "  " + node.name() + " " + state + "\n    ", ""));
    }

    private static String state(NodeStatus status) {
        GroupStatus first = status.getGroups(0);
        String heard = status.getHeardList().stream()
                .map(other -> NodeName.of(other.getNode()) + " " + other.getMillis() + " ms ago")
                .collect(Collectors.joining(", "));
        return "%s in term %d, leader '%s', committed %d, applied %d, heard [%s] %s"
                .formatted(
                        first.getRole(),
                        first.getTerm(),
                        first.getLeader(),
                        first.getCommitted(),
                        first.getApplied(),
                        heard,
                        first.getTrouble());
    }

    private static Stream<String> lastLines(Path log) {
        try {
            List<String> lines = Files.readAllLines(log);
            int tail = Math.max(0, lines.size() - LAST_LINES);
            List<String> reasons =
                    lines.stream().limit(tail).filter(FATAL.asPredicate()).toList();
            return Stream.concat(
                    reasons.stream().skip(Math.max(0, reasons.size() - LAST_LINES)),
                    lines.stream().skip(tail));
        } catch (IOException e) {
            return Stream.of("its log cannot be read: " + e);
        }
    }

    /**
     * Returns the threads blocked on a lock, with their top frames. A node that only waits for other nodes has none.
     */
    private static Stream<String> blockedThreads(LocalNode node) {
        try {
            OptionalLong pid = node.pid();
            if (pid.isEmpty()) {
                return Stream.of("it does not run");
            }
            Process dump = new ProcessBuilder(
                            "timeout",
                            "10",
                            Path.of(System.getProperty("java.home"), "bin", "jstack")
                                    .toString(),
                            Long.toString(pid.getAsLong()))
                    .redirectErrorStream(true)
                    .start();
            String threads = new String(dump.getInputStream().readAllBytes(), UTF_8);
            return Stream.of(threads.split("\n\n", -1))
                    .filter(thread -> thread.contains("State: BLOCKED") || thread.contains("deadlock"))
                    .flatMap(thread -> thread.lines().limit(LAST_LINES));
        } catch (IOException e) {
            return Stream.of("its threads cannot be seen: " + e);
        }
    }
}
