package kvstore.cluster.node;

import static kvstore.cluster.contacts.TimingOption.REPLICA_FAILURE_TIMEOUT;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.hosting.HostedGroups;
import kvstore.cluster.members.CloneWatch;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.members.RemovalRule;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.io.Disk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a node that is not a member of the cluster stops. It keeps running until the {@link RemovalRule} has
 * released each of its replicas, as a last check that no shard still needs it.
 *
 * <p>Not thread-safe.
 */
final class Departure {
    private static final Logger LOG = LoggerFactory.getLogger(Departure.class);
    private static final Pattern GROUP_ID = Pattern.compile("[0-9a-f-]{36}");

    private final Member self;
    private final Path directory;
    private final Disk disk;
    private final HostedGroups groups;
    private final GroupMember metadata;
    private final CloneWatch clones;

    /** Whether this process has seen the node in its own configuration. */
    private boolean wasMember;

    /** Whether the last reliable member list lacked this node. */
    private boolean removed;

    private long aliveNanos = System.nanoTime();
    private String warning = "";

    Departure(Member self, Path directory, Disk disk, HostedGroups groups, CloneWatch clones) {
        this.self = self;
        this.directory = directory;
        this.disk = disk;
        this.groups = groups;
        this.metadata = groups.first().member();
        this.clones = clones;
    }

    /** Returns why the node must stop now, to follow its name in a message. Call periodically once it has joined. */
    Optional<String> reasonToStop() throws IOException {
        wasMember |= isListed();
        if (metadata.isAlive()) {
            aliveNanos = System.nanoTime();
        }
        Optional<RemovalRule> observed = groups.first().place().observeIfInDoubt(metadata.members());
        if (observed.isPresent() && isReleased(observed.get())) {
            return Optional.of(
                    wasMember
                            ? "does not belong to the cluster any more; delete its directory, or let it join as a new node"
                            : "is not a member of the cluster, because its join was interrupted or it was removed; to add it, start it with --join ADDRESS and the same directory");
        }
        return !removed && hasStoppedMetadata() && metadata.timing().hasElapsed(REPLICA_FAILURE_TIMEOUT, aliveNanos)
                ? Optional.of(
                        "has stopped during its removal, which no leader has confirmed; keep its directory, and start it again")
                : Optional.empty();
    }

    /** Returns whether the first group's replica has stopped because of a removal, as opposed to a disk failure. */
    boolean hasStoppedMetadata() {
        return !metadata.isAlive() && (removed || (wasMember && !isListed()));
    }

    private boolean isListed() {
        return metadata.configuration().members().has(self.getId());
    }

    private boolean isReleased(RemovalRule rule) throws IOException {
        Optional<GroupStatus> cluster = rule.committedView(metadata.group(), metadata.applied());
        if (cluster.isEmpty()) {
            return false;
        }
        removed = !RemovalRule.lists(cluster.get(), self.getId());
        if (!removed) {
            if (!cluster.get().getMembersList().contains(self)) {
                // During a long suspension, a clone may have taken this node's place.
                clones.look(cluster.get().getMembersList(), false);
            }
            return false;
        }
        for (String group : storedGroups()) {
            long applied =
                    groups.find(group).map(here -> here.member().applied()).orElse(0L);
            Optional<String> obstacle = rule.obstacleToDeletion(group, self.getId(), applied);
            if (obstacle.isPresent()) {
                warn("this node is not a member of the cluster, but group " + group + " still needs it: "
                        + obstacle.get() + "; keep the node running until it exits");
                transferLeadership(cluster.get());
                return false;
            }
        }
        return true;
    }

    /** Reads the directory, because a replica may not have started, and the local placement may be outdated. */
    private List<String> storedGroups() throws IOException {
        List<String> stored = new ArrayList<>(List.of(metadata.group()));
        for (String name : disk.list(directory)) {
            Path files = directory.resolve(name);
            if (GROUP_ID.matcher(name).matches() && NodeIdentity.isIn(files, disk)) {
                stored.add(name);
            }
        }
        return stored;
    }

    /** Only a leader that is a member of the cluster learns the placement that moves the shard off this node. */
    private void transferLeadership(GroupStatus cluster) throws IOException {
        for (HostedGroup shard : groups.all()) {
            if (shard.member().leads()) {
                var _ = shard.leadership().transfer(next -> RemovalRule.lists(cluster, next.id()), id -> false);
            }
        }
    }

    private void warn(String message) {
        if (!message.equals(warning)) {
            warning = message;
            LOG.warn(message);
        }
    }
}
