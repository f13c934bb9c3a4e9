package kvstore.cluster.contacts;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ids of a Raft group's voters. Learners are not included.
 *
 * @param previous the outgoing voters during a membership change (joint consensus); otherwise empty
 */
public record VoterSet(Set<String> current, Set<String> previous) {
    public VoterSet {
        current = Set.copyOf(current);
        previous = Set.copyOf(previous);
    }

    /** Returns the current and the previous voters. */
    public Set<String> all() {
        return Stream.concat(current.stream(), previous.stream()).collect(Collectors.toSet());
    }

    /**
     * Returns whether the nodes include a majority of the current voters and, if there are any, of the previous voters.
     */
    public boolean isQuorum(Set<String> nodes) {
        return isMajority(nodes, current) && (previous.isEmpty() || isMajority(nodes, previous));
    }

    private static boolean isMajority(Set<String> nodes, Set<String> voters) {
        return voters.stream().filter(nodes::contains).count() > voters.size() / 2;
    }
}
