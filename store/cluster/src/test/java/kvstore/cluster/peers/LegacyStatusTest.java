package kvstore.cluster.peers;

import static org.assertj.core.api.Assertions.assertThat;

import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.GroupStatus.Role;
import kvstore.cluster.v1.JoinStatus;
import kvstore.cluster.v1.NodeStatus;
import org.junit.jupiter.api.Test;

/** The sentences are those of release 0.6.0. */
class LegacyStatusTest {
    private static final String BLOCKED = "the cluster still needs n2: the other replicas have no intact quorum";
    private static final String ELECTING = "the nodes are electing a leader; try again in a moment";

    @Test
    void blockedJoinOfAnOlderNodeIsTranslated() {
        NodeStatus older = status(Role.UNKNOWN, "this node is joining, but n1 cannot reach it")
                .addWarnings(BLOCKED)
                .addWarnings("the certificate expires tomorrow")
                .build();

        assertThat(LegacyStatus.translate(older).getJoin())
                .isEqualTo(JoinStatus.newBuilder()
                        .setPhase(JoinStatus.Phase.JOINING)
                        .setRemovalBlocked(BLOCKED)
                        .setBrokenLinks("n1 cannot reach it")
                        .build());
    }

    @Test
    void olderNodeWithARoleIsNotJoining() {
        NodeStatus older = status(Role.FOLLOWER, "").build();

        assertThat(LegacyStatus.translate(older).getJoin()).isEqualTo(JoinStatus.getDefaultInstance());
    }

    @Test
    void electionIsRecognizedInEachGroupOfAnOlderNode() {
        NodeStatus older = status(Role.CANDIDATE, "2 of 3 nodes are needed")
                .addGroups(GroupStatus.newBuilder().setTrouble(ELECTING))
                .build();

        assertThat(LegacyStatus.translate(older).getGroupsList())
                .extracting(GroupStatus::getElecting)
                .containsExactly(false, true);
    }

    @Test
    void messagesOfACurrentNodeAreNotParsed() {
        NodeStatus current = status(Role.UNKNOWN, ELECTING)
                .addWarnings(BLOCKED)
                .setJoin(JoinStatus.getDefaultInstance())
                .build();

        assertThat(LegacyStatus.translate(current)).isEqualTo(current);
    }

    private static NodeStatus.Builder status(Role role, String trouble) {
        return NodeStatus.newBuilder()
                .addGroups(GroupStatus.newBuilder().setRole(role).setTrouble(trouble));
    }
}
