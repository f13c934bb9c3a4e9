package kvstore.admin.cluster;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.cli.terminal.EntryCount;
import kvstore.cluster.health.Health;
import kvstore.cluster.members.Quorum;
import kvstore.cluster.members.RemovalRule;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.peers.LinkFaults;
import kvstore.cluster.v1.AwayNode;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.RestoreState;
import kvstore.net.Address;
import kvstore.net.link.HostResolver;

/** Describes a cluster's problems, each with a suggested action. */
final class ClusterProblems {
    /** Lag, in log entries, that is considered normal because entries are always in flight. */
    private static final long BEHIND = 1_000;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT).withZone(ZoneId.systemDefault());

    private final ClusterState state;

    /**
     * The groups for which no node knows a leader, with the reason. Used only for a sharded cluster; otherwise the
     * problem is reported per node.
     */
    private final Map<String, String> leaderless = new LinkedHashMap<>();

    private ClusterProblems(ClusterState state) {
        this.state = state;
        if (state.isDivided()) {
            groups().filter(group -> !isComing(group))
                    .forEach(group -> leaderless.putIfAbsent(group.getGroup(), group.getTrouble()));
            groups().filter(ClusterProblems::hasLeader).forEach(group -> leaderless.remove(group.getGroup()));
        }
    }

    private Stream<GroupStatus> groups() {
        return state.nodes().stream().flatMap(node -> node.groups().stream());
    }

    private static boolean hasLeader(GroupStatus group) {
        return !group.getLeader().isEmpty();
    }

    static List<String> of(ClusterState state) {
        ClusterProblems found = new ClusterProblems(state);
        List<String> problems = new ArrayList<>(state.refusals());
        // Replacing a node needs a leader. If there is none, list replacements last, after the advice that restores
        // one.
        List<String> last = new ArrayList<>();
        List<String> replacements = state.members().isEmpty() ? last : problems;
        for (NodeState node : state.nodes()) {
            if (found.isOutside(node)) {
                problems.add(node.name() + found.wayOut(node));
                continue;
            }
            if (node.place() == NodeState.Place.HERE_AND_DAMAGED) {
                replacements.add(node.name() + (node.status().isEmpty() ? " cannot start" : " would fail to restart")
                        + ", because its NODE file is corrupt; 'kv cluster replace " + node.name()
                        + "' rebuilds it from the other replicas");
            } else if (node.status().isEmpty()) {
                (node.place() == NodeState.Place.GONE ? replacements : problems).add(found.absenceOf(node));
            }
            problems.addAll(damageOf(node, state));
            if (node.status().flatMap(state::refusalOf).isEmpty()) { // otherwise its troubles follow from that
                problems.addAll(found.troublesOf(node));
            }
        }
        if (!found.leaderless.isEmpty()) {
            problems.add(found.leaderless.size() + " of " + state.groupCount()
                    + " Raft groups have no leader, so requests for their keys are blocked: "
                    + found.leaderless.values().iterator().next());
        }
        problems.addAll(new GroupRisks(state).problems());
        problems.addAll(cutsIn(state));
        problems.addAll(LinkFaults.describe(state.linkFaults()));
        problems.addAll(last);
        state.restore().map(found::describe).ifPresent(problems::add);
        return problems;
    }

    private String describe(RestoreState restore) {
        if (restore.getCommitted()) {
            List<String> opened = state.openedShards();
            return "the restore of " + restore.getPlan().getBackupName()
                    + " is committed, and finishes by itself once every Raft group has a leader; "
                    + (opened.isEmpty() ? "no keys are served yet" : "already served are " + String.join(", ", opened));
        }
        return restore.hasPlan()
                ? "the cluster serves no clients until the restore of "
                        + restore.getPlan().getBackupName()
                        + " is complete, with " + EntryCount.format(restore.getKeys())
                        + " so far; if 'kv restore --into-empty' has stopped, run it again, or 'kv restore --abandon'"
                : "the cluster waits for a restore, and serves no clients; run 'kv restore DIR --into-empty'";
    }

    /**
     * Returns whether an interrupted command left a local node outside the cluster: not yet joined, or already removed.
     */
    private boolean isOutside(NodeState node) {
        List<Member> members = state.members();
        return node.place() == NodeState.Place.HERE
                && node.status().filter(NodeState::belongs).isEmpty()
                && (node.isStopped() || node.status().isPresent())
                && !members.isEmpty()
                && members.stream()
                        .noneMatch(member -> member.getId().equals(node.self().getId()));
    }

    private String wayOut(NodeState node) {
        if (node.isJoining()) {
            return state.connectivity().faultsOf(node.self().getId()).isEmpty()
                    ? " is joining the cluster and receiving a snapshot"
                    : " is joining the cluster, but has a broken link";
        }
        List<Member> named = ReplacementState.named(node.name(), state.members());
        return switch (ReplacementState.of(Optional.of(node.self()), named, member -> false)) {
            case UNFINISHED -> unfinishedReplacement(node);
            case SUPERSEDED -> removal(node.self().getId());
            case OUTSIDE, MEMBER, LOST -> removal(node.name());
        };
    }

    private static String removal(String node) {
        return " does not belong to the cluster, because it was removed or replaced, or a command was interrupted;"
                + " 'kv cluster remove " + node + "' deletes its directory";
    }

    private static String unfinishedReplacement(NodeState node) {
        return " has not replaced the lost node yet; 'kv cluster replace " + node.name()
                + "' completes the replacement";
    }

    /** Describes each replica of a node that is damaged or cannot start. */
    static List<String> damageOf(NodeState node, ClusterState state) {
        List<String> problems = new ArrayList<>();
        for (GroupStatus replica : node.groups()) {
            String group = state.isDivided() ? state.nameOf(replica.getGroup()) : "the cluster's data";
            if (replica.hasDamage()) {
                problems.add(node.name() + " has a damaged replica of " + group + ": "
                        + replica.getDamage().getFile() + " is corrupt; "
                        + replica.getDamage().getRepair());
            } else if (hasFailedToStart(replica)) {
                problems.add(node.name() + " cannot start its replica of " + group + ": " + replica.getTrouble()
                        + "; it starts automatically once that is fixed");
            }
        }
        return problems;
    }

    private static boolean hasFailedToStart(GroupStatus replica) {
        return replica.getRole() == GroupStatus.Role.STOPPED && replica.getMembersCount() == 0;
    }

    /** Describes each injected network partition once, although both nodes report it. */
    private static List<String> cutsIn(ClusterState state) {
        List<String> cuts = new ArrayList<>();
        for (NodeState node : state.nodes()) {
            state.nodes().stream()
                    .takeWhile(other -> !other.equals(node))
                    .filter(other -> node.cutOff().contains(other.self().getId())
                            || other.cutOff().contains(node.self().getId()))
                    .forEach(other -> cuts.add(other.name() + " and " + node.name()
                            + " are partitioned from each other; 'kv cluster heal' reconnects them"));
        }
        return cuts;
    }

    private String absenceOf(NodeState node) {
        String name = node.name();
        boolean isLocal = node.place() != NodeState.Place.GONE && node.place() != NodeState.Place.ELSEWHERE;
        if (!isLocal && state.isBeingReplaced(node)) {
            return name + " is being replaced; keep the new node running";
        }
        if (node.place() == NodeState.Place.GONE) {
            if (state.successorOf(node)
                    .filter(successor -> !isOutside(successor))
                    .isPresent()) {
                return name + unfinishedReplacement(node);
            }
            return name + " has lost its directory; 'kv cluster replace " + name
                    + "' rebuilds it from the other replicas" + learnerFor(node);
        }
        if (node.isStopped()) {
            return name + " is not running; start it with 'kv cluster restart " + name + "'" + learnerFor(node);
        }
        return switch (node.place()) {
            case HERE_AND_PAUSED -> name + " is paused; resume it with 'kv cluster resume " + name + "'";
            case HERE_AND_BUSY ->
                name + " is running but busy, and " + StatusTimeouts.describe()
                        + "; check again in a minute with 'kv cluster status'";
            case HERE_AND_NOT_LISTENING ->
                name + " is starting or exiting; check again in a minute with 'kv cluster status'";
            case HERE ->
                name + " is running, but " + StatusTimeouts.describe()
                        + "; check its log.txt and retry in a minute; only if this persists, run 'kv cluster kill "
                        + name + "' and 'kv cluster restart " + name + "'";
            default ->
                name + " is unreachable at " + node.address() + asOthersSee(node)
                        + HostResolver.SYSTEM
                                .problem(Address.parse(node.address()).host())
                                .map(problem -> "; on this machine, " + problem)
                                .orElse("")
                        + "; if it is not running there, start it with "
                        + (NodeJoin.isOnlyHere(node.self())
                                ? "'kv cluster restart " + name + "' in a local cluster, or with "
                                : "")
                        + "'kv node --data DIR' or 'systemctl start kvstore'"
                        + learnerFor(node);
        };
    }

    /** Describes since when and why a node is unreachable, if a peer reports that. */
    private String asOthersSee(NodeState away) {
        return state.nodes().stream()
                .flatMap(node -> node.status().stream())
                .flatMap(status -> status.getAwayList().stream())
                .filter(seen -> seen.getNode().equals(away.self().getId()))
                .max(Comparator.comparingLong(AwayNode::getSinceSeconds))
                .map(seen -> (seen.getSinceSeconds() == 0
                                ? ""
                                : " since " + TIME.format(Instant.ofEpochSecond(seen.getSinceSeconds())))
                        + " (" + seen.getReason() + ")")
                .orElse("");
    }

    /** Suggests promoting a learner, which the cluster does only after a delay, and if the zones allow it. */
    private String learnerFor(NodeState away) {
        String id = away.self().getId();
        return state.nodes().stream()
                .flatMap(node -> node.groups().stream().limit(1))
                .filter(group -> !group.getSparesList().contains(id) && RemovalRule.lists(group, id))
                .flatMap(group -> group.getSparesList().stream())
                .filter(learner -> state.nodes().stream()
                        .noneMatch(node -> node.self().getId().equals(learner) && !mayBePromoted(node)))
                .findFirst()
                .map(learner -> "; if it does not come back, promote the learner " + NodeName.of(learner)
                        + " with 'kv cluster remove " + away.name() + "'")
                .orElse("");
    }

    private static boolean mayBePromoted(NodeState learner) {
        return learner.status()
                .filter(status -> learner.groups().stream()
                        .limit(1)
                        .allMatch(first -> Health.of(status).countsForQuorum()
                                && Health.of(first).isIntact()))
                .isPresent();
    }

    private List<String> troublesOf(NodeState node) {
        long coming = node.groups().stream()
                .skip(1)
                .filter(group -> isComing(group) && !hasFailedToStart(group))
                .count();
        Stream<String> copies = coming == 0
                ? Stream.empty()
                : Stream.of(" is receiving its replicas of " + coming + (coming == 1 ? " shard" : " shards")
                        + "; 'kv cluster balance' shows the progress");
        Stream<String> withLeader = node.groups().stream()
                .filter(ClusterProblems::hasLeader)
                .map(GroupStatus::getTrouble)
                .filter(trouble -> !trouble.isEmpty())
                .map(trouble -> ": " + trouble);
        Stream<String> withoutLeader = node.groups().stream()
                .filter(group -> !hasLeader(group) && !leaderless.containsKey(group.getGroup()))
                .filter(group -> !state.isDivided() || !isComing(group))
                .filter(group -> !isCutOffFromLeader(node, group))
                .map(group -> ": " + group.getTrouble())
                .limit(1); // all groups have the same cause
        List<String> troubles = Stream.concat(copies, Stream.concat(withLeader, withoutLeader))
                .distinct()
                .map(trouble -> node.name() + trouble)
                .toList();
        return troubles.isEmpty() && state.behind(node) > BEHIND
                ? List.of(node.name() + " is " + state.behind(node)
                        + " log entries behind and will catch up automatically")
                : troubles;
    }

    /** Returns whether a replica reports an election only because a broken link hides the leader from it. */
    private boolean isCutOffFromLeader(NodeState node, GroupStatus replica) {
        return replica.getElecting()
                && !state.connectivity().faultsOf(node.self().getId()).isEmpty()
                && groups().anyMatch(other ->
                        other.getGroup().equals(replica.getGroup()) && other.getRole() == GroupStatus.Role.LEADER);
    }

    /** Returns whether the node is still waiting for its replica of the group. Until then it knows no voters. */
    private static boolean isComing(GroupStatus group) {
        return Quorum.of(group).voters().isEmpty();
    }
}
