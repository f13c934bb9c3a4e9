package kvstore.net.link;

import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketAddress;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import kvstore.net.Address;
import kvstore.net.Audit;
import kvstore.net.Caller;
import kvstore.net.Claim;
import org.jspecify.annotations.Nullable;

/**
 * The TLS configuration: whether connections are encrypted, and with which certificates. All ports use the JDK's TLS
 * implementation.
 *
 * <p><b>Threads.</b> Any.
 */
public final class Encryption {
    public static final Encryption NONE = new Encryption(null, null, true, Map.of());

    /** The first byte of a TLS handshake. No other protocol served here starts with it. */
    static final int HANDSHAKE = 22;

    private static final String[] VERSIONS = {"TLSv1.3", "TLSv1.2"};

    private static final Claim PLAIN = new Claim.Invalid(
            "this server speaks only TLS; name a directory of certificates with --certs or KV_CERTS, or give redis-cli --tls");

    private final @Nullable Certificates certificates;
    private final @Nullable Certificates clientCa;
    private final boolean takesPlain;
    private final Map<Address, String> serverNames;

    private Encryption(
            @Nullable Certificates certificates,
            @Nullable Certificates clientCa,
            boolean takesPlain,
            Map<Address, String> serverNames) {
        this.certificates = certificates;
        this.clientCa = clientCa;
        this.takesPlain = takesPlain;
        this.serverNames = serverNames;
    }

    /** Requires TLS on all connections. */
    public static Encryption with(Certificates certificates) {
        return new Encryption(certificates, null, false, Map.of());
    }

    /** Also allows plaintext, incoming and outgoing, while a running cluster migrates to TLS. */
    public Encryption andPlain() {
        return new Encryption(certificates, clientCa, true, serverNames);
    }

    /** Also accepts client certificates of other CAs. Their common name is a user, but never a node or the admin. */
    public Encryption andClientCa(Certificates authorities) {
        return new Encryption(certificates, authorities, takesPlain, serverNames);
    }

    /** Verifies the certificate of the server at one address against {@code name}, instead of that address's host. */
    public Encryption withServerName(Address server, String name) {
        return new Encryption(certificates, clientCa, takesPlain, Map.of(server, name));
    }

    private String serverName(Address server) {
        return HostResolver.withoutScope(serverNames.getOrDefault(server, server.host()));
    }

    public Optional<Certificates> certificates() {
        return Optional.ofNullable(certificates);
    }

    /** Returns whether plaintext connections, which are not authenticated, are allowed. */
    public boolean takesPlain() {
        return takesPlain;
    }

    boolean isOn() {
        return certificates != null;
    }

    /** Returns the claim of a plaintext client. */
    Claim plainClaim() {
        return takesPlain ? Claim.UNCHECKED : PLAIN;
    }

    /** Returns the claim of a client that has completed the handshake. */
    Claim claimOf(SSLSession session) {
        Claim own = loaded().trust().ofClient(session);
        if (clientCa == null || !(own instanceof Claim.Invalid rejected)) {
            return own;
        }
        Claim user = clientCa.current().trust().ofUser(session);
        return user instanceof Claim.Invalid invalid
                ? new Claim.Invalid(
                        rejected.reason() + "; the client CA does not accept it either: " + invalid.reason())
                : user;
    }

    private Certificates.Loaded loaded() {
        return Objects.requireNonNull(certificates, "there are no certificates").current();
    }

    /** @param protocols the ALPN protocols, such as {@code h2} */
    SSLEngine serverEngine(String... protocols) {
        SSLEngine engine = loaded().context().createSSLEngine();
        engine.setUseClientMode(false);
        engine.setSSLParameters(ofServer(engine.getSSLParameters(), protocols));
        return engine;
    }

    SSLEngine clientEngine(Address to, String... protocols) {
        SSLEngine engine = loaded().context().createSSLEngine(serverName(to), to.port());
        engine.setUseClientMode(true);
        engine.setSSLParameters(ofClient(engine.getSSLParameters(), protocols));
        return engine;
    }

    /** @param consumed the bytes already read from the socket */
    SSLSocket serverSocket(Socket socket, InputStream consumed) throws IOException {
        SSLSocket tls = (SSLSocket) loaded().context().getSocketFactory().createSocket(socket, consumed, true);
        tls.setSSLParameters(ofServer(tls.getSSLParameters()));
        return tls;
    }

    SSLSocket clientSocket(Socket socket, Address to) throws IOException {
        SSLSocket tls =
                (SSLSocket) loaded().context().getSocketFactory().createSocket(socket, serverName(to), to.port(), true);
        tls.setSSLParameters(ofClient(tls.getSSLParameters()));
        return tls;
    }

    private static SSLParameters ofServer(SSLParameters parameters, String... protocols) {
        parameters.setProtocols(VERSIONS);
        parameters.setApplicationProtocols(protocols);
        parameters.setWantClientAuth(true);
        return parameters;
    }

    private static SSLParameters ofClient(SSLParameters parameters, String... protocols) {
        parameters.setProtocols(VERSIONS);
        parameters.setApplicationProtocols(protocols);
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        return parameters;
    }

    /**
     * Logs a handshake that the client aborted. TLS alerts are terse, so the record includes details of the server's
     * certificate.
     */
    void noteFailedHandshake(@Nullable SocketAddress client, SSLException failure) {
        X509Certificate own = loaded().own().orElseThrow().certificate();
        Audit.refusal(
                Caller.at(client, false, Claim.ANONYMOUS),
                "handshake",
                failure.getMessage() + "; this server's certificate is for "
                        + String.join(", ", CertificateSubject.hostsIn(own))
                        + ", from " + own.getIssuerX500Principal() + ", and valid until "
                        + own.getNotAfter().toInstant());
    }

    /** Describes a client's TLS failure; empty if the failure is unrelated to TLS. */
    public static Optional<String> explain(@Nullable Throwable failure) {
        Optional<String> general = Optional.empty();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return Optional.of(String.valueOf(cause.getMessage()));
            }
            if (cause instanceof NotSslRecordException) {
                return Optional.of(
                        "the server has no certificates; leave out --certs and KV_CERTS, or start it with some");
            }
            if (cause instanceof SSLHandshakeException && !(cause instanceof SslHandshakeTimeoutException)) {
                general = Optional.of(String.valueOf(cause.getMessage()));
            }
        }
        return general;
    }
}
