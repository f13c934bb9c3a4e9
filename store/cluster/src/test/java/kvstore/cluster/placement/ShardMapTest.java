package kvstore.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import kvstore.cluster.members.JoiningNode;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import org.junit.jupiter.api.Test;

class ShardMapTest {
    private static final List<String> NODES = List.of("n1-a", "n2-b", "n3-c");

    private static final Placement PLACEMENT = Placement.newBuilder()
            .setVersion(1)
            .addGroups(PlacedGroup.newBuilder().setGroup("g").setSlots(100).addAllNodes(NODES))
            .build();

    private static final GroupStatus COPY = GroupStatus.newBuilder()
            .setGroup("g")
            .addAllMembers(NODES.stream()
                    .map(id -> Member.newBuilder().setId(id).build())
                    .toList())
            .build();

    @Test
    void aGroupIsInPlaceWhenAllItsVotersHaveTheData() {
        assertThat(unfinishedWith(node("n3-c").addGroups(COPY))).isEmpty();
    }

    @Test
    void aVoterThatHasNotBegunTheGroupIsWaitedFor() {
        assertThat(unfinishedWith(node("n3-c"))).isEqualTo("slots 0 to 99 move to n1, n2, n3");
    }

    @Test
    void aVoterThatHasGotNothingYetIsWaitedFor() {
        assertThat(unfinishedWith(node("n3-c").addGroups(COPY.toBuilder().setWithoutLog(true))))
                .isNotEmpty();
    }

    @Test
    void nodeIsJoiningIfItReportsThatOrHasTheNameOfAnUnreachableMember() {
        GroupStatus follower =
                COPY.toBuilder().setRole(GroupStatus.Role.FOLLOWER).build();
        ShardMap map = ShardMap.of(List.of(
                node("n1-new").addGroups(follower).build(),
                node("n2-b").addGroups(follower).build(),
                node("n3-c").addGroups(COPY).setJoin(JoiningNode.STARTED).build()));

        assertThat(map.joining(COPY.getMembersList())).containsExactlyInAnyOrder("n1-new", "n3-c");
    }

    @Test
    void nodeIsFullIfTheReplicaWouldTakeItPastItsLimit() {
        PlacedGroup shard = PLACEMENT.getGroups(0);
        ShardMap map = withReplicaOf100Megabytes(withFree("n4-d", 150), withFree("n5-e", 120), node("n6-f"));

        assertThat(map.fullFor(shard)).containsExactly("n5-e");
        assertThat(map.describeShortage(shard, "n5-e")).contains("slots 0 to 99", "free up 30 MiB on node n5");
    }

    @Test
    void moveDoesNotStartIfItsTargetWouldRejectTheSnapshot() {
        ShardMap map = withReplicaOf100Megabytes(withFree("n4-d", 110).setDiskWarnBytes(1 << 20));

        assertThat(map.fullFor(PLACEMENT.getGroups(0))).containsExactly("n4-d");
    }

    @Test
    void moveInProgressContinuesWhileTheRestOfTheReplicaFits() {
        PlacedGroup moving = PLACEMENT.getGroups(0).toBuilder().addNodes("n4-d").build();
        GroupStatus half =
                GroupStatus.newBuilder().setGroup("g").setDiskBytes(50 << 20).build();

        assertThat(withReplicaOf100Megabytes(withFree("n4-d", 70).addGroups(half))
                        .fullFor(moving))
                .isEmpty();
        assertThat(withReplicaOf100Megabytes(withFree("n4-d", 69).addGroups(half))
                        .fullFor(moving))
                .containsExactly("n4-d");
    }

    private static ShardMap withReplicaOf100Megabytes(NodeStatus.Builder... others) {
        NodeStatus.Builder leader = withFree("n1-a", 0)
                .addGroups(COPY.toBuilder().setRole(GroupStatus.Role.LEADER).setDiskBytes(100 << 20));
        return ShardMap.of(Stream.concat(Stream.of(leader), Stream.of(others))
                .map(NodeStatus.Builder::build)
                .toList());
    }

    /** Returns a node whose limit disk-warn is 50 MiB, and that keeps 20 MiB free during a snapshot transfer. */
    private static NodeStatus.Builder withFree(String id, long megabytes) {
        return node(id).setDiskSizeBytes(400 << 20).setDiskWarnBytes(50 << 20).setDiskFreeBytes(megabytes << 20);
    }

    private static String unfinishedWith(NodeStatus.Builder third) {
        NodeStatus leader = node("n1-a")
                .addGroups(COPY.toBuilder().setRole(GroupStatus.Role.LEADER))
                .build();
        return ShardMap.of(List.of(leader, node("n2-b").addGroups(COPY).build(), third.build()))
                .unfinished(PLACEMENT);
    }

    private static NodeStatus.Builder node(String id) {
        return NodeStatus.newBuilder().setNode(id);
    }
}
