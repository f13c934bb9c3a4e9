package kvstore.cluster.ratis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/** The forced change of configuration with which one of two voters continues alone. */
final class SoleVoter {

    private SoleVoter() {}

    /** Returns the member's configuration with the lost voter as a learner. See {@link RatisMember#takeVoteOf}. */
    static RaftConfigurationProto configuration(RaftServer.Division division, String lost, Path directory)
            throws IOException {
        RaftConfiguration latest = division.getRaftConf();
        Set<String> both = Set.of(division.getId().toString(), lost);
        Set<String> voters = Stream.concat(latest.getCurrentPeers().stream(), latest.getPreviousPeers().stream())
                .map(voter -> voter.getId().toString())
                .collect(Collectors.toSet());
        // The log may end with an uncommitted configuration, so also check the recorded one, which is committed.
        if (!voters.equals(both)
                || !RecordedMembers.votersOf(
                                directory, division.getMemberId().getGroupId().getUuid())
                        .equals(both)) {
            throw new IllegalArgumentException(
                    "a node can continue alone only in a group of two voters; with more, the others may have newer data: "
                            + voters.stream().sorted().collect(Collectors.joining(", ")));
        }
        RaftConfigurationProto.Builder alone = RaftConfigurationProto.newBuilder();
        for (RaftPeer voter : latest.getCurrentPeers()) {
            if (voter.getId().equals(division.getId())) {
                alone.addPeers(voter.getRaftPeerProto());
            } else {
                alone.addListeners(voter.getRaftPeerProto());
            }
        }
        latest.getCurrentPeers(RaftPeerRole.LISTENER)
                .forEach(learner -> alone.addListeners(learner.getRaftPeerProto()));
        return alone.build();
    }
}
