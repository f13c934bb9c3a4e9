package kvstore.cluster.group;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.cluster.v1.Member;

/**
 * The voters and learners of a Raft group.
 *
 * <p>The number of voters is kept odd, up to {@value #MAX_VOTERS}: a fourth voter would make every write wait for one
 * more node, and the group would still tolerate only one failure. A new node therefore starts as a learner. It is
 * promoted together with the next node that joins, or when another node leaves. In the cluster's first group, the
 * balancer may then swap voters and learners to spread the votes over the zones.
 *
 * @param voters the members that count towards the quorum
 * @param learners the learners, which replicate the data but do not vote
 */
public record Members(List<Member> voters, List<Member> learners) {
    public static final int MAX_VOTERS = 5;

    public Members {
        voters = List.copyOf(voters);
        learners = List.copyOf(learners);
    }

    public List<Member> all() {
        return Stream.concat(voters.stream(), learners.stream()).toList();
    }

    public boolean has(String id) {
        return all().stream().anyMatch(member -> member.getId().equals(id));
    }

    public boolean isVoter(String id) {
        return voters.stream().anyMatch(member -> member.getId().equals(id));
    }

    /**
     * Returns the membership with the node added as a learner, or with its address updated if it is already a member.
     */
    public Members with(Member node) {
        if (has(node.getId())) {
            return new Members(replaced(voters, node.getId(), node), replaced(learners, node.getId(), node));
        }
        return new Members(voters, plus(learners, node));
    }

    /**
     * Returns the next step towards an odd number of voters, or empty if none is needed.
     *
     * <p>Learners are promoted one at a time, because a majority of the new voters must have been voters before. Ratis
     * could promote two at once, but a learner does not vote until it knows that the change is complete, so a single
     * voter that restarted in between could never be elected again. The group therefore has two voters for a moment;
     * run the next step at once to keep it short.
     *
     * @param ready the learners that could vote immediately, in order of promotion
     */
    public Optional<Members> withNextVote(Collection<String> ready) {
        return withNextVote(ready, MAX_VOTERS);
    }

    /** Like {@link #withNextVote(Collection)}, with a lower limit on the number of voters. */
    public Optional<Members> withNextVote(Collection<String> ready, int maxVoters) {
        List<Member> candidates = ready(ready);
        int possible = Math.min(maxVoters, voters.size() + candidates.size());
        int wanted = possible % 2 == 0 ? possible - 1 : possible;
        return voters.size() < wanted ? Optional.of(withVote(candidates.get(0))) : Optional.empty();
    }

    /** Returns the membership with a learner promoted to voter. */
    public Members withVote(Member learner) {
        return new Members(plus(voters, learner), minus(learners, learner.getId()));
    }

    /** Returns the membership with a voter demoted to learner. */
    public Members withoutVote(Member voter) {
        return new Members(minus(voters, voter.getId()), plus(learners, voter));
    }

    /**
     * Returns the membership without a node. If removing a voter leaves an even number of voters, a ready learner is
     * promoted.
     */
    public Members without(String id, Collection<String> ready) {
        Members left = new Members(minus(voters, id), minus(learners, id));
        List<Member> candidates = left.ready(ready);
        boolean even = left.voters.size() % 2 == 0;
        return isVoter(id) && even && !candidates.isEmpty() ? left.withVote(candidates.get(0)) : left;
    }

    /** Returns the membership with a learner taking the place of another node. */
    public Members withInPlaceOf(String id, Member learner) {
        if (isVoter(learner.getId())) { // an interrupted replacement has promoted it already
            return without(id, List.of());
        }
        List<Member> others = minus(learners, learner.getId());
        return new Members(replaced(voters, id, learner), replaced(others, id, learner));
    }

    private List<Member> ready(Collection<String> ready) {
        return ready.stream()
                .flatMap(id ->
                        learners.stream().filter(learner -> learner.getId().equals(id)))
                .toList();
    }

    private static List<Member> plus(List<Member> members, Member more) {
        List<Member> all = new ArrayList<>(members);
        all.add(more);
        return all;
    }

    private static List<Member> minus(List<Member> members, String id) {
        return members.stream().filter(member -> !member.getId().equals(id)).toList();
    }

    private static List<Member> replaced(List<Member> members, String id, Member by) {
        return members.stream()
                .map(member -> member.getId().equals(id) ? by : member)
                .toList();
    }
}
