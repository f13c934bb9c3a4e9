package kvstore.admin.service;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kvstore.admin.cluster.NodeCertificate;
import kvstore.cluster.v1.Member;
import kvstore.net.Login;
import kvstore.net.link.CertificateSubject;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;

/**
 * The configuration of the node that a service will run.
 *
 * @param place the node's addresses
 * @param name empty for the default name
 * @param options the options of {@code kv node} for every start, except the certificates
 * @param certificates the certificate directory; empty without TLS
 * @param noCerts whether the user has explicitly disabled TLS
 */
public record NodePlan(
        Member place, Optional<String> name, List<String> options, Optional<Path> certificates, boolean noCerts) {
    public NodePlan {
        options = List.copyOf(options);
        Settings.requireWords(options);
        if (noCerts && certificates.isPresent()) {
            throw new IllegalArgumentException("--certs and --no-certs are mutually exclusive; use only one");
        }
    }

    /**
     * Returns the node's own credentials. Rejects certificates with which it could not start, before anything is
     * changed.
     */
    Login login() throws IOException {
        if (certificates.isEmpty()) {
            return Login.NONE;
        }
        Certificates found = Certificates.in(certificates.get());
        if (!found.own().flatMap(CertificateSubject::nameIn).equals(Optional.of("node"))) {
            throw new IllegalArgumentException(
                    certificates.get() + " has no node certificate; point --certs at the directory"
                            + " that 'kv certs create' created for this machine");
        }
        found.checkForServer();
        List<String> faults = NodeCertificate.check(found, place);
        if (!faults.isEmpty()) {
            throw new IllegalArgumentException(faults.get(0));
        }
        return Login.of(Encryption.with(found));
    }
}
