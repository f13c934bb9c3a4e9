package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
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

/** A voter that loses its vote keeps running. */
@LongTest
@Timeout(600)
class DemotedVoterIT {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void demotedOrOutgoingVoterStartsNoElection(boolean outgoing) throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.start("n3");
            List<Member> all = group.members();
            ScriptedPeer leader = new ScriptedPeer(group, "n1", "n3");
            leader.append(List.of(ScriptedPeer.stable(0, all, List.of())));
            leader.append(List.of(
                    outgoing
                            ? ScriptedPeer.joint(1, all, all.subList(0, 2))
                            : ScriptedPeer.stable(1, all.subList(0, 2), all.subList(2, 3))));

            leader.startElection(TermIndex.valueOf(ScriptedPeer.TERM, 1));

            assertThat(group.member("n3").term()).isEqualTo(ScriptedPeer.TERM);
            assertThat(group.member("n3").isAlive()).isTrue();
        }
    }

    /** A replica that is added back replays its own removal. A lagging one learns of a change from a notification. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void removedMemberStartsNoElection(boolean isNotified) throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.hangSnapshotTransfers();
            group.start("n3");
            ScriptedPeer leader = new ScriptedPeer(group, "n1", "n3");
            leader.append(List.of(ScriptedPeer.stable(0, group.members(), List.of())));
            LogEntryProto removal = ScriptedPeer.stable(1, group.members().subList(0, 2), List.of());
            if (isNotified) {
                leader.offerSnapshot(9, removal);
            } else {
                leader.append(List.of(removal));
            }

            leader.startElection(TermIndex.valueOf(ScriptedPeer.TERM, 0));

            assertThat(group.member("n3").term()).isEqualTo(ScriptedPeer.TERM);
            assertThat(group.member("n3").isAlive()).isTrue();
        }
    }

    @Test
    void memberThatMissedItsRemovalCanBeAddedBack() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            group.elect("n1");
            group.stop("n3");
            group.change(group.members().subList(0, 2), List.of());
            group.start("n3");
            Eventually.isTrue(group.member("n3").configuration()::mayBeRemoved);

            group.change(group.members(), List.of());

            assertThat(TestGroup.get(group.elect("n3"), "key")).isEqualTo("value");
        }
    }

    @Test
    void leaderDoesNotShutDownACandidateThatMissedItsDemotion() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            group.elect("n1");
            group.stop("n3");

            group.change(group.members().subList(0, 2), group.members().subList(2, 3));

            assertThat(isOrderedToShutDown(group, "n3")).isFalse();
            assertThat(isOrderedToShutDown(group, "removed")).isTrue();
        }
    }

    private static boolean isOrderedToShutDown(TestGroup group, String candidate) throws Exception {
        return new ScriptedPeer(group, candidate, group.nameOf(group.leader()))
                .requestVote(TermIndex.valueOf(1, 0))
                .orElseThrow()
                .getShouldShutdown();
    }
}
