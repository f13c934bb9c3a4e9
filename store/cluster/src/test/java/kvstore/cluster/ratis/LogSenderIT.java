package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.base.FileTree;
import kvstore.cluster.group.GroupMember;
import kvstore.io.RealDisk;
import kvstore.repeat.LongTest;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replication to a follower, n3, that returns without its last entries, or while the leader's log is purged or unreadable. */
@LongTest
@Timeout(600)
class LogSenderIT {
    private static final String BEFORE_SNAPSHOT = "RaftServerImpl.installSnapshot";

    @TempDir
    private Path directory;

    @Test
    void replicationResumesAfterEntriesArePurgedWhileARequestIsBuilt() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            long secondMissing = stopFollower(group) + 2;
            group.write(TestGroup.put("missing", "1"));
            group.write(TestGroup.put("missing", "2"));
            GroupMember leader = startSegment(group);
            RatisInternals.beforeRead(leader, "n3", secondMissing, () -> group.purge(leader, secondMissing));

            assertFollowerCompletesTheQuorum(group);

            assertThat(group.snapshotTransfers()).as("snapshot transfers").isPositive();
        }
    }

    @Test
    void failedLogReadIsRetriedWithoutASnapshotNotification() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            long firstMissing = stopFollower(group) + 1;
            Set<Object> notified = ConcurrentHashMap.newKeySet();
            CodeInjectionForTesting.put(BEFORE_SNAPSHOT, (local, remote, more) -> notified.add(local));
            AtomicBoolean failed = new AtomicBoolean();
            RatisInternals.beforeRead(startSegment(group), "n3", firstMissing, () -> {
                failed.set(true);
                throw new RaftLogIOException("the segment cannot be read");
            });

            assertFollowerCompletesTheQuorum(group);

            assertThat(failed).isTrue();
            assertThat(notified).isEmpty();
        } finally {
            CodeInjectionForTesting.remove(BEFORE_SNAPSHOT);
        }
    }

    @Test
    void replicationResumesAfterASnapshotThatEndsWhereTheLogStarts() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            long snapshotIndex = stopFollower(group);
            group.purge(startSegment(group), snapshotIndex);
            assertThat(group.logOf("n2").get(0).first()).isEqualTo(snapshotIndex + 1);

            assertFollowerCompletesTheQuorum(group);

            assertThat(group.snapshotTransfers()).as("snapshot transfers").isZero();
        }
    }

    /** The watermark lags, so a member may start although corruption has taken its last entries. */
    @Test
    void idleLeaderResendsEntriesThatAFollowerHasAcknowledgedAndLost() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            stopFollower(group);
            group.copyFiles("n3", "earlier");
            group.start("n3");
            group.write(TestGroup.put("lost", "1"));
            long last = group.leader().lastIndex();
            group.member("n3").reach(last).get();
            group.stop("n3");
            Watermark.remove(group.directoryOf("n3"), RealDisk.instance());
            FileTree.delete(group.directoryOf("n3"));
            group.copyFiles("earlier", "n3");

            group.start("n3");

            group.member("n3").reach(last).get();
            assertThat(TestGroup.get(group.member("n3"), "lost")).isEqualTo("1");
        }
    }

    /** Starts the group, stops n3 once it has flushed all entries, and returns its last index. */
    private static long stopFollower(TestGroup group) throws Exception {
        group.startAll();
        GroupMember leader = group.elect("n1");
        group.write(TestGroup.put("before", "1"));
        long last = leader.lastIndex();
        group.member("n3").reach(last).get();
        TestGroup.flush(group.member("n3"));
        group.stop("n3");
        return last;
    }

    /** Elects n2, because a new term starts a new segment. */
    private static GroupMember startSegment(TestGroup group) throws Exception {
        // GroupMember.handOver would first append an entry to the old segment.
        ((RatisMember<?, ?>) RatisInternals.field(group.leader(), "log")).handOver("n2");
        GroupMember leader = group.leader();
        group.write(TestGroup.put("meanwhile", "1"));
        return leader;
    }

    private static void assertFollowerCompletesTheQuorum(TestGroup group) throws Exception {
        GroupMember leader = group.member("n2");
        long term = leader.term();
        group.start("n3");
        group.member("n3").reach(leader.lastIndex()).get();
        group.stop("n1");

        group.write(TestGroup.put("after", "1"));

        assertThat(TestGroup.get(group.member("n3"), "meanwhile")).isEqualTo("1");
        assertThat(leader.term())
                .as("the term; an election would replace the sender")
                .isEqualTo(term);
    }
}
