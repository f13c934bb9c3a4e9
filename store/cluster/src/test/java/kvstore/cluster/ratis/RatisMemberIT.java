package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Members;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.Outcome;
import kvstore.cluster.state.Settings;
import kvstore.cluster.v1.Member;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Timeout(600)
@Execution(ExecutionMode.CONCURRENT)
@LongTest
class RatisMemberIT {
    @TempDir
    private Path directory;

    @Test
    void aWriteReachesEveryMember() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();

            Outcome outcome = group.write(TestGroup.put("a", "1"));

            assertThat(outcome.version()).isPositive();
            for (GroupMember member : group.running()) {
                Eventually.isTrue(() -> TestGroup.get(member, "a").equals("1"));
            }
        }
    }

    @Test
    void indexOfTheSettingsIncludesAChangeThatWasJustAcknowledged() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1)) {
            group.startAll();
            GroupMember leader = group.leader();

            long index = leader.write(Settings.change("test/a", ByteString.EMPTY, ByteString.copyFromUtf8("1")))
                    .thenApply(onApplyThread -> leader.settingsWithIndex().getIndex())
                    .get();

            assertThat(index)
                    .isGreaterThanOrEqualTo(leader.use(GroupStore::progress).getIndex());
        }
    }

    @Test
    void allMembersStoppedAndStartedHaveEverythingThatWasAcknowledged() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            writeAll(group, 0, 500);
            group.stopAll();

            group.startAll();

            group.write(TestGroup.put("last", "1"));
            assertThat(TestGroup.get(group.leader(), "k499")).isEqualTo("v499");
        }
    }

    @Test
    void anotherMemberLeadsWhenTheLeaderIsGone() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            writeAll(group, 0, 100);
            String before = group.nameOf(group.leader());

            group.stop(before);
            group.write(TestGroup.put("after", "1"));
            group.start(before);

            Eventually.isTrue(() -> TestGroup.get(group.member(before), "after").equals("1"));
            assertThat(TestGroup.get(group.member(before), "k99")).isEqualTo("v99");
        }
    }

    @Test
    void longAbsentMemberGetsASnapshotTwice() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            for (int round = 1; round <= 2; round++) {
                String away = group.nameOf(group.follower());
                leaveBehind(group, away, round);

                group.start(away);

                String last = "k" + (1_000 * round + 9);
                Eventually.isTrue(() -> !TestGroup.get(group.member(away), last).isEmpty());
                assertThat(group.snapshotTransfers())
                        .as("snapshot transfers in round " + round)
                        .isGreaterThanOrEqualTo(round);
                group.write(TestGroup.put("then" + round, "1"));
                String then = "then" + round;
                Eventually.isTrue(() -> TestGroup.get(group.member(away), then).equals("1"));
            }
        }
    }

    @Test
    void theLogIsKeptUntilItsEntriesAreInTables() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1)) {
            group.startAll();
            group.write(TestGroup.put("a", "1"));
            GroupMember member = group.leader();
            long written = member.applied();

            member.shortenLog();
            assertThat(member.durable()).isLessThan(written);

            TestGroup.flush(member);
            member.shortenLog();
            assertThat(member.durable()).isGreaterThanOrEqualTo(written);
        }
    }

    @Test
    void exactlyOneConcurrentPutIfAbsentSucceeds() throws Exception {
        Write putIfAbsent = TestGroup.put("lock", "mine").toBuilder()
                .addConditions(Condition.newBuilder()
                        .setKey(ByteString.copyFromUtf8("lock"))
                        .setAbsent(true))
                .build();
        try (TestGroup group = new TestGroup(directory, 1)) {
            group.startAll();
            GroupMember leader = group.leader();
            List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();

            for (int i = 0; i < 50; i++) {
                outcomes.add(leader.write(putIfAbsent));
            }

            assertThat(outcomes)
                    .extracting(outcome -> outcome.get(5, TimeUnit.MINUTES).kind())
                    .containsOnlyOnce(Outcome.Kind.DONE);
        }
    }

    @Test
    void memberCanCloseDuringSnapshotFetch() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            String away = group.nameOf(group.follower());
            leaveBehind(group, away, 1);
            group.hangSnapshotTransfers();
            group.start(away);
            Eventually.isTrue(() -> group.snapshotTransfers() > 0);

            group.member(away).shortenLog();
            group.stop(away); // neither shortenLog() nor stop() waits for the snapshot
        }
    }

    @Test
    void memberStopsIfItCannotStoreASnapshot() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            String away = group.nameOf(group.follower());
            leaveBehind(group, away, 1);
            group.failSnapshotsWithFullDisk();

            group.start(away);

            Eventually.isTrue(() -> !group.member(away).isAlive());
            assertThat(group.snapshotTransfers()).as("snapshot transfers").isPositive();
        }
    }

    @Test
    void memberFollowsNextLeaderAfterASnapshot() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            String away = group.nameOf(group.follower());
            long last = goOnWithout(group, away, 1);
            group.purge(group.leader(), last + 1); // otherwise the next leader could send log entries
            group.stopSendersAfterSnapshots();

            group.start(away);
            Eventually.isTrue(() -> group.running().size() == 2);
            Outcome outcome = group.write(TestGroup.put("then", "1"));

            assertThat(outcome.version()).isPositive();
        }
    }

    /** Stops a member, and writes until the other members have truncated the entries that it needs. */
    private static void leaveBehind(TestGroup group, String away, int round) throws Exception {
        long last = goOnWithout(group, away, round);
        for (GroupMember member : group.running()) {
            group.purge(member, last + 1);
        }
    }

    /** Stops a member and keeps writing. Returns the stopped member's last index. */
    private static long goOnWithout(TestGroup group, String away, int round) throws Exception {
        writeAll(group, 1_000 * round + 100, 10);
        long last = group.member(away).lastIndex();
        group.stop(away);
        writeAll(group, 1_000 * round + 200, 10);
        String next = group.nameOf(group.follower());
        group.leader().handOver(next); // a new term starts a new segment, so the old one can be deleted
        writeAll(group, 1_000 * round, 10);
        return last;
    }

    /** The learner starts with a log that lists other members, as after an interrupted join. */
    @Test
    void promotedLearnerVotesWithoutALeaderChange() throws Exception {
        try (TestGroup group = new TestGroup(directory, 2)) {
            group.startAll();
            writeAll(group, 0, 10);
            group.stopAll();
            group.copyFiles("n2", "n3");
            group.startAll();
            writeAll(group, 0, 1);
            Member third = TestGroup.newMember("n3");
            GroupMember promoted = group.start(third, List.of());
            List<Member> all = new ArrayList<>(group.members());
            all.add(third);
            group.leader().configuration().change(new Members(group.members(), List.of(third)));
            group.leader().configuration().change(new Members(all, List.of()));
            Eventually.isTrue(() -> promoted.configuration().members().isVoter("n3"));

            group.stop(group.nameOf(group.leader()));

            writeAll(group, 10, 1);
            Eventually.isTrue(() -> TestGroup.get(promoted, "k10").equals("v10"));
        }
    }

    @Test
    void aNewMemberJoinsWhileOthersWrite() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            writeAll(group, 0, 300);
            TestGroup.flush(group.leader());
            group.leader().shortenLog();
            Member fourth = TestGroup.newMember("n4");

            GroupMember started = group.start(fourth, List.of());
            List<Member> all = new ArrayList<>(group.members());
            all.add(fourth);
            group.leader().configuration().change(new Members(all, List.of()));

            writeAll(group, 300, 10);
            Eventually.isTrue(() -> TestGroup.get(started, "k309").equals("v309"));
            assertThat(TestGroup.get(started, "k0")).isEqualTo("v0");
        }
    }

    @Test
    void checksumsShowWhetherReplicasMatch() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            writeAll(group, 0, 50);
            long first = group.leader().takeChecksum().get(5, TimeUnit.MINUTES);
            assertThat(group.checksums(first)).hasSize(1);

            String damaged = group.nameOf(group.follower());
            group.stop(damaged);
            group.corruptDataOf(damaged);
            group.start(damaged);
            long second = group.leader().takeChecksum().get(5, TimeUnit.MINUTES);

            assertThat(group.checksums(second)).hasSize(2);
        }
    }

    /** Writes concurrently, and retries writes that a leader change interrupted. */
    private static void writeAll(TestGroup group, int from, int count) throws Exception {
        GroupMember leader = group.leader();
        Map<Write, CompletableFuture<Outcome>> outcomes = new LinkedHashMap<>();
        for (int i = from; i < from + count; i++) {
            Write write = TestGroup.put("k" + i, "v" + i);
            outcomes.put(write, leader.write(write));
        }
        for (Map.Entry<Write, CompletableFuture<Outcome>> outcome : outcomes.entrySet()) {
            if (outcome.getValue().handle((done, failure) -> failure != null).get(5, TimeUnit.MINUTES)) {
                group.write(outcome.getKey());
            }
        }
    }
}
