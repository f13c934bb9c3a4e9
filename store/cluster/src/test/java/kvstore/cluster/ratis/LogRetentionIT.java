package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.group.GroupMember;
import kvstore.io.RealDisk;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@LongTest
@Timeout(600)
class LogRetentionIT {
    @TempDir
    private Path directory;

    /** Rejected writes grow the Raft log but add nothing to the memtable, so the memtable never fills up. */
    @Test
    void refusedWritesDoNotFillTheDisk() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1)) {
            group.startAll();
            Write refused = Write.newBuilder()
                    .addChanges(Change.newBuilder()
                            .setKey(ByteString.copyFromUtf8("{a}1"))
                            .setValue(ByteString.copyFrom(new byte[1 << 20])))
                    .addChanges(Change.newBuilder()
                            .setKind(Change.Kind.TOUCH)
                            .setKey(ByteString.copyFromUtf8("{a}2"))
                            .setTtlMillis(1_000))
                    .build();
            for (int i = 0; i < 40; i++) {
                group.write(refused);
            }
            assertThat(logBytes(group)).isGreaterThan(40 << 20);

            Eventually.isTrue(() -> {
                group.leader().shortenLog();
                return logBytes(group) <= 2 * RatisSettings.SEGMENT_BYTES;
            });
        }
    }

    @Test
    void entriesAfterASnapshotAreRetainedUntilItsReceiverStops() throws Exception {
        withOneLeader(group -> {
            String lagging = startEndlessTransfer(group);
            long snapshot = group.leader().applied();

            writeSegments(group);

            assertRetained(group, snapshot + 1);
            group.stop(lagging);
            Eventually.isTrue(() -> firstEntryAfterShortening(group) > snapshot + 1);
        });
    }

    @Test
    void entriesAfterASnapshotAreRetainedWhileItsReceiverMissesAFewRequests() throws Exception {
        withOneLeader(group -> {
            String lagging = startEndlessTransfer(group);
            long snapshot = group.leader().applied();
            writeSegments(group);

            group.member(lagging).partitions().set(group.members());

            assertRetained(group, snapshot + 1);
        });
    }

    @Test
    void entriesThatAreRetainedForASnapshotReceiverLeaveTheHeap() throws Exception {
        withOneLeader(group -> {
            startEndlessTransfer(group);
            RaftLog log = RatisInternals.divisionOf(group.leader()).getRaftLog();
            CacheEviction.stopperOf(log).run(); // as if Ratis' eviction thread had missed every signal
            for (int i = 0; i < 3; i++) {
                writeSegments(group);
            }
            assertThat(RatisInternals.cachedSegments(log)).isGreaterThan(6);

            group.leader().shortenLog();

            assertThat(RatisInternals.cachedSegments(log)).isLessThanOrEqualTo(2);
        });
    }

    @Test
    void leaderReportsHowFarASnapshotReceiverIsBehind() throws Exception {
        withOneLeader(group -> {
            String lagging = startEndlessTransfer(group);
            for (int i = 0; i < 3; i++) {
                writeSegments(group);
            }

            assertThat(warningsAfterShortening(group))
                    .singleElement()
                    .asString()
                    .matches(lagging + " is catching up from a snapshot, and lacks \\d\\d MiB of later writes; .*");
        });
    }

    @Test
    void leaderWarnsIfItCannotRetainTheEntriesAfterASnapshot() throws Exception {
        withOneLeader(group -> {
            String lagging = startEndlessTransfer(group);
            writeSegments(group);
            assertThat(warningsAfterShortening(group)).isEmpty();

            group.disk().setFreeMegabytes(5);

            assertThat(warningsAfterShortening(group))
                    .singleElement()
                    .asString()
                    .startsWith(lagging + " must fetch another snapshot")
                    .endsWith("free up disk space on this node");
        });
    }

    @Test
    void absentMemberCatchesUpFromTheLogWhichIsThenPurged() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            Absence absent = leaveWithinTheLimit(group);

            assertCatchesUpFromTheLog(group, absent);

            for (GroupMember member : group.running()) {
                TestGroup.flush(member);
                Eventually.isTrue(() -> firstEntryAfterShortening(group, member) > absent.lastIndex());
            }
        }
    }

    @Test
    void absentMemberCatchesUpFromTheLogOfAFormerFollower() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            Absence absent = leaveWithinTheLimit(group);

            group.stop(group.nameOf(group.leader()));

            assertCatchesUpFromTheLog(group, absent);
        }
    }

    @Test
    void logForAnAbsentMemberIsPurgedOnceItIsLargerThanTheStore() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            Absence absent = leaveWithinTheLimit(group);

            writeSegments(group); // compressible, so the store hardly grows
            writeSegments(group);

            for (GroupMember member : group.running()) {
                Eventually.isTrue(() -> firstEntryAfterShortening(group, member) > absent.lastIndex());
            }
        }
    }

    @Test
    void logForAnAbsentMemberIsPurgedWhenFreeSpaceIsLow() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            Absence absent = leaveWithinTheLimit(group);

            group.disk().setFreeMegabytes(99);

            for (GroupMember member : group.running()) {
                Eventually.isTrue(() -> firstEntryAfterShortening(group, member) > absent.lastIndex());
            }
        }
    }

    private record Absence(String name, long lastIndex) {}

    /** Stops a follower, which then misses 8 of 24 MB. The other members purge the entries that it already has. */
    private static Absence leaveWithinTheLimit(TestGroup group) throws Exception {
        group.startAll();
        writeRandom(group, 0, 16);
        GroupMember follower = group.follower();
        long written = group.leader().applied();
        follower.reach(written).get();
        Absence absent = new Absence(group.nameOf(follower), written);
        group.stop(absent.name());
        writeRandom(group, 16, 24);
        for (GroupMember member : group.running()) {
            member.reach(group.leader().applied()).get();
            TestGroup.flush(member);
            Eventually.isTrue(() -> firstEntryAfterShortening(group, member) > 0);
            assertThat(member.durable()).isGreaterThan(written + 4);
            assertThat(firstEntryAfterShortening(group, member)).isLessThanOrEqualTo(written);
        }
        return absent;
    }

    private static void writeRandom(TestGroup group, int fromMegabyte, int toMegabyte) throws Exception {
        for (int i = fromMegabyte; i < toMegabyte; i++) {
            byte[] value = new byte[1 << 20];
            new Random(i).nextBytes(value);
            group.write(Write.newBuilder()
                    .addChanges(Change.newBuilder()
                            .setKey(ByteString.copyFromUtf8("random" + i))
                            .setValue(ByteString.copyFrom(value)))
                    .build());
        }
    }

    private static void assertCatchesUpFromTheLog(TestGroup group, Absence absent) throws Exception {
        int copies = group.snapshotTransfers();
        group.start(absent.name());
        GroupMember returned = group.member(absent.name());
        Eventually.isTrue(() -> !TestGroup.get(returned, "random23").isEmpty());
        assertThat(group.snapshotTransfers()).as("snapshot transfers").isEqualTo(copies);
    }

    private interface Scenario {
        void run(TestGroup group) throws Exception;
    }

    /** Reruns a scenario that failed after an election, because a new leader does not know of a running transfer. */
    private void withOneLeader(Scenario scenario) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try (TestGroup group = new TestGroup(directory.resolve("attempt-" + attempt), 3)) {
                group.startAll();
                long term = group.leader().term();
                try {
                    scenario.run(group);
                    return;
                } catch (AssertionError e) {
                    if (group.leader().term() == term) {
                        throw e;
                    }
                }
            }
        }
    }

    /**
     * Leaves a follower behind the leader's log, and returns its name once it is fetching a snapshot that never
     * arrives.
     */
    private static String startEndlessTransfer(TestGroup group) throws Exception {
        String lagging = group.nameOf(group.follower());
        group.stop(lagging);
        writeSegments(group);
        Eventually.isTrue(() -> firstEntryAfterShortening(group) > 2);
        group.hangSnapshotTransfers();
        group.start(lagging);
        Eventually.isTrue(() -> group.snapshotTransfers() > 0);
        return lagging;
    }

    /** Checks without pause for a second, to cover every phase of several exchanges with the follower. */
    private static void assertRetained(TestGroup group, long index) throws Exception {
        long started = System.nanoTime();
        do {
            assertThat(firstEntryAfterShortening(group))
                    .as("first entry of the leader's log")
                    .isLessThanOrEqualTo(index);
        } while (System.nanoTime() - started < TimeUnit.SECONDS.toNanos(1));
    }

    private static void writeSegments(TestGroup group) throws Exception {
        for (int i = 0; i < 12; i++) {
            group.write(TestGroup.put("key" + i, "x".repeat(1 << 20)));
        }
        TestGroup.flush(group.leader());
    }

    /** Returns the first index of the leader's log after truncation. */
    private static long firstEntryAfterShortening(TestGroup group) throws Exception {
        return firstEntryAfterShortening(group, group.leader());
    }

    private static long firstEntryAfterShortening(TestGroup group, GroupMember member) throws IOException {
        member.shortenLog();
        return group.logOf(group.nameOf(member)).get(0).first();
    }

    private static List<String> warningsAfterShortening(TestGroup group) throws Exception {
        group.leader().shortenLog();
        return ((RatisMember<?, ?>) RatisInternals.field(group.leader(), "log")).catchUpWarnings();
    }

    private static long logBytes(TestGroup group) throws IOException {
        long bytes = 0;
        for (LogSegment segment : group.logOf("n1")) {
            bytes += segment.bytes(RealDisk.instance());
        }
        return bytes;
    }
}
