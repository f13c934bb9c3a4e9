package kvstore.admin.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kvstore.admin.cluster.NodeCertificate;
import kvstore.admin.cluster.PersistentOption;
import kvstore.base.Reasons;
import kvstore.cluster.members.BindAddress;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.Address;
import kvstore.net.link.Certificates;

/** Checks whether the node in a directory authenticates its clients. */
final class AccessCheck {
    private AccessCheck() {}

    /** Returns no findings if the directory does not belong to a node. */
    static List<Finding> findings(Path directory) throws IOException {
        if (!Files.isRegularFile(directory.resolve("NODE"))) {
            return List.of();
        }
        try {
            Optional<String> certificates = PersistentOption.CERTS.read(directory);
            Member self = ClusterNode.selfOf(directory, RealDisk.instance());
            String address = PersistentOption.LISTEN
                    .read(directory)
                    .map(listen -> BindAddress.parse(listen).forClients(self))
                    .filter(bound -> !bound.isOnlyHere())
                    .map(Address::toString)
                    .orElse(self.getAddress());
            if (certificates.equals(Optional.of(PersistentOption.UNDECIDED))) {
                return List.of(Finding.warning(
                        "access",
                        "the restored node has not been started yet",
                        "start it with --certs DIR, or with --no-certs"));
            }
            if (certificates.isPresent()) {
                Certificates loaded = Certificates.in(Path.of(certificates.get()));
                loaded.checkForServer();
                List<String> faults = NodeCertificate.check(loaded, self);
                if (!faults.isEmpty()) {
                    return List.of(Finding.warning("access", faults.get(0), "the node can only run without peers"));
                }
                return List.of(Finding.fine("access", "the node uses TLS, with " + certificates.get()));
            }
            return List.of(
                    Address.parse(address).isOnlyHere()
                            ? Finding.fine("access", "the node accepts local connections only")
                            : Finding.warning(
                                    "access",
                                    "any client that reaches the node at " + address
                                            + " can read and change everything",
                                    "give it certificates; see 'kv certs --help'"));
        } catch (IOException e) {
            return List.of(Finding.problem("access", Reasons.of(e), "a node cannot start until this is fixed"));
        }
    }
}
