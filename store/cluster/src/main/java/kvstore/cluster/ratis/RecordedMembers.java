package kvstore.cluster.ratis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.contacts.VoterSet;
import kvstore.consensus.Peer;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;

/** Reads a group's last recorded configuration from disk, without starting the member. */
public final class RecordedMembers {

    private RecordedMembers() {}

    /**
     * Returns the voters and learners; empty if no configuration has been recorded.
     *
     * @param directory the group's directory on this node
     */
    public static List<Peer> of(Path directory, UUID group) throws IOException {
        RaftConfigurationProto noted = noted(directory, group);
        return Stream.concat(noted.getPeersList().stream(), noted.getListenersList().stream())
                .map(RatisPeers::peer)
                .toList();
    }

    /** Returns the IDs of the voters, including the outgoing ones during joint consensus. */
    static Set<String> votersOf(Path directory, UUID group) throws IOException {
        return votersIn(noted(directory, group)).all();
    }

    static VoterSet votersIn(RaftConfigurationProto configuration) {
        return new VoterSet(ids(configuration.getPeersList()), ids(configuration.getOldPeersList()));
    }

    private static Set<String> ids(List<RaftPeerProto> peers) {
        return peers.stream().map(peer -> peer.getId().toStringUtf8()).collect(Collectors.toSet());
    }

    private static RaftConfigurationProto noted(Path directory, UUID group) throws IOException {
        return new RaftMetadata(RatisSettings.logOf(directory, group)).members().getConfigurationEntry();
    }
}
