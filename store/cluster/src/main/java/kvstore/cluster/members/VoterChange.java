package kvstore.cluster.members;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kvstore.cluster.contacts.NodeIds;

/**
 * Plans a group's transition from its current voters to the desired ones, replacing one member at a time.
 *
 * <ol>
 *   <li>No member leaves before its replacement has joined, so the number of replicas never drops meanwhile.
 *   <li>A majority of each step's members were voters before. Ratis requires this, because new members may not know the
 *       group yet when it has to elect a leader.
 *   <li>Unreachable members leave first, the leader last.
 * </ol>
 *
 * @param wanted the IDs of the desired members
 * @param voters the IDs of the current voters
 * @param isLeader tests whether a voter is the leader
 * @param present the peers that are reachable and up to date, and whose disks work
 */
public record VoterChange(List<String> wanted, Set<String> voters, Predicate<String> isLeader, Set<String> present) {
    /** Returns the desired members that have no replica yet. */
    public List<String> missing() {
        return wanted.stream().filter(node -> !voters.contains(node)).toList();
    }

    /**
     * Returns the voters of the next step, or the current voters if the step has to wait.
     *
     * @param ready the missing members that are ready to receive a replica
     */
    public Set<String> next(Set<String> ready) {
        List<String> missing = missing();
        Set<String> next = new HashSet<>(voters);
        if (missing.isEmpty()) {
            firstToLeave().ifPresent(next::remove);
        }
        missing.stream().filter(ready::contains).findFirst().ifPresent(newcomer -> {
            next.add(newcomer);
            if (voters.size() > 2) {
                firstToLeave().ifPresent(next::remove);
            }
        });
        return next;
    }

    private Optional<String> firstToLeave() {
        return voters.stream()
                .filter(node -> !wanted.contains(node))
                .min(Comparator.<String, Boolean>comparing(isLeader::test)
                        .thenComparing(present::contains)
                        .thenComparing(Comparator.naturalOrder()));
    }

    /**
     * Checks that a quorum of the next members is reachable.
     *
     * @throws IOException if it is not
     */
    public void requireMajority(Set<String> next) throws IOException {
        Set<String> silent = next.stream()
                .filter(node -> voters.contains(node) && !isLeader.test(node) && !present.contains(node))
                .collect(Collectors.toSet());
        if (silent.size() * 2 >= next.size()) {
            throw new IOException("the remaining voters would have no quorum: "
                    + silent.stream().map(NodeIds::nameOf).sorted().collect(Collectors.joining(", "))
                    + " cannot be reached");
        }
    }
}
