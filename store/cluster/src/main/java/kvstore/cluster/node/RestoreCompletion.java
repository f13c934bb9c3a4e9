package kvstore.cluster.node;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import kvstore.Snapshot;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.hosting.HostedGroups;
import kvstore.cluster.peers.PeerClient;
import kvstore.cluster.state.Extension;
import kvstore.cluster.state.InitialRevision;
import kvstore.cluster.state.RestoreApplier;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.RestoreOpening;
import kvstore.cluster.v1.RestorePlan;
import kvstore.cluster.v1.RestoreRequest;
import kvstore.cluster.v1.RestoreState;
import kvstore.cluster.v1.RestoreStep;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the groups of a committed restore if its command has not, because it was interrupted. The leader of the first
 * group does this, and opens that group last. The steps are idempotent, so they may race with those of the command.
 *
 * <p>Not thread-safe.
 */
final class RestoreCompletion {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreCompletion.class);

    /** The time for the command to finish, and for all nodes to learn the restored users. */
    private static final Duration DELAY = Duration.ofSeconds(5);

    private final HostedGroups groups;
    private final GroupMember first;
    private final RestoreService restores;

    /** When this node first saw the commit. */
    private OptionalLong committedNanos = OptionalLong.empty();

    RestoreCompletion(HostedGroups groups) {
        this.groups = groups;
        this.first = groups.first().member();
        this.restores = new RestoreService(groups);
    }

    /** Call periodically. */
    void check() throws IOException {
        RestoreState state = first.restoreState();
        if (!state.getCommitted() || state.getFinished()) {
            return;
        }
        committedNanos = OptionalLong.of(committedNanos.orElseGet(System::nanoTime));
        if (first.leads() && System.nanoTime() - committedNanos.getAsLong() >= DELAY.toNanos()) {
            open(state);
            LOG.warn(
                    "the restore of {} is complete; this node has finished it for its command",
                    state.getPlan().getBackupName());
        }
    }

    private void open(RestoreState state) throws IOException {
        RestorePlan plan = state.getPlan();
        // The plan's revisions would look like data from the future if this clock were behind the command's.
        Instant now = Collections.max(List.of(Instant.now(), Instant.ofEpochMilli(plan.getTimeMillis() + 1)));
        InitialRevision revision = new InitialRevision(now);
        revision.raiseAbove(plan.getRevision());
        RestoreOpening.Builder opening = RestoreOpening.newBuilder().setRevision(revision.get());
        openShards(RestoreStep.newBuilder().setId(plan.getId()).setOpen(opening).build());
        if (state.containsPositions(RestoreApplier.EXTENSION_SOURCE)) {
            opening.addAllExtension(first.use(store -> {
                try (Snapshot loaded = store.everything()) {
                    return Extension.load().opening(loaded, revision.get(), now);
                }
            }));
        }
        var _ = restores.run(RestoreRequest.newBuilder()
                .setGroup(first.group())
                .setStep(RestoreStep.newBuilder().setId(plan.getId()).setOpen(opening))
                .build());
    }

    /** A shard without a quorum does not keep the others closed. */
    private void openShards(RestoreStep step) throws IOException {
        IOException failure = null;
        for (PlacedGroup shard : groups.placement().getGroupsList()) {
            try {
                openShard(shard, step);
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Tries each replica, which forwards the step to its leader. */
    private void openShard(PlacedGroup shard, RestoreStep step) throws IOException {
        RestoreRequest request = RestoreRequest.newBuilder()
                .setGroup(shard.getGroup())
                .setStep(step)
                .build();
        IOException failure = new IOException("the shard that starts at slot " + shard.getFirstSlot()
                + " has no reachable leader; start the nodes that are down");
        for (Member node : first.members()) {
            if (shard.getNodesList().contains(node.getId())) {
                try (PeerClient replica = new PeerClient(node, first.contacts())) {
                    if (replica.restore(request).getState().getFinished()) {
                        return;
                    }
                } catch (IOException e) {
                    failure.addSuppressed(e);
                }
            }
        }
        throw failure;
    }
}
