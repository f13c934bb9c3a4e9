package kvstore.net.link;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;

/**
 * Finds the certificate that limits the lifetime of a chain: a path is valid only while all of its certificates are
 * (RFC 5280, 6.1.3).
 */
final class ChainExpiry {
    private static final Comparator<X509Certificate> BY_EXPIRY =
            Comparator.comparing(certificate -> certificate.getNotAfter().toInstant());

    private ChainExpiry() {}

    /**
     * Returns the first certificate to expire on the path from {@code certificate} to its root. If there are several
     * paths, as with a renewed or cross-signed CA, the longest-lived one counts.
     *
     * @param issuers intermediate and root certificates in any order; those that are on no path are ignored
     */
    static X509Certificate firstToExpire(X509Certificate certificate, List<X509Certificate> issuers) {
        if (isSignedBy(certificate, certificate)) {
            return certificate;
        }
        List<X509Certificate> remaining =
                issuers.stream().filter(other -> !other.equals(certificate)).toList();
        return remaining.stream()
                .filter(issuer -> isSignedBy(certificate, issuer))
                .map(issuer -> firstToExpire(issuer, remaining))
                .max(BY_EXPIRY)
                .map(issuer -> BinaryOperator.minBy(BY_EXPIRY).apply(certificate, issuer))
                .orElse(certificate);
    }

    private static boolean isSignedBy(X509Certificate certificate, X509Certificate issuer) {
        if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException sameNameButAnotherKey) {
            return false;
        }
    }
}
