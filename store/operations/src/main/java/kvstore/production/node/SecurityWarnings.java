package kvstore.production.node;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.net.Address;
import kvstore.net.link.CertificateSubject;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;
import kvstore.net.link.ExpiryWarnings;

/** Security warnings for a server, each with a suggested action. */
public final class SecurityWarnings {
    private SecurityWarnings() {}

    /**
     * Returns a warning if the server accepts unauthenticated connections from other machines, or plaintext alongside
     * TLS.
     *
     * @param host the server's listen address
     */
    public static Optional<String> ofOpenDoor(String host, Encryption encryption) {
        if (encryption.certificates().isPresent()) {
            return encryption.takesPlain()
                    ? Optional.of(
                            "it also accepts clients without TLS and gives them full access; when all nodes and clients have"
                                    + " certificates, start it without --plain-too")
                    : Optional.empty();
        }
        return new Address(host, 0).isOnlyHere()
                ? Optional.empty()
                : Optional.of("authentication is off: any client that can reach this machine can read and change"
                        + " everything; see 'kv certs --help'");
    }

    /** Returns a server's warnings: a chain that expires soon, and files that were rejected on reload. */
    public static List<String> ofCertificates(Certificates certificates, Instant now) {
        List<String> dangers = new ArrayList<>();
        certificates.own().ifPresent(own -> {
            String directory =
                    CertificateSubject.hostsIn(own).stream().findFirst().orElse("HOST");
            ExpiryWarnings.of(certificates, "its certificate", directory, now).ifPresent(dangers::add);
        });
        if (!certificates.trouble().isEmpty()) {
            dangers.add(certificates.trouble());
        }
        return dangers;
    }
}
