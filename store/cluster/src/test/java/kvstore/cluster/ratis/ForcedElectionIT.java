package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import kvstore.cluster.node.TestCluster;
import kvstore.repeat.GateTest;
import kvstore.waiting.Eventually;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@GateTest
@Timeout(600)
class ForcedElectionIT {

    /** n2 rejects the candidate, and n3 is down. */
    @Test
    @SuppressWarnings("try") // the scripted voter only needs to be open
    void electionAfterALeadershipTransferIsRepeatedOnlyWithAPreVote(@TempDir Path directory) throws Exception {
        try (TestGroup group = new TestGroup(directory, 3, TestCluster.FAST)) {
            group.start("n1");
            ScriptedPeer leader = new ScriptedPeer(group, "n3", "n1");
            BlockingQueue<RequestVoteRequestProto> requests = new LinkedBlockingQueue<>();
            try (RaftProxy voter =
                    ScriptedPeer.serve(group.members().get(1), group.receiverOf("n1"), (request, link) -> {
                        if (request.isVote()
                                && request.body() instanceof RequestVoteRequestProto vote
                                && vote.getCandidateTerm() > ScriptedPeer.TERM) {
                            requests.add(vote);
                        }
                        return ScriptedPeer.rejection(request).build();
                    })) {
                Eventually.isTrue(() -> {
                    leader.append(List.of(ScriptedPeer.stable(0, group.members(), List.of())));
                    leader.startElection(TermIndex.valueOf(ScriptedPeer.TERM, 0));
                    return group.member("n1").term() > ScriptedPeer.TERM;
                });

                var _ = requests.take();
                assertThat(requests.take().getPreVote())
                        .as("whether the second round is a pre-vote")
                        .isTrue();
            }
        }
    }
}
