package kvstore.admin.service;

import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.link.Workers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the broken links of a joining node in the background, because {@code systemctl} blocks during the join. */
final class JoinWatcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JoinWatcher.class);
    private static final long INTERVAL_SECONDS = 3;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(Workers.named("kv-join"));
    private String reported = "";

    /** Queries the joining node. */
    @FunctionalInterface
    interface StatusSource {
        NodeStatus get() throws IOException;
    }

    JoinWatcher(StatusSource node, Consumer<String> notes) {
        var _ = timer.scheduleWithFixedDelay(
                () -> check(node, notes), INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    private void check(StatusSource node, Consumer<String> notes) {
        try {
            String problem = node.get().getJoin().getBrokenLinks();
            if (!problem.isEmpty() && !problem.equals(reported)) {
                notes.accept("kv: " + problem);
            }
            reported = problem;
        } catch (IOException e) {
            LOG.debug("the node has not started yet; the command itself reports a failed start", e);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
