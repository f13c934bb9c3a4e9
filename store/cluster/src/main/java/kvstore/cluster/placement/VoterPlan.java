package kvstore.cluster.placement;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kvstore.cluster.group.Members;
import kvstore.cluster.v1.Member;

/**
 * Chooses the voters of the cluster's first group, one swap of a voter and a learner at a time.
 *
 * <ol>
 *   <li>A learner takes the vote of a dead voter, unless that would reduce the zone diversity.
 *   <li>Otherwise, if only three voters are alive, the dead ones are demoted to tolerate a further failure. So is a
 *       dead sixth voter, which an interrupted swap has left.
 *   <li>While all voters are reachable, a learner takes a vote if that improves the zone diversity.
 *   <li>If five voters cannot survive the loss of a zone, but three can, the group has three.
 * </ol>
 *
 * @param maxVoters the result of {@link #maxVoters(Collection, Zones)}
 * @param ready the nodes that are reachable, healthy and up to date, except the leader, which keeps its vote
 * @param dead the nodes that have been unreachable for longer than {@link PlacementSettings#rebuildAfter}
 */
record VoterPlan(Members members, Zones zones, int maxVoters, Set<String> ready, Set<String> dead) {
    private static final int MIN_ZONES = 3;
    private static final int MIN_VOTERS = 3;

    /** Returns the limit on the voters among these nodes. With three zones, five voters need two in two of them. */
    static int maxVoters(Collection<String> nodes, Zones zones) {
        Collection<Long> sizes = zones.sizes(nodes);
        boolean lopsided = sizes.size() == MIN_ZONES
                && sizes.stream().filter(size -> size > 1).count() == 1;
        return lopsided ? MIN_ZONES : Members.MAX_VOTERS;
    }

    /**
     * Returns the next promotion towards an odd number of voters, if any. It prefers the zone with the fewest votes, and
     * does not rely on unreachable learners to balance the zones later.
     *
     * @param ready the nodes that could vote immediately, in order of preference
     */
    static Optional<Members> nextPromotion(Members members, Zones zones, int maxVoters, Collection<String> ready) {
        List<String> voters = ids(members.voters());
        List<String> candidates = ready.stream()
                .filter(ids(members.learners())::contains)
                .sorted(Comparator.comparingLong(learner -> zones.sharedPairs(
                        Stream.concat(voters.stream(), Stream.of(learner)).toList())))
                .toList();
        List<String> eligible =
                Stream.concat(voters.stream(), candidates.stream()).toList();
        return members.withNextVote(candidates, Math.min(maxVoters, maxVoters(eligible, zones)));
    }

    /** Returns the membership after the next step; empty if the voters cannot be improved now. */
    Optional<Members> next() {
        List<Member> voters = members.voters();
        Comparator<Members> best = Comparator.comparingLong((Members next) -> count(next.voters(), dead))
                .thenComparingLong(this::sharedPairs);
        long missing = voters.size() - 1 - count(voters, ready);
        if (voters.size() > maxVoters && missing == 0) {
            return voters.stream()
                    .filter(voter -> ready.contains(voter.getId()))
                    .map(members::withoutVote)
                    .min(best);
        }
        return voters.stream()
                .filter(voter -> (missing == 0 ? ready : dead).contains(voter.getId()))
                .flatMap(this::swaps)
                .filter(next -> sharedPairs(next) <= sharedPairs(members) && best.compare(next, members) < 0)
                .min(best)
                .or(() -> (voters.size() > Members.MAX_VOTERS && !ready.isEmpty())
                                || (voters.size() - missing == MIN_VOTERS && count(voters, dead) == missing)
                        ? withoutDeadVoter()
                        : Optional.empty());
    }

    private Optional<Members> withoutDeadVoter() {
        return members.voters().stream()
                .filter(voter -> dead.contains(voter.getId()))
                .findFirst()
                .map(members::withoutVote);
    }

    private Stream<Members> swaps(Member voter) {
        return members.learners().stream()
                .filter(learner -> ready.contains(learner.getId()))
                .map(learner -> members.withoutVote(voter).withVote(learner));
    }

    private long sharedPairs(Members next) {
        return zones.sharedPairs(ids(next.voters()));
    }

    private static long count(List<Member> nodes, Set<String> among) {
        return ids(nodes).stream().filter(among::contains).count();
    }

    private static List<String> ids(List<Member> nodes) {
        return nodes.stream().map(Member::getId).toList();
    }
}
