package kvstore.cluster.ratis;

import static kvstore.cluster.ratis.TestGroup.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import kvstore.cluster.group.GroupMember;
import kvstore.repeat.LongTest;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The followers' election timers are stopped in these tests, so every election is an early one. */
@LongTest
@Timeout(600)
class EarlyElectionIT {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void oneElectionReplacesADeadLeaderWithoutATimeout(int size) throws Exception {
        try (TestGroup group = new TestGroup(directory, size)) {
            GroupMember leader = startWithoutElectionTimers(group);
            long term = leader.term();

            group.receiverOf(group.nameOf(leader)).close(); // a crash closes the port together with the connections
            group.stop(group.nameOf(leader));

            assertThat(group.leader().term()).isEqualTo(term + 1);
        }
    }

    @Test
    void connectionsThatFlapCauseNoElection() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            GroupMember leader = startWithoutElectionTimers(group);
            long term = leader.term();

            for (String follower : followers(group, leader)) {
                disconnect(group, group.nameOf(leader), follower);
            }

            assertThat(group.running()).extracting(GroupMember::term).containsOnly(term);
        }
    }

    @Test
    void oneFollowerThatFindsThePortClosedCausesNoElection() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            GroupMember leader = startWithoutElectionTimers(group);
            long term = leader.term();
            String preferred = followers(group, leader).get(0);
            group.receiverOf(preferred).addressBook().found(TestGroup.newMember(group.nameOf(leader)));

            disconnect(group, group.nameOf(leader), preferred);

            assertThat(group.running()).extracting(GroupMember::term).containsOnly(term);
        }
    }

    /** Returns the leader, once all members have the same log. */
    private static GroupMember startWithoutElectionTimers(TestGroup group) throws Exception {
        group.startAll();
        group.write(put("key", "value"));
        GroupMember leader = group.leader();
        group.running().forEach(member -> member.reach(leader.lastIndex()).join());
        for (String follower : followers(group, leader)) {
            String name = RaftGroupMemberId.valueOf(RaftPeerId.valueOf(follower), group.id()) + "-FollowerState";
            List<Thread> timers = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().equals(name))
                    .toList();
            assertThat(timers).as("threads named %s", name).isNotEmpty();
            timers.forEach(Thread::interrupt);
        }
        return leader;
    }

    /** Returns the followers' IDs in ascending order. */
    private static List<String> followers(TestGroup group, GroupMember leader) {
        return group.running().stream()
                .filter(member -> member != leader)
                .map(group::nameOf)
                .toList();
    }

    /** Returns when the follower has handled the closed connection, including the start of any election. */
    private static void disconnect(TestGroup group, String leader, String follower) {
        group.receiverOf(follower)
                .leaderDisconnected(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(RaftPeerId.valueOf(leader).toByteString())
                        .setReplyId(RaftPeerId.valueOf(follower).toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group.id()))
                        .build());
    }
}
