package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Members;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.v1.Member;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Liveness of real Ratis members: after outages and membership changes, any quorum of the voters commits writes. */
@LongTest
@Timeout(1_200)
class QuorumLivenessIT {
    @TempDir
    private Path directory;

    /** A replica move adds an unknown member. A voter swap promotes one that the absent voter knows as a learner. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void voterThatMissedAChangeElectsTheNewMember(boolean wasLearner) throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            List<Member> first = group.members();
            Member added = TestGroup.newMember("n4");
            group.start(added, List.of());
            if (wasLearner) {
                group.change(first, List.of(added));
                Eventually.isTrue(
                        () -> group.member("n1").configuration().members().has("n4"));
            }
            group.stop("n1");
            replace(group, first, first.get(2), added);

            group.stop("n2");
            group.start("n1");

            assertCommits(group, "n1 and n4 are up");
        }
    }

    @Test
    void learnerThatMissedItsPromotionVotes() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            group.elect("n1");
            Member promoted = TestGroup.newMember("n4");
            promoteWhileDown(group, group.members(), group.members().get(2), promoted);

            group.stopAll();
            group.start("n1");
            group.start(promoted, List.of());

            assertCommits(group, "n1 and n4 are up");
        }
    }

    /**
     * The leader, n2, fails while it demotes n3 and promotes n4. Entry 1 is the joint configuration, so an election needs all
     * three survivors. The numbers are their last indexes.
     */
    @ParameterizedTest
    @CsvSource({"1, 0, 0, false", "1, 1, 1, false", "1, 1, 1, true", "1, 1, 2, false", "1, 1, 2, true"})
    void survivorsOfJointConsensusElectALeader(int staying, int outgoing, int incoming, boolean restart)
            throws Exception {
        try (TestGroup group = new TestGroup(directory, 3, TestCluster.FAST)) {
            List<Member> old = group.members();
            Member added = TestGroup.newMember("n4");
            Members before = new Members(old, List.of(added));
            List<LogEntryProto> log = List.of(
                    ScriptedPeer.stable(0, old, List.of(added)),
                    ScriptedPeer.joint(1, before, before.withoutVote(old.get(2)).withVote(added)),
                    ScriptedPeer.noOp(2));
            List<Member> survivors = List.of(old.get(0), old.get(2), added);
            List<Integer> lastIndexes = List.of(staying, outgoing, incoming);
            for (int i = 0; i < survivors.size(); i++) {
                Member member = survivors.get(i);
                start(group, member).partitions().set(survivors);
                new ScriptedPeer(group, "n2", member.getId()).append(log.subList(0, lastIndexes.get(i) + 1));
                if (restart) {
                    group.stop(member.getId());
                    start(group, member).partitions().set(survivors);
                }
            }

            group.running().forEach(member -> member.partitions().set(List.of()));

            assertCommits(group, "n1, n3 and n4 are up");
        }
    }

    /** Ratis cannot elect an outgoing voter, so that voter must never be the only survivor with the newest log. */
    @Test
    void survivorsElectALeaderIfOnlyTheOutgoingVoterWasReachable() throws Exception {
        try (TestGroup group = new TestGroup(directory, 4)) {
            group.startAll();
            List<Member> all = group.members();
            GroupMember leader = group.elect("n1");
            leader.partitions().set(all.subList(1, 3));
            assertThatIOException()
                    .isThrownBy(() -> leader.configuration().change(new Members(all.subList(0, 3), List.of())));

            group.stop("n1");

            assertCommits(group, "n2, n3 and n4 are up");
        }
    }

    @Test
    void leaderWithoutAQuorumStepsDownDuringAChange() throws Exception {
        try (TestGroup group = new TestGroup(directory, 2)) {
            group.startAll();
            GroupMember leader = group.elect("n1");
            group.stop("n2");

            assertThatIOException()
                    .isThrownBy(() -> leader.configuration()
                            .change(new Members(group.members().subList(0, 1), List.of())));

            assertThat(leader.leads()).isFalse();
        }
    }

    @Test
    void onlyVoterIsElectedWhileAnEmptyLearnerBecomesTheSecond() throws Exception {
        try (TestGroup group = new TestGroup(directory, 2, TestCluster.FAST)) {
            List<Member> both = group.members();
            Members before = new Members(both.subList(0, 1), both.subList(1, 2));
            group.start(both.get(1), List.of());
            group.start("n1");

            new ScriptedPeer(group, "n2", "n1")
                    .append(List.of(ScriptedPeer.joint(0, before, before.withVote(both.get(1)))));

            assertCommits(group, "n2 cannot vote yet");
        }
    }

    private static GroupMember start(TestGroup group, Member member) throws IOException {
        return group.start(member, group.members().contains(member) ? group.members() : List.of());
    }

    /** Adds a learner, stops it, and promotes it in place of a follower. */
    private static void promoteWhileDown(TestGroup group, List<Member> voters, Member removed, Member learner)
            throws Exception {
        GroupMember started = group.start(learner, List.of());
        group.change(voters, List.of(learner));
        started.reach(group.leader().lastIndex()).get();
        group.stop(learner.getId());
        List<Member> next = new ArrayList<>(voters);
        next.remove(removed);
        group.change(next, List.of(learner)); // first, because the removed voter may be down too
        next.add(learner);
        group.change(next, List.of());
    }

    /** Replaces a voter, and stops it. */
    private static void replace(TestGroup group, List<Member> voters, Member removed, Member added) throws Exception {
        List<Member> all = new ArrayList<>(voters);
        all.add(added);
        group.change(all, List.of());
        if (group.nameOf(group.leader()).equals(removed.getId())) {
            group.leader().handOver(added.getId());
        }
        all.remove(removed);
        group.change(all, List.of());
        group.stop(removed.getId());
    }

    private static void assertCommits(TestGroup group, String situation) {
        assertThatCode(() -> group.write(TestGroup.put("situation", situation)))
                .as(situation)
                .doesNotThrowAnyException();
    }
}
