package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.cluster.group.GroupConfiguration;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Members;
import kvstore.cluster.v1.Member;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Safety of the votes of n3, which is a learner or has the ID of a deleted replica. */
@LongTest
@Timeout(600)
class StaleVoterIT {

    @TempDir
    private Path directory;

    @Test
    void learnerVotesOncePerTermAndNeverForAnOlderLog() throws Exception {
        try (TestGroup group = new TestGroup(directory, 2)) {
            Member learner = TestGroup.newMember("n3");
            group.start(learner, List.of());
            ScriptedPeer first = new ScriptedPeer(group, "n1", "n3");
            first.append(List.of(ScriptedPeer.stable(0, group.members(), List.of(learner)), ScriptedPeer.noOp(1)));

            assertThat(first.getsVote(0)).isFalse();
            assertThat(first.getsVote(2)).isTrue();

            group.stop("n3");
            group.start(learner, List.of());
            assertThat(new ScriptedPeer(group, "n2", "n3").getsVote(2)).isFalse();
        }
    }

    @Test
    void recreatedReplicaDoesNotElectAVoterThatMissedItsRemoval() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            group.elect("n1");
            List<Member> first = group.members();
            TermIndex staleLog =
                    RatisInternals.divisionOf(group.member("n2")).getRaftLog().getLastEntryTermIndex();
            group.stop("n2");
            Member added = TestGroup.newMember("n4");
            group.start(added, List.of());
            List<Member> voters = List.of(first.get(0), first.get(1), added);
            group.change(voters, List.of());
            ScriptedPeer stale = new ScriptedPeer(group, "n2", "n3");

            group.delete("n3");
            group.start(first.get(2), List.of());
            assertThat(stale.getsVote(staleLog)).as("while it is empty").isFalse();

            group.change(voters, List.of(first.get(2)));
            assertThat(stale.getsVote(staleLog)).as("after its snapshot").isFalse();
        }
    }

    /** A node relies on this before it deletes a replica. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closedReplicaKnowsWhetherItWasAddedBack(boolean addedBack) throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            List<Member> all = group.members();
            group.start("n3");
            ScriptedPeer leader = new ScriptedPeer(group, "n1", "n3");
            leader.append(List.of(ScriptedPeer.stable(0, all, List.of())));
            GroupConfiguration configuration = group.member("n3").configuration();
            Members before = configuration.members();

            if (addedBack) {
                leader.append(List.of(
                        ScriptedPeer.stable(1, all.subList(0, 2), List.of()), ScriptedPeer.stable(2, all, List.of())));
            }
            group.stop("n3");

            assertThat(configuration.hasListedSince(before, "n3")).isEqualTo(addedBack);
        }
    }

    /** The deleted replica acknowledged entries up to 4. Entry 5 removed it, and the snapshot ends at entry 1. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recreatedReplicaDoesNotVoteWithAnOutdatedSnapshot(boolean restarts) throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            List<Member> all = group.members();
            LogEntryProto oldConfiguration = ScriptedPeer.stable(2, all, List.of());
            ScriptedPeer leader = new ScriptedPeer(group, "n1", "n3");
            group.start("n3");
            leader.append(List.of(
                    ScriptedPeer.noOp(0),
                    ScriptedPeer.noOp(1),
                    oldConfiguration,
                    ScriptedPeer.noOp(3),
                    ScriptedPeer.noOp(4)));
            group.delete("n3");
            AtomicInteger fetches = new AtomicInteger();
            GroupMember recreated = group.start(all.get(2), List.of(), (from, target, cancelled) -> {
                fetches.incrementAndGet();
                TestGroup.writeStore(target, ScriptedPeer.TERM, 1);
            });

            Eventually.isTrue(() -> {
                leader.offerSnapshot(1, ScriptedPeer.stable(5, all.subList(0, 2), List.of()));
                return recreated.applied() == 1 || fetches.get() > 1; // installed or rejected
            });
            if (restarts) {
                group.stop("n3");
                assertThat(group.start(all.get(2), List.of()).applied())
                        .as("the rejected snapshot is not installed")
                        .isNegative();
            }
            leader.append(List.of(oldConfiguration));

            assertThat(new ScriptedPeer(group, "n2", "n3").getsVote(3)).isFalse();
        }
    }
}
