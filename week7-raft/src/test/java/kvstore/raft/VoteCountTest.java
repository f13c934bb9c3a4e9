package kvstore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import kvstore.raft.Message.Voted;
import kvstore.raft.sim.Decoded;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests how the candidate n1 counts votes. Uses {@link Elections} alone, so that no replication code runs. */
class VoteCountTest {
    /** The node n1 after its election timeout has expired. */
    private static final class Campaign {
        final State state;
        private final Elections elections;

        Campaign(String... voters) {
            this(Members.of(List.of(voters)));
        }

        Campaign(Members members) {
            Snapshot first = new Snapshot(0, 0, members, new byte[0]);
            state = new State(Decoded.name("n1"), new Stored(0, null, first, List.of()), NodeHarness.SETTINGS);
            elections = new Elections(state, (term, attempt) -> 1);
            elections.tick();
        }

        void preVotes(String... voters) {
            List.of(voters).forEach(voter -> elections.voted(new Voted(voter, state.term, true, true)));
        }

        void votes(String... voters) {
            List.of(voters).forEach(voter -> elections.voted(new Voted(voter, state.term, false, true)));
        }
    }

    @Test
    @DisplayName("rule 6: a majority of pre-votes and then of votes elects the node")
    void majorityElects() {
        Campaign campaign = new Campaign("n1", "n2", "n3");

        campaign.preVotes("n2");
        assertThat(campaign.state.role).isEqualTo(Role.CANDIDATE);

        campaign.votes("n3");
        assertThat(campaign.state.role).isEqualTo(Role.LEADER);
    }

    @Test
    @DisplayName("rule 8: a majority of pre-votes starts the next term, with the node's own vote")
    void candidateVotesForItselfInTheNextTerm() {
        Campaign campaign = new Campaign("n1", "n2", "n3");

        campaign.preVotes("n2");

        assertThat(campaign.state.takeEffects())
                .containsSubsequence(
                        new Effect.Save(1, "n1", 1, List.of(), null),
                        new Effect.Send("n2", new Message.Vote("n1", 1, false, 0, 0)));
    }

    @Test
    void winnerKnowsThatItIsTheLeader() {
        assertThat(new Campaign("n1").state.leader).isEqualTo("n1");
    }

    @Test
    void majorityHasReachedTheLowerMedian() {
        State state = new Campaign("n1", "n2", "n3", "n4").state;
        Map<String, Long> indexes = Map.of("n1", 7L, "n2", 9L, "n3", 2L, "n4", 5L);

        assertThat(state.reachedByMajority(node -> indexes.getOrDefault(node, 0L)))
                .isEqualTo(5);
    }

    @Test
    @DisplayName("rule 6: a vote that arrives twice counts once")
    void voteThatArrivesTwiceCountsOnce() {
        Campaign campaign = new Campaign("n1", "n2", "n3", "n4", "n5");
        campaign.preVotes("n2", "n3");

        campaign.votes("n2", "n2");
        assertThat(campaign.state.role).isEqualTo(Role.CANDIDATE);

        campaign.votes("n3");
        assertThat(campaign.state.role).isEqualTo(Role.LEADER);
    }

    @Test
    @DisplayName("rule 6: half of the voters are not a majority")
    void halfIsNotAMajority() {
        Campaign campaign = new Campaign("n1", "n2", "n3", "n4");
        campaign.preVotes("n2", "n3");

        campaign.votes("n2");

        assertThat(campaign.state.role).as("the role with 2 of 4 votes").isEqualTo(Role.CANDIDATE);
    }

    @Test
    @DisplayName("rule 6: only the votes of members count")
    void voteOfANonMemberDoesNotCount() {
        Campaign campaign = new Campaign("n1", "n2", "n3");
        campaign.preVotes("n2");

        campaign.votes("n4");

        assertThat(campaign.state.role).as("the role after n4's vote").isEqualTo(Role.CANDIDATE);
    }

    @Test
    @DisplayName("rule 28: during a membership change, a candidate needs a majority of both sets")
    void jointMembershipNeedsBothMajorities() {
        Campaign campaign = new Campaign(new Members(List.of("n1", "n2", "n3"), List.of("n1", "n4", "n5")));
        campaign.preVotes("n2", "n4");

        campaign.votes("n2", "n3");

        assertThat(campaign.state.role).as("the role without n4 and n5").isEqualTo(Role.CANDIDATE);
    }

    @Test
    @DisplayName("rule 6: a late vote is not a pre-vote for the next term")
    void lateVoteIsNotAPreVote() {
        Campaign campaign = new Campaign("n1", "n2", "n3");

        campaign.votes("n2");

        assertThat(campaign.state.role).isEqualTo(Role.PRE_CANDIDATE);
    }

    @Test
    @DisplayName("rule 6: a candidate that has become a follower ignores late responses")
    void followerIgnoresLateResponses() {
        Campaign campaign = new Campaign("n1", "n2", "n3");
        campaign.preVotes("n2");
        campaign.state.role = Role.FOLLOWER;

        campaign.preVotes("n3");
        campaign.votes("n3");

        assertThat(campaign.state.role).isEqualTo(Role.FOLLOWER);
    }
}
