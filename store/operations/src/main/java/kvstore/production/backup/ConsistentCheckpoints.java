package kvstore.production.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.v1.BeginCutReply;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.Closing;
import kvstore.net.Login;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes checkpoints of all shards that show one instant, by optimistic validation. A node runs the two rounds of a
 * {@link kvstore.cluster.crossshard.Cut}, and the replicas take their checkpoints in between.
 *
 * <p>The first attempt pauses no writes. It succeeds on an idle cluster. On a busy one, it makes the replicas catch up
 * and flush their memtables, which shortens the next attempt. That attempt holds the writes until its validation.
 *
 * <p><b>Lifecycle.</b> An instance serves one call of {@link #take}.
 */
final class ConsistentCheckpoints {
    private static final Logger LOG = LoggerFactory.getLogger(ConsistentCheckpoints.class);

    /** The limit of the first hold, which doubles with each retry. Validation normally ends it sooner. */
    private static final int FIRST_HOLD_MILLIS = 500;

    private static final int MAX_HOLD_MILLIS = 8_000;
    private static final int MAX_HOLDS = 6;

    /** How long failed calls are retried, which allows for a failover. */
    private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(1);

    private static final long RETRY_MILLIS = 500;

    private final Sources sources;
    private final Login login;
    private final List<Download> shards;
    private int holds;

    /** @param shards the prepared downloads of all groups that own slots, in slot order */
    ConsistentCheckpoints(Sources sources, Login login, List<Download> shards) {
        this.sources = sources;
        this.login = login;
        this.shards = shards;
    }

    void take() throws IOException {
        if (!attemptThroughAnyNode()) {
            throw new IOException("no backup was made: the shards could not take their checkpoints while writes were"
                    + " paused; try again when the nodes are less busy");
        }
    }

    /** Returns false if keys changed during every attempt. */
    private boolean attemptThroughAnyNode() throws IOException {
        long firstFailure = 0;
        for (int failures = 0; ; failures++) {
            try (NodeClient node = new NodeClient(coordinator(failures).getAddress(), login)) {
                return attempt(node);
            } catch (ReplicaException e) {
                throw e;
            } catch (IOException e) {
                firstFailure = failures == 0 ? System.nanoTime() : firstFailure;
                if (System.nanoTime() - firstFailure > RETRY_TIMEOUT.toNanos()) {
                    throw new IOException("no backup was made, because a shard is unavailable: " + e.getMessage(), e);
                }
                LOG.debug("a cut failed and will be retried", e);
                RetryDelay.millis(RETRY_MILLIS, "the checkpoints were taken");
            }
        }
    }

    /** Rotates through the nodes, because a node may be partitioned from the others. */
    private NodeStatus coordinator(int failures) throws IOException {
        List<NodeStatus> candidates = sources.statuses().stream()
                .sorted(Comparator.comparing(NodeStatus::getNode))
                .toList();
        return candidates.get(failures % candidates.size());
    }

    /** Always starts without a hold, so that no writer is paused in vain while a shard is unavailable. */
    private boolean attempt(NodeClient node) throws IOException {
        List<String> groups = shards.stream().map(Download::group).toList();
        int holdMillis = 0;
        while (true) {
            shards.forEach(Download::discardCheckpoint);
            BeginCutReply begun = node.beginCut(groups, holdMillis);
            long started = System.nanoTime();
            boolean consistent = takeAndValidate(node, begun);
            LOG.debug(
                    "a cut with a hold of up to {} ms took {} ms: consistent={}",
                    holdMillis,
                    Duration.ofNanos(System.nanoTime() - started).toMillis(),
                    consistent);
            if (consistent || holds == MAX_HOLDS) {
                return consistent;
            }
            holdMillis = Math.min(MAX_HOLD_MILLIS, FIRST_HOLD_MILLIS << holds++);
        }
    }

    private boolean takeAndValidate(NodeClient node, BeginCutReply begun) throws IOException {
        try {
            Download.takeCheckpoints(shards, begun.getIndexesMap());
        } catch (ReplicaException e) {
            Closing.after(e, () -> node.endCut(begun)); // resumes the writes
            throw e;
        }
        return node.endCut(begun);
    }
}
