package kvstore.admin.cluster;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.v1.BalanceReply;

/**
 * Drives a rebalance to completion. The nodes do the work; this class repeats the request until replicas and leaders
 * are evenly distributed. After an interruption the cluster keeps working, and the next run resumes the rebalance.
 */
public final class RebalanceDriver {
    private static final long PAUSE_MILLIS = 500;

    /** Limit on consecutive failures. Some are expected, because leadership transfers briefly leave no leader. */
    private static final int FAILURES = 60;

    private final Asked asked;
    private final long pauseMillis;

    /** Sends one rebalance request. */
    @FunctionalInterface
    interface Asked {
        BalanceReply ask() throws IOException, InterruptedException;
    }

    RebalanceDriver(Asked asked, long pauseMillis) {
        this.asked = asked;
        this.pauseMillis = pauseMillis;
    }

    public static RebalanceDriver of(ClusterNodes nodes) {
        return new RebalanceDriver(() -> nodes.ask(NodeClient::balance), PAUSE_MILLIS);
    }

    /** Returns a driver that requires the given number of shards. */
    public static RebalanceDriver of(ClusterNodes nodes, int shards) {
        return new RebalanceDriver(() -> nodes.ask(node -> node.balance(shards)), PAUSE_MILLIS);
    }

    /**
     * Blocks until the cluster is balanced.
     *
     * @param progress receives every response except the last
     * @throws IllegalArgumentException if this cluster cannot be sharded, or lacks the space to continue
     * @throws IOException after too many consecutive failed requests
     */
    public BalanceReply finish(Consumer<BalanceReply> progress) throws IOException, InterruptedException {
        int failures = 0;
        while (true) {
            try {
                BalanceReply state = asked.ask();
                if (state.getEven()) {
                    return state;
                }
                failures = 0;
                progress.accept(state);
            } catch (IOException e) {
                failures++;
                if (failures == FAILURES) {
                    throw e;
                }
            }
            TimeUnit.MILLISECONDS.sleep(pauseMillis);
        }
    }
}
