package kvstore.cluster.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import kvstore.StoreOptions;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.peers.NodeResources;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.v1.Member;
import kvstore.net.Address;
import kvstore.net.link.Encryption;

/**
 * Lets one of two voters continue after the other is lost with its disk. There is no quorum any more, but the survivor
 * has every acknowledged write, because each write needed both nodes.
 */
public final class SoleVoterRecovery {
    /** An address at which no peer can find the node. */
    private static final Address APART = new Address("127.0.0.1", 0);

    private SoleVoterRecovery() {}

    /**
     * Revokes the vote of the lost node, which remains a member until it is replaced. The survivor must be stopped;
     * start it afterwards. Idempotent.
     *
     * @param lost the lost node's name or ID
     * @param directory the survivor's directory
     * @throws IllegalArgumentException if the lost node is running, or if there are more than two voters
     */
    public static void goOnWithout(String lost, Path directory, StoreOptions options) throws IOException {
        goOnWithout(lost, directory, options, Encryption.NONE);
    }

    /** Revokes the vote of the lost node, for a survivor that uses TLS. */
    @SuppressWarnings("try") // the lock only needs to be held
    public static void goOnWithout(String lost, Path directory, StoreOptions options, Encryption encryption)
            throws IOException {
        try (Closeable ignored = NodeDirectory.lock(directory, options.disk())) {
            NodeIdentity identity = NodeIdentity.read(directory, options.disk());
            try (NodeResources apart = NodeResources.listeningAt(APART, identity.cluster(), encryption)) {
                apart.receiver().votingRight().suspend();
                Path files = NodeDirectory.filesOf(identity, directory);
                try (HostedGroup group = HostedGroup.open(files, identity, true, options, apart)) {
                    takeVoteOf(lost, group);
                }
            }
        }
    }

    private static void takeVoteOf(String lost, HostedGroup group) throws IOException {
        Optional<Member> voter = group.member().configuration().members().voters().stream()
                .filter(member -> member.getId().equals(lost)
                        || NodeName.of(member.getId()).equals(lost))
                .findFirst();
        if (voter.isEmpty()) {
            return;
        }
        boolean runs = NodeStatuses.at(
                        Set.of(voter.get().getAddress()), group.member().contacts())
                .stream()
                .anyMatch(status -> status.getNode().equals(voter.get().getId()));
        if (runs || group.member().placement().getVersion() > 0) {
            throw new IllegalArgumentException(
                    runs
                            ? NodeName.of(voter.get().getId()) + " is not lost: it answers at "
                                    + voter.get().getAddress()
                            : "the cluster is sharded, so other nodes may have newer data; start those nodes");
        }
        group.takeVoteOf(voter.get());
    }
}
