package kvstore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kvstore.raft.Effect.Send;
import kvstore.raft.Message.Vote;
import kvstore.raft.sim.Decoded;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests when n1 starts an election, and what it sends. */
class CampaignTest {
    private static final int TIMEOUT = 13;

    private final State state = new State(
            Decoded.name("n1"),
            new Stored(5, null, Snapshot.first(List.of("n1", "n2", "n3")), NodeHarness.entries(1, 1, 1, 2)),
            NodeHarness.SETTINGS);
    private final Elections elections = new Elections(state, (term, attempt) -> TIMEOUT);

    @Test
    void followerWaitsForItsOwnTimeout() {
        assertThat(sentDuring(TIMEOUT - 1)).isEmpty();
    }

    @Test
    void timeoutRequestsVotesFromTheOtherMembers() {
        List<Effect> sent = sentDuring(TIMEOUT);

        boolean pre = state.role == Role.PRE_CANDIDATE; // only after chapter 7.5
        Vote request = new Vote("n1", pre ? 5 : 6, pre, 3, 2);
        assertThat(sent).containsExactlyInAnyOrder(new Send("n2", request), new Send("n3", request));
        assertThat(state.role).isIn(Role.CANDIDATE, Role.PRE_CANDIDATE);
    }

    @Test
    @DisplayName("rule 3: a candidate has used its vote")
    void candidateVotesForItself() {
        sentDuring(TIMEOUT);

        assertThat(state.vote).isEqualTo(state.role == Role.PRE_CANDIDATE ? null : "n1");
    }

    @Test
    void timeoutForgetsTheLeader() {
        state.leader = "n2";

        sentDuring(TIMEOUT);

        assertThat(state.leader).isNull();
    }

    @Test
    @DisplayName("rule 7: an election restarts the timer")
    void electionIsRepeatedAfterAnotherTimeout() {
        sentDuring(TIMEOUT);

        assertThat(sentDuring(TIMEOUT - 1)).isEmpty();
        assertThat(sentDuring(1)).hasSize(2);
    }

    @Test
    void removedNodeCampaignsOnlyUntilItsRemovalIsCommitted() {
        state.log.append(new Entry(4, 5, null, Members.of(List.of("n2", "n3"))));
        assertThat(sentDuring(TIMEOUT)).hasSize(2);

        state.commit = 4;

        assertThat(sentDuring(TIMEOUT)).isEmpty();
    }

    @Test
    void addedNodeCampaignsBeforeItsAdditionIsCommitted() {
        state.log.append(new Entry(4, 5, null, Members.of(List.of("n2", "n3"))));
        state.commit = 4;

        state.log.append(new Entry(5, 5, null, Members.of(List.of("n1", "n2", "n3"))));

        assertThat(sentDuring(TIMEOUT)).hasSize(2);
    }

    private List<Effect> sentDuring(int ticks) {
        for (int i = 0; i < ticks; i++) {
            try {
                elections.tick();
            } catch (UnsupportedOperationException stub) {
                // A campaign ends by counting its own vote, which is the next exercise.
                if (!String.valueOf(stub.getMessage()).contains("week7/lead")) {
                    throw stub;
                }
            }
        }
        return state.takeEffects().stream().filter(Send.class::isInstance).toList();
    }
}
