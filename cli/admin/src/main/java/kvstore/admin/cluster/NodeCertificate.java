package kvstore.admin.cluster;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import kvstore.base.Reasons;
import kvstore.cluster.v1.Member;
import kvstore.net.Address;
import kvstore.net.link.Certificates;

/**
 * What a cluster node's certificate needs beyond a single server's: the node's advertised hosts, and
 * {@code clientAuth}.
 */
public final class NodeCertificate {
    private NodeCertificate() {}

    /**
     * Validates the certificate in use. Each check that passes is also applied to later reloads.
     *
     * @param self the node's addresses
     * @return the reasons why other nodes would reject the certificate; empty if there are none
     */
    public static List<String> check(Certificates certificates, Member self) {
        Set<String> faults = new LinkedHashSet<>();
        for (String address : List.of(self.getAddress(), self.getLogAddress())) {
            try {
                certificates.checkForHost(Address.parse(address).host());
            } catch (IOException e) {
                faults.add(Reasons.of(e));
            }
        }
        try {
            certificates.checkForClientAuth();
        } catch (IOException e) {
            faults.add(Reasons.of(e));
        }
        return List.copyOf(faults);
    }
}
