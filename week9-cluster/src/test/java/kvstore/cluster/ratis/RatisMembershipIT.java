package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Peers;
import kvstore.cluster.v1.Member;
import kvstore.repeat.LongTest;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Membership changes and leadership transfers of real Ratis members. */
@LongTest
@Timeout(600)
class RatisMembershipIT {
    private static final String BEFORE_ELECTION = "RaftServerImpl.startLeaderElection";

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
