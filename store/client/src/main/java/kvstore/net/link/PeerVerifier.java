package kvstore.net.link;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;
import kvstore.net.Claim;

/**
 * A trust manager that validates peer certificates and explains rejections.
 *
 * <p>A client rejected during a TLS 1.3 handshake sees only a closed connection. So the handshake accepts any client
 * certificate, and only proves possession of its key. {@link #ofClient} validates the certificate afterwards, and the
 * client's requests fail with the reason.
 */
final class PeerVerifier extends X509ExtendedTrustManager {
    private static final String SERVER = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT = "1.3.6.1.5.5.7.3.2";

    /** The authentication type that TLS 1.3 reports for every key exchange. */
    private static final String ANY_EXCHANGE = "UNKNOWN";

    private final X509ExtendedTrustManager java;
    private final List<X509Certificate> authorities;

    PeerVerifier(List<X509Certificate> authorities) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (X509Certificate authority : authorities) {
            store.setCertificateEntry(Integer.toString(store.size()), authority);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        this.java = (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        this.authorities = authorities;
    }

    /** Validates the client's certificate after the handshake, and returns the resulting claim. */
    Claim ofClient(SSLSession session) {
        try {
            return new Claim.Certificate(check(chainOf(session), CLIENT, "the client's certificate"));
        } catch (SSLPeerUnverifiedException none) {
            return Claim.ANONYMOUS;
        } catch (CertificateException e) {
            return new Claim.Invalid(String.valueOf(e.getMessage()));
        }
    }

    /** Like {@link #ofClient}, for a CA that may only vouch for users. The subject needs no organisation. */
    Claim ofUser(SSLSession session) {
        try {
            X509Certificate[] chain = chainOf(session);
            chain[0].checkValidity(); // the JDK skips this for a certificate that is itself trusted
            java.checkClientTrusted(chain, ANY_EXCHANGE);
            if (!CertificateSubject.hasCommonName(chain[0])) {
                return Claim.ANONYMOUS; // etcd's gateway requires such a certificate, along with a password
            }
            return CertificateSubject.commonNameIn(chain[0])
                    .<Claim>map(Claim.Certificate::new)
                    .filter(claim -> !claim.equals(Claim.NODE) && !claim.equals(Claim.ADMIN))
                    .orElseGet(() -> new Claim.Invalid("it must have one CN, which is neither node nor admin"));
        } catch (SSLPeerUnverifiedException | CertificateException e) {
            return new Claim.Invalid(String.valueOf(e.getMessage()));
        }
    }

    private static X509Certificate[] chainOf(SSLSession session) throws SSLPeerUnverifiedException {
        return Stream.of(session.getPeerCertificates())
                .map(X509Certificate.class::cast)
                .toArray(X509Certificate[]::new);
    }

    /** Validates a server certificate, except for its host name. */
    void checkServer(X509Certificate[] chain, String whose) throws CertificateException {
        String name = check(chain, SERVER, whose);
        if (!name.equals(Claim.NODE.name())) {
            throw new CertificateException(
                    whose + " is that of the user " + name + "; a server needs one of 'kv certs create HOST'");
        }
    }

    /** Checks that a certificate which passes {@link #checkServer} also authenticates its node to other nodes. */
    static void checkClientAuth(X509Certificate certificate, String whose) throws CertificateException {
        if (!allows(certificate, CLIENT)) {
            throw new CertificateException(
                    whose + " lacks the extended key usage clientAuth, so other nodes reject this"
                            + " node's connections; issue it with both serverAuth and clientAuth");
        }
    }

    private static boolean allows(X509Certificate certificate, String purpose) throws CertificateException {
        List<String> purposes = certificate.getExtendedKeyUsage();
        return purposes == null || purposes.contains(purpose);
    }

    /** Validates a chain, and returns the common name of its subject. */
    private String check(X509Certificate[] chain, String purpose, String whose) throws CertificateException {
        checkTime(chain[0], whose);
        if (!allows(chain[0], purpose)) {
            throw new CertificateException(whose + " has another purpose: it is not for a "
                    + (purpose.equals(SERVER)
                            ? "server; use one of 'kv certs create HOST'"
                            : "client; use one of 'kv certs user NAME'"));
        }
        try {
            if (purpose.equals(SERVER)) {
                java.checkServerTrusted(chain, ANY_EXCHANGE);
            } else {
                java.checkClientTrusted(chain, ANY_EXCHANGE);
            }
        } catch (CertificateException e) {
            throw new CertificateException(whose + notSigned(chain[chain.length - 1], e), e);
        }
        return CertificateSubject.nameIn(chain[0])
                .orElseThrow(() -> new CertificateException(whose + " is for " + chain[0].getSubjectX500Principal()
                        + ", and must have O=" + CertificateSubject.ORGANISATION + " and one CN"));
    }

    private static void checkTime(X509Certificate certificate, String whose) throws CertificateException {
        try {
            certificate.checkValidity();
        } catch (CertificateExpiredException e) {
            throw new CertificateException(
                    whose + " has expired on " + certificate.getNotAfter().toInstant()
                            + "; 'kv certs renew' makes a new one",
                    e);
        } catch (CertificateNotYetValidException e) {
            throw new CertificateException(
                    whose + " is not valid before " + certificate.getNotBefore().toInstant()
                            + "; set the clocks of both machines",
                    e);
        }
    }

    private String notSigned(X509Certificate last, CertificateException failure) {
        X500Principal issuer = last.getIssuerX500Principal();
        return authorities.stream()
                        .anyMatch(known -> known.getSubjectX500Principal().equals(issuer))
                ? " does not pass the check against ca.crt (" + failure.getMessage() + ")"
                : " is from another authority (" + issuer + ") than ca.crt has ("
                        + authorities.stream()
                                .map(known -> known.getSubjectX500Principal().toString())
                                .collect(Collectors.joining(" and "))
                        + "); use the certificates of this cluster";
    }

    /** The JDK's own check, which includes host name verification. */
    private interface HostCheck {
        void run() throws CertificateException;
    }

    private void checkServer(X509Certificate[] chain, String host, HostCheck hostCheck) throws CertificateException {
        checkServer(chain, "the server's certificate");
        try {
            if (!host.contains("_")) {
                hostCheck.run();
            } else if (!CertificateSubject.matchesHost(chain[0], host)) { // the JDK rejects every such name
                throw new CertificateException("no subject alternative name matches " + host);
            }
        } catch (CertificateException e) {
            throw new CertificateException(
                    "the server's certificate is for " + String.join(", ", CertificateSubject.hostsIn(chain[0]))
                            + ", and not for "
                            + host + "; connect by one of these names, or make one with all names of the machine, as in"
                            + " 'kv certs create NAME,ADDRESS'",
                    e);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String exchange, SSLEngine engine)
            throws CertificateException {
        checkServer(chain, engine.getPeerHost(), () -> java.checkServerTrusted(chain, exchange, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String exchange, Socket socket)
            throws CertificateException {
        String host = ((SSLSocket) socket).getHandshakeSession().getPeerHost();
        checkServer(chain, host, () -> java.checkServerTrusted(chain, exchange, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String exchange) throws CertificateException {
        throw new CertificateException("the name of the server is not known, so its certificate cannot be checked");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String exchange, SSLEngine engine) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String exchange, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String exchange) {}

    /**
     * Returns no issuers, so that a client also presents a certificate from another CA and learns why it is rejected.
     */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
