package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.JoinStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import org.junit.jupiter.api.Test;

class NodeDifferencesTest {
    private final NodeStatus.Builder n1 = node("n1-000001");
    private final NodeStatus.Builder n2 = node("n2-000001");
    private final NodeStatus.Builder n3 = node("n3-000001");

    @Test
    void nodesWithoutTheEtcdPortAreNamedInTextAndJson() {
        n1.setEtcdUrl("http://a:2379");

        assertWarning("n2, n3: ", "--etcd-port");
        assertThat(report().json()).contains("--etcd-port");
    }

    @Test
    void joiningNodeIsNotCompared() {
        n1.setEtcdUrl("http://a:2379");
        n3.getJoinBuilder().setPhase(JoinStatus.Phase.JOINING);

        assertWarning("n2: ", "--etcd-port");
    }

    @Test
    void nodeThatLacksAClientCaIsNamed() {
        n1.getEtcdClientCasBuilder().addFingerprints("a").addFingerprints("b");
        n2.getEtcdClientCasBuilder().addFingerprints("b").addFingerprints("a");
        n3.getEtcdClientCasBuilder().addFingerprints("a");

        assertWarning("n3: ", "--etcd-client-ca");
    }

    @Test
    void nodeThatReportsNoClientCasIsNotCompared() {
        n1.getEtcdClientCasBuilder().addFingerprints("a");
        n2.getEtcdClientCasBuilder().clearFingerprints();

        assertWarning("n2: ", "--etcd-client-ca");
    }

    @Test
    void redisNeedsMoreNodesThanMayFail() {
        n1.setRedisAddress("a:6379");
        assertWarning("n2, n3: ", "--redis-port");

        n2.setRedisAddress("b:6379");
        assertThat(report().warnings()).isEmpty();
    }

    @Test
    void nodeWithoutAZoneIsNamedIfOthersHaveOne() {
        n1.setZone("north");
        n2.setZone("south");

        assertWarning("n3: ", "--zone");
    }

    private void assertWarning(String nodes, String option) {
        assertThat(report().warnings())
                .singleElement()
                .asString()
                .startsWith(nodes)
                .endsWith(option);
    }

    private ClusterReport report() {
        return ClusterReport.of(new ClusterState(Stream.of(n1, n2, n3)
                .map(node -> NodeState.remote(member(node.getNode()), Optional.of(node.build())))
                .toList()));
    }

    private static NodeStatus.Builder node(String id) {
        List<Member> members = List.of(member("n1-000001"), member("n2-000001"), member("n3-000001"));
        return NodeStatus.newBuilder()
                .setNode(id)
                .addGroups(GroupStatus.newBuilder()
                        .setRole(GroupStatus.Role.FOLLOWER)
                        .addAllMembers(members));
    }

    private static Member member(String id) {
        return Member.newBuilder().setId(id).build();
    }
}
