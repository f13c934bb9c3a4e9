package kvstore.cluster.ratis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static kvstore.cluster.ratis.TestGroup.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.contacts.TimingOption;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.peers.Housekeeping;
import kvstore.ports.TcpProxy;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** P17: a leader that cannot commit is replaced, and one that is merely slow is not. */
@LongTest
@Timeout(300)
class LeaderProgressIT {

    private static final String LARGEST_VALUE = "x".repeat(1 << 20);

    /** Without the timeouts that would eventually close a stalled connection anyway. */
    private static final ClusterTiming TIMING = ClusterTiming.DEFAULT
            .withElectionTimeout(Duration.ofSeconds(2))
            .with(TimingOption.APPEND_TIMEOUT, Duration.ofHours(1))
            .with(TimingOption.SOCKET_TIMEOUT, Duration.ofHours(1))
            .with(TimingOption.IDLE_TIMEOUT, Duration.ofHours(1));

    /** Exceeds every timeout after which a leader reconnects or withholds its heartbeats. */
    private static final Duration SLOW = TIMING.unreachableTimeout().multipliedBy(3);

    private final TcpProxy network = new TcpProxy(Duration.ZERO);
    private final CountDownLatch testEnded = new CountDownLatch(1);
    private final Housekeeping housekeeping = new Housekeeping(System.err::println);
    private TestGroup group;
    private GroupMember leader;
    private long term;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        group = new TestGroup(directory, 3, TIMING);
        group.startBehind(network);
        housekeeping.repeat("cannot compare the disks", group::resignIfOutrun);
        group.write(put("key", "first"));
        leader = group.leader();
        awaitFollowers();
        term = leader.term();
    }

    @AfterEach
    void stop() throws IOException {

        testEnded.countDown();
        housekeeping.close();
        try (network) {
            group.close();
        }
    }

    @Test
    void forgottenConnectionsAreReplacedWithoutAnElection() throws Exception {
        network.forgetConnections();

        assertCommitsWithoutElection(1, "value");
    }

    /** The second limit lets padded messages pass, but not the entry. */
    @ParameterizedTest
    @ValueSource(ints = {1_400, 15_000})
    void leaderWhoseLargeMessagesAreLostIsReplaced(int maxBytes) throws Exception {
        String sender = RaftRpcRequestProto.newBuilder()
                .setRequestorId(RaftPeerId.valueOf(group.nameOf(leader)).toByteString())
                .build()
                .toByteString()
                .toStringUtf8();
        network.lose(bytes -> bytes.length > maxBytes && new String(bytes, 0, 40, ISO_8859_1).contains(sender));

        var _ = leader.write(put("large", "x".repeat(2 * maxBytes)));

        assertAnotherMemberCommits();
    }

    @Test
    void leaderWhoseDiskHangsIsReplaced() throws Exception {
        delayFsyncs(List.of(leader), Duration.ofHours(1));

        var _ = leader.write(put("key", "value"));

        assertAnotherMemberCommits();
    }

    @Test
    void slowDisksOnAllMembersCauseNoElection() throws Exception {
        delayFsyncs(group.running(), SLOW);

        assertCommitsWithoutElection(1, "value");
    }

    @Test
    void largestEntriesOnASlowLinkCauseNoElection() throws Exception {
        network.throttle((int) (LARGEST_VALUE.length() * 3L / SLOW.toSeconds()));

        assertCommitsWithoutElection(4, LARGEST_VALUE);
    }

    @Test
    void overloadCausesNoElection() throws Exception {
        delayFsyncs(group.running(), Duration.ofMillis(500));

        assertCommitsWithoutElection(30_000, "x".repeat(1_000));
    }

    @Test
    void snapshotTransferThatTheQuorumWaitsForCausesNoElection() throws Exception {
        String lagging = group.nameOf(group.follower());
        group.stop(lagging);
        long missed = leader.lastIndex() + 1;
        for (int i = 0; i < 24; i++) {
            group.write(put("key", LARGEST_VALUE));
        }
        group.purge(leader, missed);
        String other = group.nameOf(group.follower());
        group.hangSnapshotTransfers();
        group.start(lagging);
        Eventually.isTrue(() -> group.snapshotTransfers() > 0);
        group.stop(other);

        CompletableFuture<?> write = leader.write(put("key", "value"));
        Eventually.isTrue(() -> write.isDone() || group.commitStallOf(leader).compareTo(SLOW) > 0);
        group.start(other);

        write.get();
        assertThat(leader.term()).isEqualTo(term);
        assertThat(group.commitStallOf(leader)).isZero();
    }

    private void assertCommitsWithoutElection(int writes, String value) throws Exception {
        for (CompletableFuture<?> write : leader.write(Collections.nCopies(writes, put("key", value)))) {
            write.get();
        }
        awaitFollowers();
        assertThat(group.running()).extracting(GroupMember::term).containsOnly(term);
    }

    private void assertAnotherMemberCommits() throws Exception {
        GroupMember next = Eventually.present(() -> group.running().stream()
                .filter(member -> member != leader && member.leads())
                .findFirst());
        next.write(put("key", "resumed")).get();
        assertThat(TestGroup.get(next, "key")).isEqualTo("resumed");
    }

    private void awaitFollowers() throws Exception {
        for (GroupMember member : group.running()) {
            member.reach(leader.committed()).get();
        }
    }

    private void delayFsyncs(List<GroupMember> members, Duration latency) throws Exception {
        for (GroupMember member : members) {
            RatisInternals.beforeFsync(member, () -> {
                try {
                    var _ = testEnded.await(latency.toMillis(), TimeUnit.MILLISECONDS);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        }
    }
}
