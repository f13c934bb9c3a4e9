package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.Login;
import kvstore.ports.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalClusterTest {
    @TempDir
    Path directory;

    @Test
    void nodesOfTwoClustersAreNotStartedTogether() throws Exception {
        LocalCluster ours = clusterOf(3, "ours");
        clusterOf(1, "theirs");
        Path stray = Files.move(directory.resolve("theirs/n1"), directory.resolve("ours/n4"));

        assertThatThrownBy(() -> ours.start(ours.nodes()))
                .hasMessageStartingWith("nodes of 2 clusters are in " + directory.resolve("ours"))
                .hasMessageEndingWith("to a separate directory: " + stray);
        assertThat(stray.resolve("log.txt")).as("what a started node writes").doesNotExist();
    }

    @Test
    void failedStartReportsTheLastMessageOfTheNode() throws Exception {
        NodeProcesses failing = new NodeProcesses(List.of("sh", "-c", "echo 'kv: port 7401 is in use'; exit 4"));
        LocalCluster cluster = new LocalCluster(directory.resolve("cluster"), failing);
        cluster.create(1, FreePorts.one());

        assertThatThrownBy(() -> cluster.start(cluster.nodes()))
                .hasMessage("n1 did not start: port 7401 is in use; 'kv cluster restart n1' retries");
    }

    @Test
    void aDamagedFileNodeConcernsItsNodeAlone() throws Exception {
        LocalCluster cluster = clusterOf(3, "damaged");
        Files.delete(directory.resolve("damaged/n2/NODE.copy"));
        Files.writeString(directory.resolve("damaged/n2/NODE"), "kvstore node format 1\ncluster ?");

        assertThat(cluster.nodes()).extracting(LocalNode::name).containsExactly("n1", "n2", "n3");
        ClusterReport report = ClusterReport.of(cluster.state());
        assertThat(report.table()).anyMatch(line -> line.matches("n2 +127.0.0.1:7402 +damaged"));
        assertThat(report.problems())
                .contains("n2 cannot start, because its NODE file is corrupt;"
                        + " 'kv cluster replace n2' rebuilds it from the other replicas");
    }

    @Test
    void aNodeWithoutADirectoryIsNotForgotten() throws Exception {
        Member self = LocalCluster.member("n1", 1);
        NodeState answering = NodeState.remote(
                self,
                Optional.of(NodeStatus.newBuilder()
                        .setNode(self.getId())
                        .addGroups(GroupStatus.newBuilder()
                                .setRole(GroupStatus.Role.LEADER)
                                .addMembers(self)
                                .addMembers(LocalCluster.member("n2", FreePorts.one())))
                        .build()));

        ClusterState state = ConnectedNodes.withOthers(new ClusterState(List.of(answering)), Login.NONE);

        assertThat(ClusterReport.of(state).problems())
                .contains("n2 has lost its directory; 'kv cluster replace n2' rebuilds it from the other replicas");
    }

    @Test
    void nodeThatAFollowerHasForgottenIsStillListed() throws Exception {
        Member n1 = LocalCluster.member("n1", 1);
        Member n2 = LocalCluster.member("n2", 2);
        GroupStatus.Builder group =
                GroupStatus.newBuilder().setLeader(n2.getId()).addMembers(n1).addMembers(n2);
        NodeState follower = answering(n1, group.setRole(GroupStatus.Role.FOLLOWER));
        NodeState leader = answering(
                n2, group.setRole(GroupStatus.Role.LEADER).addMembers(LocalCluster.member("n3", FreePorts.one())));

        ClusterState state = ConnectedNodes.withOthers(new ClusterState(List.of(follower, leader)), Login.NONE);

        assertThat(state.nodes()).extracting(NodeState::name).containsExactly("n1", "n2", "n3");
    }

    private static NodeState answering(Member self, GroupStatus.Builder group) {
        return NodeState.remote(
                self,
                Optional.of(NodeStatus.newBuilder()
                        .setNode(self.getId())
                        .addGroups(group)
                        .build()));
    }

    @Test
    void restoringALeaderIsAdvisedBeforeReplacingANode() {
        ClusterState state = new ClusterState(List.of(
                silent("n1", NodeState.Place.GONE, OptionalLong.empty()),
                silent("n2", NodeState.Place.HERE_AND_PAUSED, OptionalLong.of(102)),
                silent("n3", NodeState.Place.HERE, OptionalLong.empty())));

        assertThat(String.join("\n", ClusterReport.of(state).problems()))
                .containsSubsequence("'kv cluster resume n2'", "'kv cluster restart n3'", "'kv cluster replace n1'");
    }

    private static NodeState silent(String name, NodeState.Place place, OptionalLong pid) {
        return new NodeState(LocalCluster.member(name, 1), place, pid, Optional.empty());
    }

    private LocalCluster clusterOf(int nodes, String name) throws Exception {
        LocalCluster cluster = new LocalCluster(directory.resolve(name), NodeProcesses.ofThisProgram());
        cluster.create(nodes, 7401);
        return cluster;
    }
}
