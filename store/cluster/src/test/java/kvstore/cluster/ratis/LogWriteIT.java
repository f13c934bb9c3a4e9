package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kvstore.cluster.group.GroupMember;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes to a member's log, including failed and interrupted ones. */
@LongTest
@Timeout(600)
class LogWriteIT {
    private static final String BEFORE_APPEND = "RaftServerImpl.appendTransaction";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void leaderOrFollowerReportsAFailedLogWriteAndRecoversAfterARestart(String name) throws Exception {
        try (TestGroup group = new TestGroup(directory, 2)) {
            group.startAll();
            GroupMember leader = group.elect("n1");
            group.write(TestGroup.put("before", "1"));
            long committed = leader.committed();
            RaftLog log = RatisInternals.divisionOf(group.member(name)).getRaftLog();
            ((Closeable) RatisInternals.field(log, "fileLogWorker", "out", "out", "fileChannel")).close();

            var _ = leader.write(TestGroup.put("failed", "1"));

            Eventually.isTrue(() -> !group.member(name).isAlive());
            assertThat(leader.committed()).isEqualTo(committed);

            group.stopAll();
            group.startAll();
            group.write(TestGroup.put("after", "1"));
            Eventually.isTrue(() -> TestGroup.get(group.member(name), "after").equals("1"));
            assertThat(TestGroup.get(group.member(name), "before")).isEqualTo("1");
        }
    }

    @Test
    void memberStartsAfterAnInterruptedPurge() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1)) {
            for (int term = 1; term <= 3; term++) { // each term has its own segment
                group.startAll();
                group.write(TestGroup.put("k" + term, "1"));
                TestGroup.flush(group.leader());
                group.stopAll();
            }
            List<LogSegment> segments = group.logOf("n1");
            assertThat(segments).extracting(LogSegment::isOpen).containsExactly(false, false, true);
            Files.delete(segments.get(1).path());

            group.startAll();

            assertThat(TestGroup.get(group.leader(), "k2")).isEqualTo("1");
            assertThat(segments.get(0).path()).doesNotExist();
        }
    }

    @Test
    void entryIsAppendedOnTheProposingThread() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1)) {
            group.startAll();
            Set<Thread> appending = ConcurrentHashMap.newKeySet();
            CodeInjectionForTesting.put(BEFORE_APPEND, (local, remote, more) -> appending.add(Thread.currentThread()));

            group.leader().writeNothing();

            assertThat(appending).contains(Thread.currentThread());
        } finally {
            CodeInjectionForTesting.remove(BEFORE_APPEND);
        }
    }
}
