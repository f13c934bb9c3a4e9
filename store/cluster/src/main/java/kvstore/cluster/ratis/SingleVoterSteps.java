package kvstore.cluster.ratis;

import java.util.List;
import java.util.stream.Stream;
import kvstore.consensus.Configuration;
import kvstore.consensus.Peer;

/**
 * Splits a membership change into steps that add or remove one voter.
 *
 * <p>Ratis' joint consensus is unsafe for larger steps. A leader that is elected during it adopts the new configuration
 * without committing the joint one, so a majority of the old voters can elect a second leader. If two configurations
 * differ in one voter, all their majorities overlap (section 4.1 of Ongaro's dissertation).
 */
final class SingleVoterSteps {
    private SingleVoterSteps() {}

    /** Returns the next configuration. Additions come first, so that no voter leaves before its replacement has the data. */
    static Configuration next(Configuration current, Configuration wanted) {
        List<Peer> added = minus(wanted.voters(), current.voters());
        List<Peer> removed = minus(current.voters(), wanted.voters());
        if (added.size() + removed.size() <= 1) {
            return wanted;
        }
        if (!added.isEmpty()) {
            List<Peer> voters = Stream.concat(current.voters().stream(), Stream.of(added.get(0)))
                    .toList();
            return new Configuration(voters, minus(current.learners(), voters));
        }
        List<Peer> voters = minus(current.voters(), removed.subList(0, 1));
        return new Configuration(voters, minus(wanted.learners(), voters));
    }

    /** Compares IDs, because a member's address may change. */
    private static List<Peer> minus(List<Peer> members, List<Peer> excluded) {
        return members.stream()
                .filter(member ->
                        excluded.stream().noneMatch(other -> other.id().equals(member.id())))
                .toList();
    }
}
