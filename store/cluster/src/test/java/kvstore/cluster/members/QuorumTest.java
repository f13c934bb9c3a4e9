package kvstore.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.GroupStatus.Role;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumTest {
    private static final Quorum OF_THREE = quorum(3);

    @ParameterizedTest
    @CsvSource({"LEADER, true", "FOLLOWER, true", "CANDIDATE, true", "SPARE, true", "STOPPED, false", "UNKNOWN, false"})
    void onlyAVoterWithARunningReplicaAndALogCounts(Role role, boolean counts) {
        assertThat(OF_THREE.counts(node("n1", replica(role)))).isEqualTo(counts);
        assertThat(OF_THREE.counts(node("n1", replica(role).setWithoutLog(true))))
                .isFalse();
        assertThat(OF_THREE.counts(node("n1", replica(role).setGroup("other")))).isFalse();
        assertThat(OF_THREE.counts(node("learner", replica(role)))).isFalse();
        assertThat(OF_THREE.counts(node("removed", replica(role)))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3", "5, 3"})
    void quorumIsAMajorityOfTheVoters(int voters, int needed) {
        List<NodeStatus> nodes = IntStream.rangeClosed(1, needed)
                .mapToObj(number -> node("n" + number, replica(Role.FOLLOWER)))
                .toList();

        assertThat(quorum(voters).isMissingAmong(nodes)).isFalse();
        assertThat(quorum(voters).isMissingAmong(nodes.subList(1, needed))).isTrue();
    }

    private static Quorum quorum(int voters) {
        GroupStatus.Builder leader = replica(Role.LEADER)
                .addMembers(Member.newBuilder().setId("learner"))
                .addSpares("learner");
        IntStream.rangeClosed(1, voters)
                .forEach(number -> leader.addMembers(Member.newBuilder().setId("n" + number)));
        return Quorum.of(leader.build());
    }

    private static GroupStatus.Builder replica(Role role) {
        return GroupStatus.newBuilder().setGroup("group").setRole(role);
    }

    private static NodeStatus node(String id, GroupStatus.Builder replica) {
        return NodeStatus.newBuilder().setNode(id).addGroups(replica).build();
    }
}
