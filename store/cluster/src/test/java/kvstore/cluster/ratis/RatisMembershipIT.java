package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.contacts.TimingOption;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Members;
import kvstore.cluster.group.Peers;
import kvstore.cluster.v1.Member;
import kvstore.consensus.MemberUnreachableException;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Membership changes and leadership transfers of real Ratis members. */
@LongTest
@Timeout(600)
class RatisMembershipIT {
    private static final String BEFORE_ELECTION = "RaftServerImpl.startLeaderElection";
    private static final String BEFORE_APPEND = "RaftServerImpl.appendEntries";

    @TempDir
    private Path directory;

    @Test
    void changeOfOnlyAnAddressTakesEffect() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1)) {
            group.startAll();
            for (int change = 1; change <= 2; change++) { // the priority alternates
                Member moved = TestGroup.newMember("n1");

                group.change(List.of(moved), List.of());

                assertThat(group.leader().members()).containsExactly(moved);
            }
        }
    }

    /** A leader would try to transfer its leadership to an outgoing voter of a higher priority, and block writes meanwhile. */
    @Test
    void outgoingVoterHasThePriorityOfTheOthers() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            RaftServer.Division leader = RatisInternals.divisionOf(group.elect("n1"));
            for (int voters = 2; voters >= 1; voters--) {
                group.change(group.members().subList(0, voters), List.of());

                long jointIndex = leader.getRaftConf().getLogEntryIndex() - 1;
                RaftConfigurationProto joint =
                        leader.getRaftLog().get(jointIndex).getConfigurationEntry();
                assertThat(joint.getOldPeersList())
                        .extracting(RaftPeerProto::getPriority)
                        .containsOnly(joint.getPeers(0).getPriority());
            }
        }
    }

    @Test
    void voterIsSwappedWithALearnerWhileItIsDown() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            Member learner = TestGroup.newMember("n4");
            group.start(learner, List.of());
            group.change(group.members(), List.of(learner));
            Members swapped = group.elect("n1")
                    .configuration()
                    .members()
                    .withoutVote(group.members().get(2))
                    .withVote(learner);
            group.stop("n3");

            group.change(swapped.voters(), swapped.learners());

            Members members = group.leader().configuration().members();
            assertThat(members.voters()).containsExactlyInAnyOrderElementsOf(swapped.voters());
            assertThat(members.learners()).isEqualTo(swapped.learners());
        }
    }

    /** The leader's no-op entries, one a second, are enough to keep a group with this election timeout from being idle. */
    @Test
    @Timeout(120)
    void changeFailsIfTheNewMemberOfABusyGroupIsUnreachable() throws Exception {
        ClusterTiming timing = ClusterTiming.DEFAULT
                .withElectionTimeout(Duration.ofSeconds(3))
                .with(TimingOption.APPEND_TIMEOUT, Duration.ofSeconds(10));
        try (TestGroup group = new TestGroup(directory, 1, timing)) {
            group.startAll();
            Member stopped = TestGroup.newMember("n2");

            assertThatThrownBy(() -> group.change(group.members(), List.of(stopped)))
                    .isInstanceOf(MemberUnreachableException.class);

            Member running = TestGroup.newMember("n3");
            group.start(running, List.of());
            group.change(group.members(), List.of(running));
            assertThat(group.leader().configuration().members().learners()).containsExactly(running);
        }
    }

    /** The learner's timeout expires before the leader's own check for a quorum is due. */
    @Test
    void leaderWithAnUnreachableLearnerStepsDownWithoutAQuorum() throws Exception {
        ClusterTiming timing = ClusterTiming.DEFAULT
                .withElectionTimeout(Duration.ofSeconds(5))
                .with(TimingOption.APPEND_TIMEOUT, Duration.ofSeconds(3));
        try (TestGroup group = new TestGroup(directory, 3, timing)) {
            group.startAll();
            GroupMember leader = group.elect("n1");
            Member learner = TestGroup.newMember("n4");
            group.start(learner, List.of());
            group.change(group.members(), List.of(learner));

            for (String name : List.of("n4", "n3", "n2")) {
                group.stop(name);
            }

            Eventually.isTrue(() -> !leader.leads());
        }
    }

    /** n1 and n4 are a majority of the new voters. n2 and n3, which never hear of the move, are a majority of the old. */
    @Test
    void leaderElectedDuringAReplicaMoveLosesNoAcknowledgedWrite() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            GroupMember first = group.elect("n1");
            Member added = TestGroup.newMember("n4");
            group.start(added, List.of());
            Members moved =
                    new Members(List.of(group.members().get(0), group.members().get(1), added), List.of());
            group.write(TestGroup.put("key", "before"));
            group.member("n3").reach(first.lastIndex()).get();
            String acknowledged = "before";
            long term = first.term();
            group.stop("n2");
            dropAppendsTo("n3"); // it still votes
            assertThatIOException().isThrownBy(() -> first.configuration().change(moved));
            // The next term either commits its first entry or ends.
            Eventually.isTrue(() -> (first.term() > term && first.leads()) || first.term() > term + 1);
            if (first.leads()) {
                group.write(TestGroup.put("key", "during"));
                acknowledged = "during";
            }

            group.stop("n1");
            group.stop("n4");
            CodeInjectionForTesting.remove(BEFORE_APPEND);
            group.start("n2");

            assertThat(TestGroup.get(group.leader(), "key")).isEqualTo(acknowledged);
        } finally {
            CodeInjectionForTesting.remove(BEFORE_APPEND);
        }
    }

    private static void dropAppendsTo(String member) {
        CodeInjectionForTesting.put(BEFORE_APPEND, (local, remote, more) -> {
            if (local.toString().equals(member)) {
                throw new IllegalStateException("the request is lost");
            }
            return false;
        });
    }

    @Test
    void configurationOfAStoppedMemberIsReadable() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1)) {
            group.startAll();
            Member learner = TestGroup.newMember("n2");
            group.start(learner, List.of());
            group.change(group.members(), List.of(learner));
            group.leader().writeNothing(); // a configuration is recorded when it is applied

            group.stopAll();

            UUID id = group.id().getUuid();
            assertThat(RecordedMembers.of(group.directoryOf("n1"), id))
                    .containsExactly(Peers.of(group.members().get(0)), Peers.of(learner));
            assertThat(RecordedMembers.votersOf(group.directoryOf("n1"), id)).containsExactly("n1");
        }
    }

    @Test
    void leaderAcceptsWritesAfterATransferThatFailsAtOnce() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3, ClusterTiming.DEFAULT)) {
            group.startAll();
            GroupMember leader = group.elect("n1");
            group.write(TestGroup.put("key", "before"));
            group.member("n3").reach(leader.lastIndex()).get();
            group.stop("n3");
            RatisInternals.runTasksAtOnce(leader);
            // GroupMember.handOver would first append an entry, and n3 is notified only if it has all entries.
            RatisMember<?, ?> log = (RatisMember<?, ?>) RatisInternals.field(leader, "log");

            assertThatIOException().isThrownBy(() -> log.handOver("n3"));
            group.write(TestGroup.put("key", "after"));

            assertThat(TestGroup.get(group.leader(), "key")).isEqualTo("after");
        }
    }

    @Test
    void leadershipTransferSurvivesALostNotification() throws Exception {
        try (TestGroup group = new TestGroup(directory, 2)) {
            group.startAll();
            GroupMember target = group.follower();
            AtomicInteger notifications = new AtomicInteger();
            CodeInjectionForTesting.put(BEFORE_ELECTION, (local, remote, more) -> {
                if (notifications.incrementAndGet() == 1) {
                    throw new IllegalStateException("the notification is lost");
                }
                return true;
            });

            group.leader().handOver(group.nameOf(target));

            assertThat(group.leader()).isSameAs(target);
            assertThat(notifications).hasValueGreaterThan(1);
        } finally {
            CodeInjectionForTesting.remove(BEFORE_ELECTION);
        }
    }
}
