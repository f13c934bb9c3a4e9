package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import kvstore.base.FileTree;
import kvstore.cluster.node.TestCluster;
import kvstore.repeat.GateTest;
import kvstore.waiting.Eventually;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

/** Single writes of a member's term and vote fail. The other members are scripted. */
@GateTest
@Timeout(600)
class FailedVoteWriteIT {
    private static final String OF_RATIS = "raft-meta";
    private static final String DURABLE = "raft-meta.forced";
    private static final TermIndex LAST = TermIndex.valueOf(ScriptedPeer.TERM, 0);

    private TestGroup group;
    private ScriptedPeer leader;

    @BeforeEach
    void startOneOfThree(@TempDir Path directory) throws IOException {
        group = new TestGroup(directory, 3, TestCluster.STABLE);
        group.start("n1");
        leader = new ScriptedPeer(group, "n2", "n1");
    }

    @AfterEach
    void stop() throws IOException {
        group.close();
    }

    @Test
    void termIsInBothFilesWhenEntriesAreAcknowledgedAfterAFailedWrite() throws Exception {
        Path obstacle = block(OF_RATIS);
        assertThat(acceptsFirstEntry()).isFalse();
        FileTree.delete(obstacle);

        assertThat(acceptsFirstEntry()).isTrue();

        assertThat(stored(DURABLE).term()).isEqualTo(ScriptedPeer.TERM);
        assertThat(stored(OF_RATIS).term()).isEqualTo(ScriptedPeer.TERM);
    }

    @Test
    void memberThatCannotStoreItsTermStopsAndAcceptsNothing() throws Exception {
        Path obstacle = block(DURABLE);
        assertThat(acceptsFirstEntry()).isFalse();
        FileTree.delete(obstacle);

        assertThat(group.member("n1").isAlive()).isFalse();
        assertThat(acceptsFirstEntry()).isFalse();
        assertThat(leader.getsVote(LAST)).isFalse();
    }

    @Test
    void voteThatRatisHasForgottenIsNotCastAgain() throws Exception {
        assertThat(acceptsFirstEntry()).isTrue();
        assertThat(leader.getsVote(LAST)).isTrue();
        RaftServer.Division member = RatisInternals.divisionOf(group.member("n1"));

        PrivateMethod.GRANT_VOTE.call(PrivateField.STATE.of(member), new Object[] {null});

        assertThat(new ScriptedPeer(group, "n3", "n1").getsVote(LAST)).isFalse();
        assertThat(stored(DURABLE)).isEqualTo(new StoredVote(2 * ScriptedPeer.TERM, "n2"));
    }

    @Test
    void candidateWhoseWriteFailedBecomesAFollowerAgain() throws Exception {
        assertThat(acceptsFirstEntry()).isTrue();
        RaftServer.Division member = RatisInternals.divisionOf(group.member("n1"));
        Path obstacle = block(OF_RATIS);
        assertThat(catchThrowable(() -> leader.startElection(LAST))).hasMessageContaining("Failed to initialize");
        FileTree.delete(obstacle);
        assertThat(member.getInfo().isCandidate()).isTrue();

        LostVoteWrite.repeat(member);

        assertThat(member.getInfo().isFollower()).isTrue();
        assertThat(stored(OF_RATIS)).isEqualTo(new StoredVote(ScriptedPeer.TERM + 1, "n1"));
    }

    @Test
    void onlyVoterLeadsOnlyInADurableTerm() throws Exception {
        leader.append(List.of(ScriptedPeer.stable(0, group.members().subList(0, 1), List.of())));
        leader.startElection(LAST);

        Eventually.isTrue(group.member("n1")::leads);

        assertThat(stored(DURABLE)).isEqualTo(new StoredVote(ScriptedPeer.TERM + 1, "n1"));
    }

    @Test
    void onlyVoterThatCannotStoreItsVoteStopsInsteadOfLeading() throws Exception {
        leader.append(List.of(ScriptedPeer.stable(0, group.members().subList(0, 1), List.of())));
        var _ = block(DURABLE);

        leader.startElection(LAST);

        Eventually.isTrue(() -> !group.member("n1").isAlive());
        assertThat(group.member("n1").leads()).isFalse();
        assertThat(group.member("n1").lastIndex()).isZero();
    }

    /** The request of a later leader stores its term first, and reaches Ratis only after the election. */
    @Test
    void memberThatWinsWhileItStoresALaterTermDoesNotStop() throws Exception {
        leader.append(List.of(ScriptedPeer.stable(0, group.members().subList(0, 1), List.of())));
        Transport.of(RatisInternals.divisionOf(group.member("n1"))).vote().keepTerm(2 * ScriptedPeer.TERM);

        leader.startElection(LAST);

        Eventually.isTrue(
                () -> group.member("n1").leads() || !group.member("n1").isAlive());
        assertThat(group.member("n1").isAlive()).isTrue();
    }

    /** The thread of the first election pauses after it has counted the votes. */
    @Test
    void overtakenElectionDoesNotMakeTheMemberLeadALaterTerm() throws Exception {
        assertThat(acceptsFirstEntry()).isTrue();
        RaftServer.Division member = RatisInternals.divisionOf(group.member("n1"));
        leader.startElection(LAST);
        Object overtaken = Objects.requireNonNull(ElectionLock.electionOf(member));
        Eventually.isTrue(() ->
                Proxy.isProxyClass(PrivateField.ELECTION_SERVER.of(overtaken).getClass()));
        assertThat(leader.getsVote(LAST)).isTrue();
        PrivateMethod.SET_ROLE.call(member, RaftPeerRole.CANDIDATE, "the next election timeout");
        Object server = PrivateField.ELECTION_SERVER.of(overtaken);

        assertThat(catchThrowable(
                        () -> ReflectionSupport.invokeMethod(server.getClass().getMethod("changeToLeader"), server)))
                .hasMessage("the election has ended");

        assertThat(member.getInfo().isLeader()).isFalse();
    }

    private boolean acceptsFirstEntry() throws IOException {
        return leader.tryAppend(List.of(ScriptedPeer.stable(0, group.members(), List.of())));
    }

    /** Occupies the name of the temporary file. Unlike missing rights, that also stops root. */
    private Path block(String name) throws IOException {
        Path temporary = file(name + ".tmp");
        Files.createDirectories(temporary.resolve("entry"));
        return temporary;
    }

    private StoredVote stored(String name) throws IOException {
        return StoredVote.decode(file(name), Files.readAllBytes(file(name)));
    }

    private Path file(String name) {
        return RatisSettings.logOf(group.directoryOf("n1"), group.id().getUuid())
                .resolve(name);
    }
}
