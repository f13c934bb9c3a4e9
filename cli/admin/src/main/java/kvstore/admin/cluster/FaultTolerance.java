package kvstore.admin.cluster;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.members.Quorum;
import kvstore.cluster.peers.Connectivity;
import kvstore.cluster.v1.GroupStatus;

/**
 * How many further failures a cluster survives in the worst case, with a quorum in every Raft group.
 *
 * @param zones empty if no node has a zone
 */
public record FaultTolerance(int nodes, OptionalInt zones) {
    /** Returns the present tolerance, which counts only the voters that have intact data and reach each other. */
    public static FaultTolerance of(ClusterState state) {
        List<GroupStatus> groups = state.groups();
        boolean allAreKnown = groups.size() > state.placement().size();
        return weakest(
                state,
                allAreKnown
                        ? groups.stream()
                                .map(group -> ofGroup(
                                        Quorum.of(group).voters().size(),
                                        state.workingVoters(group),
                                        state.connectivity()))
                        : Stream.empty());
    }

    /** Returns the tolerance that a healthy cluster will have once it is sharded and balanced. */
    public static FaultTolerance afterSharding(ClusterState state, int replicas) {
        Map<String, Integer> taken = new HashMap<>();
        Map<NodeState, Integer> rankInZone = state.nodes().stream()
                .collect(Collectors.toMap(node -> node, node -> taken.merge(node.failureDomain(), 1, Integer::sum)));
        List<NodeState> spread = state.nodes().stream()
                .sorted(Comparator.comparing(node -> rankInZone.getOrDefault(node, 0)))
                .limit(replicas)
                .toList();
        Stream<FaultTolerance> metadata = state.groups().stream()
                .map(first -> Quorum.of(first).voters().size())
                .map(voters -> new FaultTolerance((voters - 1) / 2, OptionalInt.empty()));
        return weakest(state, Stream.concat(Stream.of(ofGroup(spread.size(), spread, state.connectivity())), metadata));
    }

    private static FaultTolerance ofGroup(int voters, List<NodeState> working, Connectivity links) {
        Predicate<List<NodeState>> hasQuorum = left ->
                links.hasQuorum(left.stream().map(node -> node.self().getId()).toList(), voters / 2 + 1);
        int nodes = minFatalFailures(working.stream().map(List::of).toList(), List.of(), hasQuorum);
        int zones = minFatalFailures(
                List.copyOf(working.stream()
                        .collect(Collectors.groupingBy(NodeState::failureDomain))
                        .values()),
                List.of(),
                hasQuorum);
        return new FaultTolerance(Math.max(0, nodes - 1), OptionalInt.of(Math.max(0, zones - 1)));
    }

    /**
     * Returns the fewest failure domains whose loss leaves no quorum. Tries all combinations, since a group has few voters.
     *
     * @param survivors further nodes, which do not fail, and are no quorum by themselves
     */
    private static int minFatalFailures(
            List<List<NodeState>> domains, List<NodeState> survivors, Predicate<List<NodeState>> hasQuorum) {
        if (domains.isEmpty()) {
            return 0;
        }
        List<List<NodeState>> rest = domains.subList(1, domains.size());
        int ifFirstFails = 1 + minFatalFailures(rest, survivors, hasQuorum);
        List<NodeState> withFirst =
                Stream.concat(survivors.stream(), domains.get(0).stream()).toList();
        return hasQuorum.test(withFirst)
                ? ifFirstFails
                : Math.min(ifFirstFails, minFatalFailures(rest, withFirst, hasQuorum));
    }

    private static FaultTolerance weakest(ClusterState state, Stream<FaultTolerance> groups) {
        List<FaultTolerance> all = groups.toList();
        int zones =
                all.stream().flatMapToInt(group -> group.zones.stream()).min().orElse(0);
        return new FaultTolerance(
                all.stream().mapToInt(FaultTolerance::nodes).min().orElse(0),
                state.zones().isEmpty() ? OptionalInt.empty() : OptionalInt.of(zones));
    }

    /** Returns a warning if the cluster tolerates fewer zone failures than before a removal. */
    public Optional<String> zoneWarningSince(FaultTolerance before) {
        int now = zones.orElse(0);
        int earlier = before.zones.orElse(0);
        return now >= earlier
                ? Optional.empty()
                : Optional.of("the cluster now tolerates " + failures(now, "zone") + " instead of " + earlier
                        + "; it spreads its replicas again if enough zones have reachable nodes, so check"
                        + " 'kv cluster status', and start or add nodes if necessary");
    }

    /** Returns a phrase such as {@code 2 node failures, 1 zone failure}. */
    public String describe() {
        return failures(nodes, "node") + (zones.isPresent() ? ", " + failures(zones.getAsInt(), "zone") : "");
    }

    private static String failures(int count, String what) {
        return count + " " + what + (count == 1 ? " failure" : " failures");
    }
}
