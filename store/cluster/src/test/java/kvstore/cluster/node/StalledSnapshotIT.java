package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@LongTest
@Timeout(300)
class StalledSnapshotIT {
    private static final List<String> NAMES = List.of("n1", "n2", "n3");
    private static final byte[] KEY = "key".getBytes(UTF_8);

    @TempDir
    private Path directory;

    /** Completed with the name of the first node that sends a snapshot. */
    private final CompletableFuture<String> stalledSender = new CompletableFuture<>();

    private final CompletableFuture<Void> resume = new CompletableFuture<>();

    /** The sender still answers keepalive pings, so no timeout of the connection can end the transfer. */
    @Test
    void writesResumeWhenTheLeaderHangsWhileSendingASnapshot() throws Exception {
        try (TestCluster cluster = TestCluster.of(3, directory, TestCluster.FAST)) {
            try {
                for (String name : NAMES) {
                    cluster.start(name, stallingDisk(name));
                }
                String lagging = leaveFollowerBehind(cluster);
                cluster.start(lagging);
                isolate(cluster, stalledSender.get(2, TimeUnit.MINUTES));

                try (KvClient client = cluster.client(lagging)) {
                    client.put(KEY, "after".getBytes(UTF_8));
                    assertThat(client.get(KEY)).isEqualTo("after".getBytes(UTF_8));
                }
            } finally {
                resume.complete(null);
            }
        }
    }

    /** Stops a follower, and writes until the other nodes have deleted the log entries that it needs. */
    static String leaveFollowerBehind(TestCluster cluster) throws Exception {
        Eventually.isTrue(() -> cluster.statuses().values().stream()
                .noneMatch(status -> status.getGroups(0).getWithoutLog()));
        String lagging = cluster.follower();
        cluster.stop(lagging);
        try (KvClient client = cluster.client(cluster.leader())) {
            for (int i = 0; i < 16; i++) {
                client.put(("large" + i).getBytes(UTF_8), new byte[512 << 10]);
            }
        }
        for (String name : cluster.statuses().keySet()) {
            Eventually.isTrue(() -> !hasFirstSegment(cluster, name));
        }
        return lagging;
    }

    private static boolean hasFirstSegment(TestCluster cluster, String name) throws IOException {
        String group = cluster.node(name).status().getGroups(0).getGroup();
        Path log = cluster.directoryOf(name).resolve(Path.of(group, "log", group, "current"));
        try (Stream<Path> files = Files.list(log)) {
            return files.anyMatch(file -> log.relativize(file).toString().matches("log_(0-.*|inprogress_0)"));
        }
    }

    private static void isolate(TestCluster cluster, String name) {
        List<String> others =
                NAMES.stream().filter(other -> !other.equals(name)).toList();
        cluster.node(name).allowExperiments(others);
        others.forEach(other -> cluster.node(other).allowExperiments(List.of(name)));
    }

    /**
     * Returns a disk that blocks the cluster's first snapshot transfer when the sender opens a file of the checkpoint.
     */
    private Disk stallingDisk(String name) {
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("openRead")
                            && arguments[0].toString().contains("copy-")
                            && stalledSender.complete(name)) {
                        resume.join();
                    }
                    try {
                        return method.invoke(RealDisk.instance(), arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
