package kvstore.cluster.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.simulated.SimulatedHistory;
import kvstore.cluster.simulated.SimulatedNode;
import kvstore.consensus.Configuration;
import kvstore.consensus.MemberUnreachableException;
import kvstore.consensus.NotProposedException;
import kvstore.consensus.Peer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The port's guarantees other than entry order. Each test starts with some data, three voters and the learner n4. */
class LessonMemberTest {
    private static final Peer STRANGER = new Peer("n5", "log of n5", "n5");

    private final LessonGroup group = new LessonGroup(1, new EnumMap<>(LessonGroup.Incident.class));
    private final String leaderId;
    private final LessonMember<?, ?> leader;
    private final Configuration first;
    private final List<Peer> followers;

    LessonMemberTest() throws IOException {
        write();
        leaderId = Objects.requireNonNull(group.leader());
        leader = member(leaderId);
        first = leader.configuration();
        followers = first.voters().stream()
                .filter(peer -> !peer.id().equals(leaderId))
                .toList();
    }

    private void write() {
        new SimulatedHistory(2, 5, 0).play(group);
    }

    private LessonMember<?, ?> member(String id) {
        return group.network().member(id);
    }

    @AfterEach
    void close() throws IOException {
        group.close();
    }

    @Test
    void newVoterGetsASnapshotAndReplacesTheLeader() throws IOException {
        group.addStranger(STRANGER);
        group.shortenLogsBut(group.node("n5"));
        Configuration wanted =
                new Configuration(List.of(followers.get(0), followers.get(1), STRANGER), first.learners());
        assertThat(member("n5").configuration().voters()).isEmpty();

        leader.change(wanted);

        assertThat(leader.leads()).isFalse();
        assertThat(group.node("n5").copies()).isPositive();
        group.runUntil(() -> true);
        assertThat(List.of("n4", "n5"))
                .allSatisfy(id -> assertThat(member(id).configuration()).isEqualTo(wanted));
        assertThat(group.difference()).isEmpty();
    }

    @Test
    void unreachableNewMemberChangesNothing() {
        assertThatThrownBy(() -> leader.change(new Configuration(first.voters(), List.of(STRANGER))))
                .isInstanceOf(MemberUnreachableException.class);

        write();
        assertThat(leader.configuration()).isSameAs(first);
    }

    @Test
    void newAddressSurvivesASnapshotAndARestart() throws IOException {
        Configuration wanted = new Configuration(first.voters(), List.of(new Peer("n4", "elsewhere", "n4")));
        leader.change(wanted);
        write();
        SimulatedNode learner = group.node("n4");

        learner.shortenLog();
        learner.kill();
        learner.start();

        assertThat(member("n4").configuration()).isEqualTo(wanted);
    }

    @Test
    void learnerHasDataButNoVote() {
        assertThat(group.node("n4").member().applied()).isEqualTo(leader.committed());
        assertThat(leader.isMajority(Set.of("n4"))).isFalse();
        assertThat(leader.isMajority(Set.of(followers.get(0).id()))).isTrue();
        assertThatThrownBy(() -> leader.handOver("n4")).isInstanceOf(NotProposedException.class);
    }

    @Test
    void heirLeadsWhenTheHandOverReturnsAlsoIfItNeedsVotesOfFollowers() throws IOException {
        leader.change(new Configuration(MembershipAtIndex.all(first).toList(), List.of()));

        group.node(leaderId).member().handOver("n4");

        assertThat(leader.leader()).contains(first.learners().get(0));
        group.runUntil(() -> true);
        assertThat(group.leader()).isEqualTo("n4");
    }

    @Test
    void leaderStaysIfItsSuccessorIsDown() {
        String heir = followers.get(0).id();
        group.network().cutOff(heir);

        assertThatThrownBy(() -> group.node(leaderId).member().handOver(heir)).hasMessage("the heir does not answer");

        assertThat(leader.leads()).isTrue();
    }

    @Test
    void leaderThatHasSteppedDownProposesNothingUntilAnotherElection() throws IOException {
        long term = leader.term();

        leader.stepDown();

        assertThat(leader.readIndex()).isCompletedExceptionally();
        assertThatThrownBy(() -> leader.change(first)).isInstanceOf(NotProposedException.class);
        group.runUntil(() -> true);
        assertThat(leader.term()).isGreaterThan(term);
    }

    @Test
    void onlyVoterDoesNotStepDown() throws IOException {
        leader.change(new Configuration(List.of(leader.leader().orElseThrow()), followers));

        assertThatThrownBy(leader::stepDown).hasMessage("no other member votes");

        assertThat(leader.leads()).isTrue();
    }

    @Test
    void leaderWithoutAMajorityRefusesReadsAndLeavesProposalsOpen() {
        GroupMember cutOff = group.node(leaderId).member();
        group.network().cutOff(leaderId);

        CompletableFuture<?> read = cutOff.fresh();
        CompletableFuture<?> proposal = cutOff.newClient();
        group.simulation().runUntil(() -> read.isDone() && proposal.isDone());

        assertThatThrownBy(read::join).hasCauseInstanceOf(NotProposedException.class);
        assertThatThrownBy(proposal::join).hasCauseExactlyInstanceOf(IOException.class);
    }
}
