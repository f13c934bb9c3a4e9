package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.cluster.members.JoiningNode;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.GroupStatus.Role;
import kvstore.cluster.v1.JoinStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import org.junit.jupiter.api.Test;

/** The report that users and scripts get for various node states. */
class ClusterReportTest {
    private static final String WAITING = "2 of 3 nodes are needed";

    private static Member member(int number) {
        return Member.newBuilder()
                .setId("n" + number + "-00000" + number)
                .setAddress("10.0.0." + number + ":7401")
                .build();
    }

    private static GroupStatus.Builder group(String name, Role role, long applied) {
        return GroupStatus.newBuilder()
                .setGroup(name)
                .setRole(role)
                .setLeader("n1-000001")
                .setCommitted(applied)
                .setApplied(applied)
                .addAllMembers(IntStream.rangeClosed(1, 4)
                        .mapToObj(ClusterReportTest::member)
                        .toList());
    }

    private static NodeState answering(int number, GroupStatus.Builder... groups) {
        return NodeState.remote(
                member(number),
                Optional.of(NodeStatus.newBuilder()
                        .setNode(member(number).getId())
                        .setPid(100 + number)
                        .setUpMillis(61_000)
                        .setRedisAddress("10.0.0." + number + ":7501")
                        .addAllGroups(Stream.of(groups)
                                .map(GroupStatus.Builder::build)
                                .toList())
                        .build()));
    }

    private static ClusterReport report(NodeState... nodes) {
        return ClusterReport.of(new ClusterState(List.of(nodes)));
    }

    /** Returns the problems reported for the given nodes when all other members are reachable and healthy. */
    private static List<String> problems(NodeState... nodes) {
        List<NodeState> all = new ArrayList<>(List.of(nodes));
        IntStream.rangeClosed(1, 4)
                .filter(number -> all.stream().noneMatch(node -> node.self().equals(member(number))))
                .mapToObj(ClusterReportTest::answering)
                .toList()
                .forEach(all::add);
        List<GroupStatus> led = new ClusterState(all)
                .groups().stream()
                        .filter(group -> group.getRole() == Role.LEADER)
                        .toList();
        all.replaceAll(node -> new NodeState(
                node.self(), node.place(), node.pid(), node.status().map(status -> following(led, status))));
        return ClusterReport.of(new ClusterState(all)).problems();
    }

    /** Adds a healthy follower for each of the groups that the node lacks. */
    private static NodeStatus following(List<GroupStatus> groups, NodeStatus node) {
        NodeStatus.Builder complete = node.toBuilder();
        groups.stream()
                .filter(group -> node.getGroupsList().stream()
                        .noneMatch(own -> own.getGroup().equals(group.getGroup())))
                .forEach(group -> complete.addGroups(group.toBuilder().setRole(Role.FOLLOWER)));
        return complete.build();
    }

    @Test
    void hungDiskIsReportedOnceAlthoughOnlySomeGroupsKnowTheirLeader() {
        GroupStatus.Builder following = group("a", Role.FOLLOWER, 9).setTrouble("the disk hangs");
        GroupStatus.Builder electing =
                group("b", Role.CANDIDATE, 9).clearLeader().setTrouble("the disk hangs");

        assertThat(problems(
                        answering(1, group("a", Role.LEADER, 9), group("b", Role.LEADER, 9)),
                        answering(2, following, electing)))
                .containsOnlyOnce("n2: the disk hangs");
    }

    @Test
    void jsonShowsAStalledDisk() {
        assertThat(report(answering(1, group("a", Role.LEADER, 9).setDiskStalled(true)))
                        .json())
                .containsIgnoringWhitespaces("\"disk_stalled\": true", "\"joining\": false");
    }

    @Test
    void withOneGroupTheTableHasRoles() {
        NodeState leader = answering(1, group("a", Role.LEADER, 20));
        NodeState follower = answering(2, group("a", Role.FOLLOWER, 15));
        NodeState stopped = new NodeState(member(3), NodeState.Place.HERE, OptionalLong.empty(), Optional.empty());

        assertThat(report(leader, follower, stopped).table())
                .containsExactly(
                        "node  address               role       behind      disk       up  redis",
                        "n1    10.0.0.1:7401         leader          0       0 B    1 min   7501",
                        "n2    10.0.0.2:7401         follower        5       0 B    1 min   7501",
                        "n3    10.0.0.3:7401         stopped");
        assertThat(problems(leader, follower, stopped))
                .containsExactly(
                        "n3 is not running; start it with 'kv cluster restart n3'",
                        "the cluster would lose quorum if one more node failed:"
                                + " n3 is missing; replace or remove it if it does not come back");
    }

    @Test
    void twoNodesAreNoTroubleButTooFew() {
        GroupStatus.Builder both = GroupStatus.newBuilder()
                .setRole(Role.LEADER)
                .setLeader("n1-000001")
                .addMembers(member(1))
                .addMembers(member(2));
        ClusterReport voters = report(answering(1, both), answering(2));
        ClusterReport spare = report(answering(1, both.clone().addSpares("n2-000002")), answering(2));

        assertThat(voters.problems()).isEmpty();
        assertThat(voters.hint())
                .hasValue("there are two voters, so the cluster is unavailable"
                        + " while either is down; 'kv cluster add' adds a third node");
        assertThat(spare.hint()).get().asString().startsWith("only n1 votes");
    }

    @Test
    void withSeveralGroupsTheTableHasNumbersAndTheWorstOfAllCopies() {
        NodeState first = answering(
                1, group("first", Role.FOLLOWER, 9), group("a", Role.LEADER, 5_000), group("b", Role.LEADER, 7));
        NodeState second = answering(2, group("first", Role.LEADER, 9), group("a", Role.FOLLOWER, 3_000));

        assertThat(report(first, second).table())
                .containsExactly(
                        "node  address               leads   copies  behind      disk       up  redis",
                        "n1    10.0.0.1:7401         2            3       0       0 B    1 min   7501",
                        "n2    10.0.0.2:7401         1            2    2000       0 B    1 min   7501");
        assertThat(problems(first, second))
                .containsExactly("n2 is 2000 log entries behind and will catch up automatically");
    }

    @Test
    void scriptsLearnHowManyGroupsANodeLeads() {
        JsonArray nodes = JsonParser.parseString(report(
                                answering(1, group("first", Role.LEADER, 9), group("a", Role.LEADER, 5)),
                                NodeState.remote(member(2), Optional.empty()))
                        .json())
                .getAsJsonArray();

        JsonObject first = nodes.get(0).getAsJsonObject();
        assertThat(first.get("leads").getAsInt()).isEqualTo(2);
        assertThat(first.get("pid").getAsInt()).isEqualTo(101);
        assertThat(first.get("role").getAsString()).isEqualTo("leader");
        assertThat(first.get("leader").getAsString()).isEqualTo("n1");
        JsonObject second = nodes.get(1).getAsJsonObject();
        assertThat(second.get("leads").getAsInt()).isZero();
        assertThat(second.get("pid").isJsonNull()).isTrue();
    }

    @Test
    void leaderlessGroupsAreReportedOnce() {
        List<String> problems = problems(
                answering(1, group("first", Role.LEADER, 9), leaderless("a"), leaderless("b")),
                answering(2, group("first", Role.FOLLOWER, 9), leaderless("b")));

        assertThat(problems)
                .containsExactly(
                        "2 of 3 Raft groups have no leader, so requests for their keys are blocked: " + WAITING);
    }

    @Test
    void aNodeThatHearsNoLeaderSaysSoIfOthersHearOne() {
        List<String> problems = problems(
                answering(1, group("first", Role.LEADER, 9), group("a", Role.LEADER, 5)),
                answering(2, leaderless("first"), leaderless("a")));

        assertThat(problems).containsExactly("n2: " + WAITING);
    }

    private static GroupStatus.Builder leaderless(String name) {
        return group(name, Role.CANDIDATE, 5).clearLeader().setTrouble(WAITING);
    }

    @Test
    void aNodeThatWaitsForItsCopiesHasNothingToDo() {
        GroupStatus.Builder coming =
                leaderless("a").clearMembers().addMembers(member(2)).addSpares("n2-000002");

        List<String> problems = problems(
                answering(1, group("first", Role.LEADER, 9), group("a", Role.LEADER, 5)),
                answering(2, group("first", Role.FOLLOWER, 9), coming));

        assertThat(problems)
                .containsExactly("n2 is receiving its replicas of 1 shard; 'kv cluster balance' shows the progress");
    }

    @Test
    void aBusyNodeIsNotToBeKilled() {
        OptionalLong pid = OptionalLong.of(101);
        NodeState busy = new NodeState(member(1), NodeState.Place.HERE_AND_BUSY, pid, Optional.empty());
        NodeState idle = new NodeState(member(2), NodeState.Place.HERE, pid, Optional.empty());

        assertThat(problems(busy, idle))
                .contains(
                        "n1 is running but busy, and did not respond within 15 s;"
                                + " check again in a minute with 'kv cluster" + " status'",
                        "n2 is running, but did not respond within 15 s; check its log.txt and retry in a minute;"
                                + " only if this persists, run 'kv cluster kill n2' and 'kv cluster restart n2'");
    }

    @Test
    void doesNotAdvisePromotingAnUnreachableLearner() {
        List<String> problems = problems(
                answering(1, group("a", Role.LEADER, 1).addSpares("n4-000004")),
                NodeState.remote(member(2), Optional.empty()),
                NodeState.remote(member(4), Optional.empty()));

        assertThat(problems).isNotEmpty().noneMatch(problem -> problem.contains("promote"));
    }

    @Test
    void doesNotAdvisePromotingALearnerWhoseDiskHangs() {
        List<String> problems = problems(
                answering(1, group("a", Role.LEADER, 1).addSpares("n4-000004")),
                NodeState.remote(member(2), Optional.empty()),
                answering(4, group("a", Role.SPARE, 1).setDiskStalled(true)));

        assertThat(problems).isNotEmpty().noneMatch(problem -> problem.contains("promote"));
    }

    @Test
    void advisesStartingADownRemoteNodeOnItsMachine() {
        GroupStatus.Builder withLearner = group("a", Role.LEADER, 1).addSpares("n4-000004");

        List<String> problems = problems(answering(1, withLearner), NodeState.remote(member(2), Optional.empty()));

        assertThat(problems)
                .containsExactly(
                        "n2 is unreachable at 10.0.0.2:7401; if it is not running there, start it with"
                                + " 'kv node --data DIR' or 'systemctl start kvstore';"
                                + " if it does not come back, promote the learner n4 with 'kv cluster remove n2'",
                        "the cluster would lose quorum if one more node failed:"
                                + " n2 is missing; replace or remove it if it does not come back");
    }

    @Test
    void advisesFinishingAnInterruptedCommand() {
        Member fifth = member(5);
        NodeState left = new NodeState(fifth, NodeState.Place.HERE, OptionalLong.empty(), Optional.empty());
        NodeState next = new NodeState(
                member(2).toBuilder().setId("n2-999999").build(),
                NodeState.Place.HERE,
                OptionalLong.empty(),
                Optional.empty());

        assertThat(problems(answering(1, group("a", Role.LEADER, 1)), left, next))
                .containsExactly(
                        "n5 does not belong to the cluster, because it was removed or replaced, or a command was interrupted; 'kv cluster remove n5'"
                                + " deletes its directory",
                        "n2 has not replaced the lost node yet; 'kv cluster replace n2' completes the replacement");
    }

    @Test
    void advisesRemovingANodeThatANamesakeElsewhereHasReplaced() {
        Member replaced = member(5).toBuilder().setId("n2-999999").build();
        NodeState local = new NodeState(replaced, NodeState.Place.HERE, OptionalLong.empty(), Optional.empty());

        assertThat(problems(answering(1, group("a", Role.LEADER, 1)), local))
                .singleElement()
                .asString()
                .endsWith("'kv cluster remove n2-999999' deletes its directory");
    }

    @Test
    void advisesNoCommandWhileAReplacementIsInProgress() {
        assertThat(problemsWithSuccessor("n2-999999", Role.UNKNOWN, JoiningNode.STARTED))
                .contains("n2 is being replaced; keep the new node running")
                .noneMatch(problem -> problem.contains("'kv cluster") || problem.contains("remove"));
    }

    @Test
    void recognizesAReplacementUnderAnotherName() {
        JoinStatus join =
                JoiningNode.STARTED.toBuilder().setReplaces(member(2).getId()).build();

        assertThat(problemsWithSuccessor("n7-999999", Role.UNKNOWN, join))
                .contains("n2 is being replaced; keep the new node running");
    }

    @Test
    void advisesCompletingAReplacementWhoseNewNodeWasRestarted() {
        assertThat(problemsWithSuccessor("n2-999999", Role.FOLLOWER, JoinStatus.getDefaultInstance()))
                .contains("n2 has not replaced the lost node yet; 'kv cluster replace n2' completes the replacement");
    }

    /** Returns the problems of a cluster in which n2 is lost, and a new node reports the given role and join. */
    private static List<String> problemsWithSuccessor(String id, Role role, JoinStatus join) {
        return problems(
                answering(1, group("a", Role.LEADER, 1)),
                new NodeState(member(2), NodeState.Place.GONE, OptionalLong.empty(), Optional.empty()),
                NodeState.remote(
                        member(2).toBuilder().setId(id).build(),
                        answering(5, group("a", role, 1))
                                .status()
                                .map(status -> status.toBuilder().setJoin(join).build())));
    }

    @Test
    void partitionBetweenTwoNodesIsReportedOnce() {
        List<String> problems = problems(
                cutOff(answering(1, group("a", Role.LEADER, 1)), "n2-000002"),
                cutOff(answering(2, group("a", Role.FOLLOWER, 1)), "n1-000001"));

        assertThat(problems)
                .containsExactly("n1 and n2 are partitioned from each other; 'kv cluster heal' reconnects them");
    }

    private static NodeState cutOff(NodeState node, String other) {
        return NodeState.remote(
                node.self(),
                node.status().map(status -> status.toBuilder().addCutOff(other).build()));
    }
}
