package kvstore.cluster.ratis;

import static kvstore.cluster.ratis.ScriptedPeer.TERM;
import static kvstore.cluster.ratis.ScriptedPeer.noOp;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.v1.Member;
import kvstore.repeat.GateTest;
import kvstore.waiting.Eventually;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The configuration of n1 is the last one in its log or snapshot. The test acts as the leader, n2. */
@GateTest
@Timeout(600)
@SuppressWarnings("try") // a scripted peer only needs to be open
class ConfigurationGuardIT {

    private static final long SNAPSHOT_INDEX = 20;

    private TestGroup group;
    private ScriptedPeer leader;

    @BeforeEach
    void startMember(@TempDir Path directory) throws IOException {
        group = new TestGroup(directory, 5, TestCluster.FAST);
        leader = new ScriptedPeer(group, "n2", "n1");
        start();
        leader.append(List.of(configuration(0, 1, 2, 3), noOp(1)));
    }

    @AfterEach
    void stopMember() throws IOException {
        group.close();
    }

    @Test
    void requestThatTruncatesTheLogKeepsItsConfigurations() throws IOException {
        leader.append(List.of(inNextTerm(configuration(1, 1, 2, 3)), inNextTerm(configuration(2, 1, 2, 3, 4))));

        assertThat(voters()).containsExactly("n1", "n2", "n3", "n4");
    }

    @Test
    void truncatedConfigurationIsRolledBack() throws IOException {
        leader.append(List.of(configuration(2, 1, 2, 3, 4)));

        leader.append(List.of(inNextTerm(noOp(1))));

        assertThat(voters()).containsExactly("n1", "n2", "n3");
    }

    @Test
    void lateAppendKeepsALaterConfiguration() throws IOException {
        leader.append(List.of(configuration(2, 1, 2, 3, 4)));

        leader.append(List.of(noOp(1)));

        assertThat(voters()).containsExactly("n1", "n2", "n3", "n4");
    }

    @Test
    void lateNotificationKeepsALaterConfiguration() throws Exception {
        installSnapshot(configuration(0, 1, 2, 3));
        leader.append(List.of(configuration(SNAPSHOT_INDEX + 1, 1, 2, 3, 4)));

        leader.offerSnapshot(10, configuration(0, 1, 2, 3));

        assertThat(voters()).containsExactly("n1", "n2", "n3", "n4");
    }

    @Test
    void announcedConfigurationDoesNotSurviveARestart() throws IOException {
        leader.offerSnapshot(10, configuration(30, 1, 2, 3, 4));

        restart();

        assertThat(voters()).containsExactly("n1", "n2", "n3");
    }

    @Test
    void announcedConfigurationIsWithdrawnBeforeAVote() throws IOException {
        leader.offerSnapshot(10, configuration(30, 2, 3, 4));

        assertThat(new ScriptedPeer(group, "n3", "n1").getsVote(29)).isTrue();
        assertThat(voters()).containsExactly("n1", "n2", "n3");
    }

    @Test
    void snapshotComesWithAConfigurationThatIsNewerThanTheNotification() throws Exception {
        installSnapshot(configuration(15, 2, 3, 4));
        Eventually.isTrue(() -> voters().equals(List.of("n2", "n3", "n4")));

        restart();

        assertThat(voters()).containsExactly("n2", "n3", "n4");
    }

    /** The member may have been promoted since, and the candidate may need its vote. */
    @Test
    void memberVotesAlthoughItsSnapshotCameWithALaterConfiguration() throws Exception {
        installSnapshot(configuration(SNAPSHOT_INDEX + 1, 2, 3, 4));

        assertThat(leader.getsVote(30)).isTrue();
    }

    @Test
    void snapshotIsNotKeptWithoutItsConfiguration() throws Exception {
        CountDownLatch requests = new CountDownLatch(2);
        try (RaftProxy source = respondAsLeader(index -> {
            requests.countDown();
            return Optional.empty();
        })) {
            leader.offerSnapshot(10, configuration(0, 1, 2, 3));
            requests.await();

            restart();
        }

        assertThat(group.member("n1").applied()).isNegative();
    }

    /** The recorded configuration is older than the log's, has the same index, or is beyond the log. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 9})
    void logOverrulesANotificationThatAnOlderReleaseRecorded(long index) throws IOException {
        leader.append(List.of(configuration(2, 1, 2, 3, 4)));

        upgradeWith(configuration(index, 1, 2, 5));

        assertThat(voters()).containsExactly("n1", "n2", "n3", "n4");
    }

    @Test
    void memberDoesNotVoteWhileItsConfigurationIsUnknown() throws Exception {
        installSnapshot(configuration(0, 1, 2, 3));
        upgradeWith(configuration(40, 1, 2, 3, 4));
        assertThat(leader.getsVote(30)).isFalse();

        leader.append(List.of(configuration(SNAPSHOT_INDEX + 1, 1, 2, 3)));

        assertThat(leader.getsVote(30)).isTrue();
    }

    @Test
    void candidateWhoseLogReachesTheUnknownConfigurationGetsTheVote() throws Exception {
        installSnapshot(configuration(0, 1, 2, 3));
        upgradeWith(configuration(40, 1, 2, 3, 4));

        assertThat(leader.getsVote(40)).isTrue();
    }

    @Test
    void laggingPeerDoesNotReplaceAnUnknownConfiguration() throws Exception {
        installSnapshot(configuration(15, 1, 2, 4));
        upgradeWith(configuration(40, 1, 2, 4));

        try (RaftProxy lagging =
                respondAsLeader(index -> index <= 1 ? Optional.of(configuration(0, 1, 2, 3)) : Optional.empty())) {
            assertThat(leader.getsVote(1)).isFalse();
        }
        assertThat(voters()).containsExactly("n1", "n2", "n4");
    }

    @Test
    void unknownConfigurationIsRepairedFromTheCandidate() throws Exception {
        installSnapshot(configuration(0, 1, 2, 3));
        upgradeWith(configuration(40, 1, 2, 3, 4));

        try (RaftProxy candidate = respondAsLeader(index -> Optional.of(configuration(0, 1, 2, 3)))) {
            assertThat(leader.getsVote(30)).isTrue();
        }
        assertThat(voters()).containsExactly("n1", "n2", "n3");
    }

    @Test
    void upgradedMemberLearnsOfARemovalInItsSnapshotWhenItCampaigns() throws Exception {
        installSnapshot(configuration(0, 1, 2, 3));
        upgradeWith(configuration(0, 1, 2, 3));

        try (RaftProxy voter = respondAsLeader(index -> Optional.of(configuration(15, 2, 3, 4)))) {
            Eventually.isTrue(() -> voters().equals(List.of("n2", "n3", "n4")));
        }
        assertThat(group.member("n1").term()).isEqualTo(TERM);
    }

    private void start() throws IOException {
        group.start(
                group.members().get(0),
                group.members().subList(0, 3),
                (from, target, cancelled) -> TestGroup.writeStore(target, TERM, SNAPSHOT_INDEX));
    }

    private void restart() throws IOException {
        group.stop("n1");
        start();
    }

    /** Restarts with the files that 0.4.0 writes after a notification. */
    private void upgradeWith(LogEntryProto notified) throws IOException {
        group.stop("n1");
        Path files = RatisSettings.logOf(group.directoryOf("n1"), group.id().getUuid());
        for (String name : List.of("raft-meta.conf", "raft-meta.conf.forced")) {
            Files.write(
                    files.resolve(name),
                    notified.toBuilder().clearTerm().build().toByteArray());
        }
        start();
    }

    private void installSnapshot(LogEntryProto committed) throws Exception {
        try (RaftProxy source = respondAsLeader(index -> Optional.of(committed))) {
            Eventually.isTrue(() -> {
                leader.offerSnapshot(10, configuration(0, 1, 2, 3));
                return group.member("n1").applied() == SNAPSHOT_INDEX;
            });
        }
    }

    private RaftProxy respondAsLeader(LongFunction<Optional<LogEntryProto>> committed) throws IOException {
        return ScriptedPeer.serveConfiguration(group.members().get(1), group.receiverOf("n1"), committed);
    }

    private LogEntryProto configuration(long index, int... numbers) {
        return ScriptedPeer.stable(
                index,
                IntStream.of(numbers).mapToObj(n -> group.members().get(n - 1)).toList(),
                List.of());
    }

    private List<String> voters() {
        return group.member("n1").configuration().members().voters().stream()
                .map(Member::getId)
                .sorted()
                .toList();
    }

    private static LogEntryProto inNextTerm(LogEntryProto entry) {
        return entry.toBuilder().setTerm(TERM + 1).build();
    }
}
