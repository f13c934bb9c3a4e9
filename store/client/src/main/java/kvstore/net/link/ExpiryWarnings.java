package kvstore.net.link;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import kvstore.net.Claim;

/** Warnings about a certificate chain that expires soon, each with a suggested action. */
public final class ExpiryWarnings {
    /** Three weeks, so that the warning outlasts a holiday. */
    private static final Duration RENEW_BEFORE = Duration.ofDays(21);

    private ExpiryWarnings() {}

    /** Returns a warning if these are the admin's certificates and their chain expires soon. No node monitors them. */
    public static Optional<String> ofAdminCertificate(Certificates certificates, Instant now) {
        return certificates
                .own()
                .flatMap(CertificateSubject::nameIn)
                .filter(Claim.ADMIN.name()::equals)
                .flatMap(name -> of(certificates, "the admin certificate", name, now));
    }

    /**
     * Returns a warning if a certificate of the chain expires soon.
     *
     * @param what how the warning names the holder's certificate
     * @param directory the argument with which {@code kv certs renew} renews it
     */
    public static Optional<String> of(Certificates certificates, String what, String directory, Instant now) {
        X509Certificate first = certificates.firstToExpire().orElseThrow();
        Instant end = first.getNotAfter().toInstant();
        if (!now.plus(RENEW_BEFORE).isAfter(end)) {
            return Optional.empty();
        }
        String expires = (end.isBefore(now) ? " has expired on " : " expires on ")
                + end.atOffset(ZoneOffset.UTC).toLocalDate();
        return Optional.of(
                certificates.own().equals(Optional.of(first))
                        ? what + expires + "; run 'kv certs renew " + directory + "', and copy the directory there"
                        : "the CA " + first.getSubjectX500Principal() + " in the chain of " + what + expires
                                + "; renew or replace that CA, and install the new chain");
    }
}
