package kvstore.cluster.members;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.group.Members;
import kvstore.cluster.v1.Member;

/**
 * The rule that a membership step leaves a working quorum. A step that exchanges voters adds the new one first, so that
 * one must work too: it raises the size of the quorum until the old one has left.
 */
final class StepRule {
    private StepRule() {}

    /**
     * Returns why a step must not be taken now; empty if it may. A node that is not a member yet counts as working,
     * because it is added only once it has stored the log.
     *
     * @param working the members that have just shown that they store entries, including the leader
     */
    static Optional<String> obstacle(Members now, Members next, Set<String> working) {
        List<String> voters = next.voters().stream().map(Member::getId).toList();
        if (voters.size() == now.voters().size() && voters.stream().allMatch(now::isVoter)) {
            return Optional.empty(); // a new address may be what restores the quorum
        }
        List<String> failing = voters.stream()
                .filter(id -> now.has(id) && !working.contains(id))
                .toList();
        List<String> promoted =
                failing.stream().filter(Predicate.not(now::isVoter)).toList();
        if (!promoted.isEmpty()) {
            return Optional.of(names(promoted) + " cannot become a voter, because it does not store new log entries");
        }
        return 2 * failing.size() >= voters.size()
                ? Optional.of(
                        "the voters would have no quorum, because " + names(failing) + " cannot store new log entries")
                : Optional.empty();
    }

    private static String names(List<String> ids) {
        return ids.stream().map(NodeIds::nameOf).sorted().collect(Collectors.joining(" and "));
    }
}
