package kvstore.consensus;

import java.util.List;

/**
 * The membership of a Raft group.
 *
 * @param voters the voting members, a majority of which forms a quorum
 * @param learners the learners, which replicate the log but do not vote
 */
public record Configuration(List<Peer> voters, List<Peer> learners) {
    public Configuration {
        voters = List.copyOf(voters);
        learners = List.copyOf(learners);
    }
}
