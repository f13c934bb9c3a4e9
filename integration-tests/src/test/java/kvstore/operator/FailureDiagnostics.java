package kvstore.operator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kvstore.nodes.ProcessCluster;

/**
 * The nodes' logs and thread dumps after a failure. They are saved in {@code target/operator-PID}, because the
 * cluster's directory is deleted.
 */
final class FailureDiagnostics {
    private static final int LAST_LINES = 4;
    private static final int MAX_CHARACTERS = 300;
    private static final int MAX_SECONDS = 10;

    private final Path target;

    /** @param cluster the cluster's name within this test */
    FailureDiagnostics(String cluster) {
        target = Path.of("target", "operator-" + ProcessHandle.current().pid(), cluster);
    }

    /** Saves the evidence, and reports the end of each node's log. */
    void keep(ProcessCluster nodes, StepLog story) throws IOException, InterruptedException {
        Files.createDirectories(target);
        Map<Integer, ProcessHandle> processes = nodes.hosts().processes();
        processes.keySet().retainAll(nodes.hosts().awake());
        for (Map.Entry<Integer, ProcessHandle> node : processes.entrySet()) {
            keepThreads(node.getValue(), target.resolve("n" + node.getKey() + "-threads.txt"));
        }
        keepThreads(ProcessHandle.current(), target.resolve("test-threads.txt"));
        for (int node : nodes.hosts().directories()) {
            Path log = target.resolve("n" + node + "-log.txt");
            if (!Files.exists(nodes.hosts().log(node))) {
                continue; // it was never started
            }
            Files.copy(nodes.hosts().log(node), log, StandardCopyOption.REPLACE_EXISTING);
            story.add(lastWords(nodes, node));
        }
        story.add("more is in " + target);
    }

    /** Returns the end of a node's log as one line. Stack traces are reduced to their exceptions. */
    static String lastWords(ProcessCluster nodes, int node) throws IOException {
        List<String> said = nodes.hosts().output(node).stream()
                .filter(line -> !line.startsWith("\t"))
                .map(line -> line.substring(0, Math.min(line.length(), MAX_CHARACTERS)))
                .toList();
        return "n" + node + " said: "
                + String.join(" | ", said.subList(Math.max(0, said.size() - LAST_LINES), said.size()));
    }

    private static void keepThreads(ProcessHandle process, Path file) throws IOException, InterruptedException {
        Process dump = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "jstack")
                                .toString(),
                        Long.toString(process.pid()))
                .redirectErrorStream(true)
                .redirectOutput(file.toFile())
                .start();
        if (!dump.waitFor(MAX_SECONDS, TimeUnit.SECONDS)) {
            dump.destroyForcibly();
        }
    }
}
