package kvstore.outages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import kvstore.StoreOptions;
import kvstore.admin.cluster.LocalCluster;
import kvstore.admin.cluster.LocalMembers;
import kvstore.admin.cluster.LocalNode;
import kvstore.admin.cluster.RebalanceDriver;
import kvstore.base.FileTree;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.nodes.ProcessCluster;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code kv cluster add} and {@code replace} with a failure between the new node's start and the end of its join. */
@Timeout(600)
@LongTest
class DisturbedJoinIT {
    /** Enough for a drain to need several moves, so that it outlasts the next command's first request. */
    private static final int SHARDS = 4;

    @TempDir
    private Path directory;

    @Test
    void nodeJoinsAlthoughItsFirstSeedHasDied() throws Exception {
        try (ProcessCluster nodes = ProcessCluster.start(directory)) {
            var _ = nodes.cluster().members().moveLeader(Optional.of("n2"));
            ProcessHandle seed =
                    ProcessHandle.of(nodes.node("n1").pid().orElseThrow()).orElseThrow();

            // The first progress report precedes the new JVM's first request.
            LocalNode added = nodes.cluster().members().add((bytes, all) -> seed.destroyForcibly());

            assertThat(membersKnownTo(added)).contains(added.self().getId());
        }
    }

    @Test
    void interruptedAdditionDoesNotStopANodeThatIsAlreadyAMember() throws Exception {
        try (ProcessCluster nodes = ProcessCluster.start(directory)) {
            LocalMembers members = nodes.cluster().members();
            assertThatThrownBy(() -> members.add((bytes, all) -> cancelOnceItIsAMember(nodes, "n4")))
                    .isInstanceOf(CancellationException.class);

            var _ = nodes.add(); // takes longer than the exit of a stopped node

            assertThat(nodes.node("n4").pid()).as("the process of n4").isPresent();
        }
    }

    @Test
    void replacementByANamesakeElsewhereIsNotReversed(@TempDir Path elsewhere) throws Exception {
        try (ProcessCluster nodes = ProcessCluster.start(directory)) {
            LocalNode replaced = nodes.node("n2");
            nodes.kill(replaced);
            Member namesake = memberElsewhere("n2");
            try (ClusterNode successor =
                    ClusterNode.join(elsewhere, namesake, nodes.leader().address(), "n2", StoreOptions.defaults())) {
                assertThatThrownBy(() -> nodes.cluster().members().replace("n2", (bytes, all) -> {}))
                        .hasMessageContaining("another node named n2 has joined at " + namesake.getAddress());

                assertThat(successor.status().getGroups(0).getMembersList())
                        .extracting(Member::getId)
                        .contains(namesake.getId())
                        .doesNotContain(replaced.self().getId());
            }
        }
    }

    @Test
    void refusedReplacementLeavesTheOtherOfTwoVotersRunning(@TempDir Path elsewhere) throws Exception {
        try (ProcessCluster nodes = ProcessCluster.start(directory)) {
            nodes.kill(nodes.node("n2"));
            try (ClusterNode namesake = ClusterNode.join(
                    elsewhere, memberElsewhere("n2"), nodes.leader().address(), "n2", StoreOptions.defaults())) {
                nodes.remove(nodes.node("n3"));
                long pid = nodes.node("n1").pid().orElseThrow();

                assertThatThrownBy(() -> nodes.cluster().members().replace("n2", (bytes, all) -> {}))
                        .hasMessageContaining(
                                "has joined at " + namesake.status().getAddress());

                assertThat(nodes.node("n1").pid()).as("the process of n1").hasValue(pid);
            }
        }
    }

    @Test
    void runningMemberWithADirectoryElsewhereIsNotReplaced(@TempDir Path elsewhere) throws Exception {
        try (ProcessCluster nodes = ProcessCluster.start(directory);
                ClusterNode member = ClusterNode.join(
                        elsewhere, memberElsewhere("n4"), nodes.leader().address(), "", StoreOptions.defaults())) {
            assertThatThrownBy(() -> nodes.cluster().members().replace("n4", (bytes, all) -> {}))
                    .hasMessageContaining(member.status().getAddress() + " is in use; see 'kv cluster status'");

            assertThat(directory.resolve("n4")).doesNotExist();
        }
    }

    @Test
    void newNodeCompletesAnInterruptedReplacement() throws Exception {
        try (ProcessCluster nodes = ProcessCluster.start(directory)) {
            String lost = interruptReplacement(nodes);
            LocalNode successor = nodes.node("n1");

            Eventually.isTrue(() -> {
                List<String> members = membersKnownTo(successor);
                return successor.pid().isEmpty() || (!members.isEmpty() && !members.contains(lost));
            });

            assertThat(successor.pid()).as("the process of the new node").isPresent();
        }
    }

    @Test
    void resumedReplacementReturnsOnlyAfterTheOldNodeHasLeft() throws Exception {
        try (ProcessCluster nodes = ProcessCluster.start(directory)) {
            String lost = interruptReplacement(nodes);
            nodes.kill(nodes.node("n1"));

            LocalNode successor = nodes.cluster().members().replace("n1", (bytes, all) -> {});

            assertThat(membersKnownTo(successor))
                    .contains(successor.self().getId())
                    .doesNotContain(lost);
        }
    }

    @Test
    void repeatedReplacementDoesNotRestartTheNewNode() throws Exception {
        try (ProcessCluster nodes = ProcessCluster.start(directory)) {
            var _ = interruptReplacement(nodes);
            long pid = nodes.node("n1").pid().orElseThrow();

            LocalNode successor = nodes.cluster().members().replace("n1", (bytes, all) -> {});

            assertThat(successor.pid()).hasValue(pid);
        }
    }

    @Test
    void newNodeCannotBeRemovedWhileItIsJoining() throws Exception {
        try (ProcessCluster nodes = ProcessCluster.start(directory)) {
            var _ = interruptReplacement(nodes);
            String id = nodes.node("n1").self().getId();

            assertThatThrownBy(() -> nodes.cluster().members().remove(id)).hasMessageContaining("n1 is still joining");
        }
    }

    @Test
    void nodeOfAnUnfinishedReplacementIsRemovedOnlyByItsId() throws Exception {
        try (ProcessCluster nodes = ProcessCluster.start(directory)) {
            String lost = interruptReplacement(nodes);
            LocalNode successor = nodes.node("n1");
            nodes.kill(successor);
            var _ = nodes.cluster().restart("n1");
            LocalMembers members = nodes.cluster().members();
            String id = successor.self().getId();

            assertThatThrownBy(() -> members.remove("n1"))
                    .hasMessageContainingAll(lost, id + " in " + successor.directory());
            assertThat(members.remove(id)).isEqualTo(id);

            assertThat(successor.directory()).doesNotExist();
        }
    }

    /** Shards the cluster, loses n1, and interrupts its replacement. Returns the ID of the lost node. */
    private static String interruptReplacement(ProcessCluster nodes) throws Exception {
        LocalCluster cluster = nodes.cluster();
        var _ = nodes.add();
        assertThat(RebalanceDriver.of(cluster, SHARDS).finish(progress -> {}).getEven())
                .isTrue();
        LocalNode lost = nodes.node("n1");
        nodes.kill(lost);
        FileTree.delete(lost.directory());
        assertThatThrownBy(() -> cluster.members().replace("n1", (bytes, all) -> cancelIfBothAreMembers(nodes)))
                .isInstanceOf(CancellationException.class);
        return lost.self().getId();
    }

    private static Member memberElsewhere(String name) throws IOException {
        int port = FreePorts.firstOf(2);
        return Member.newBuilder()
                .setId(NodeName.newId(name))
                .setAddress("127.0.0.1:" + port)
                .setLogAddress("127.0.0.1:" + (port + 1))
                .build();
    }

    private static void cancelOnceItIsAMember(ProcessCluster nodes, String name) {
        assertThatCode(() -> Eventually.isTrue(() -> nodes.nodes().stream()
                        .filter(node -> node.name().equals(name))
                        .flatMap(node -> node.status().stream())
                        .anyMatch(status -> status.getGroups(0).getRole() != GroupStatus.Role.UNKNOWN)))
                .doesNotThrowAnyException();
        throw new CancellationException();
    }

    private static void cancelIfBothAreMembers(ProcessCluster nodes) {
        try {
            for (LocalNode node : nodes.nodes()) {
                List<String> names =
                        membersKnownTo(node).stream().map(NodeName::of).toList();
                if (node.name().equals("n1") && names.indexOf("n1") != names.lastIndexOf("n1")) {
                    throw new CancellationException();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the IDs of the members; empty if the node does not respond. */
    private static List<String> membersKnownTo(LocalNode node) {
        return node.status().stream()
                .flatMap(status -> status.getGroups(0).getMembersList().stream())
                .map(Member::getId)
                .toList();
    }
}
