package kvstore.cluster.placement;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.v1.HeardNode;
import kvstore.io.internal.BackgroundThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leadership transfer at shutdown, for all groups that this node leads. The timeout is short, because the peers may be
 * stopping too.
 */
public final class ShutdownLeadershipTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownLeadershipTransfer.class);

    private static final Executor HANDING = BackgroundThreads.named("kvstore-hand-over");

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private ShutdownLeadershipTransfer() {}

    /** Blocks until each transfer has succeeded, failed or timed out. */
    public static void of(Collection<HostedGroup> groups) {
        List<BooleanSupplier> inProgress = new ArrayList<>();
        for (HostedGroup group : groups) {
            successorIn(group).ifPresent(next -> {
                CompletableFuture<?> handing = CompletableFuture.runAsync(() -> handOver(group, next), HANDING);
                long deadline = System.nanoTime()
                        + group.member().timing().unreachableTimeout().toNanos();
                inProgress.add(
                        () -> !handing.isDone() && connected(group).contains(next) && deadline - System.nanoTime() > 0);
            });
        }
        while (inProgress.stream().anyMatch(BooleanSupplier::getAsBoolean)) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private static Optional<String> successorIn(HostedGroup group) {
        return group.member().leads() ? group.leadership().successor(any -> true) : Optional.empty();
    }

    private static List<String> connected(HostedGroup group) {
        return group.neighbours().heard().stream().map(HeardNode::getNode).toList();
    }

    private static void handOver(HostedGroup group, String next) {
        try {
            group.leadership().transferTo(next);
        } catch (IOException e) {
            LOG.debug("leadership transfer failed; the other nodes will elect a leader", e);
        }
    }
}
