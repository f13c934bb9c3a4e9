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
            timeOut();
        }

        /** Starts an election. If the node asks for pre-votes (chapter 7.5), all members grant them. */
        void timeOut() {
            elections.tick();
            for (String voter : state.log.members().all()) {
                if (state.role == Role.PRE_CANDIDATE) {
                    elections.voted(new Voted(voter, state.term, true, true));
                }
            }
        }

        void votes(String... voters) {
            List.of(voters).forEach(voter -> elections.voted(new Voted(voter, state.term, false, true)));
        }
    }

    @Test
    @DisplayName("rule 6: a majority of votes elects the node")
    void majorityElects() {
        Campaign campaign = new Campaign("n1", "n2", "n3");
        assertThat(campaign.state.role).isEqualTo(Role.CANDIDATE);

        campaign.votes("n3");
        assertThat(campaign.state.role).isEqualTo(Role.LEADER);
    }

    @Test
    @DisplayName("rule 5: a candidate saves its new term and its own vote before it requests votes")
    void candidateVotesForItselfInTheNextTerm() {
        Campaign campaign = new Campaign("n1", "n2", "n3");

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
        assertThat(reachedByMajority(Map.of("n1", 7L, "n2", 9L, "n3", 2L, "n4", 5L)))
                .isEqualTo(5);
    }

    @Test
    void majorityOfAnOddNumberHasReachedTheMedian() {
        assertThat(reachedByMajority(Map.of("n1", 9L, "n2", 2L, "n3", 7L))).isEqualTo(7);
    }

    @Test
    @DisplayName("rule 6: a vote that arrives twice counts once")
    void voteThatArrivesTwiceCountsOnce() {
        Campaign campaign = new Campaign("n1", "n2", "n3", "n4", "n5");

        campaign.votes("n2", "n2");
        assertThat(campaign.state.role).isEqualTo(Role.CANDIDATE);

        campaign.votes("n3");
        assertThat(campaign.state.role).isEqualTo(Role.LEADER);
    }

    @Test
    @DisplayName("rule 6: each election starts without the votes of the previous one")
    void votesOfAnEarlierElectionDoNotCount() {
        Campaign campaign = new Campaign("n1", "n2", "n3", "n4", "n5");
        campaign.votes("n2");
        campaign.timeOut();

        campaign.votes("n3");

        assertThat(campaign.state.role).as("the role with 2 of 5 votes").isEqualTo(Role.CANDIDATE);
    }

    @Test
    @DisplayName("rule 6: half of the voters are not a majority")
    void halfIsNotAMajority() {
        Campaign campaign = new Campaign("n1", "n2", "n3", "n4");

        campaign.votes("n2");

        assertThat(campaign.state.role).as("the role with 2 of 4 votes").isEqualTo(Role.CANDIDATE);
    }

    @Test
    @DisplayName("rule 6: only the votes of members count")
    void voteOfANonMemberDoesNotCount() {
        Campaign campaign = new Campaign("n1", "n2", "n3");

        campaign.votes("n4");

        assertThat(campaign.state.role).as("the role after n4's vote").isEqualTo(Role.CANDIDATE);
    }

    @Test
    @DisplayName("rule 28: during a membership change, a candidate needs a majority of both sets")
    void jointMembershipNeedsBothMajorities() {
        Campaign campaign = new Campaign(new Members(List.of("n1", "n2", "n3"), List.of("n1", "n4", "n5")));

        campaign.votes("n2", "n3");

        assertThat(campaign.state.role).as("the role without n4 and n5").isEqualTo(Role.CANDIDATE);
    }

    @Test
    @DisplayName("rule 6: a candidate that has become a follower ignores late responses")
    void followerIgnoresLateResponses() {
        Campaign campaign = new Campaign("n1", "n2", "n3");
        campaign.state.role = Role.FOLLOWER;

        campaign.votes("n3");

        assertThat(campaign.state.role).isEqualTo(Role.FOLLOWER);
    }

    private static long reachedByMajority(Map<String, Long> numbers) {
        Stored stored = new Stored(0, null, Snapshot.first(numbers.keySet()), List.of());
        return new State("n1", stored, NodeHarness.SETTINGS).reachedByMajority(node -> numbers.getOrDefault(node, 0L));
    }
}
