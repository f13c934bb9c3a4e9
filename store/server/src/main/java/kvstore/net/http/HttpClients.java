package kvstore.net.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Creates HTTP clients for external services, such as an object store. They follow no redirects, so a request reaches
 * only its own host.
 */
public final class HttpClients {
    /** Generous, because the service may be on another continent and there is no replica to fail over to. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    static {
        // By default the JDK drops a Basic Proxy-Authorization header from CONNECT. It reads this property once, at its
        // first HTTP client.
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    private HttpClients() {}

    /** Returns a client with the JVM's default trust store and proxy settings. */
    public static HttpClient open() {
        return open(List.of(), Optional.empty());
    }

    /**
     * Returns a client with the given trust and proxy settings.
     *
     * @param trusted CA certificates that replace the JVM's trust store; if empty, that trust store is used
     * @param proxy the HTTP proxy for all requests; if empty, the JVM's proxy settings apply
     */
    public static HttpClient open(List<X509Certificate> trusted, Optional<InetSocketAddress> proxy) {
        HttpClient.Builder client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1) // some stores reject the offer to upgrade
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(CONNECT_TIMEOUT);
        if (!trusted.isEmpty()) {
            client.sslContext(trusting(trusted));
        }
        proxy.map(ProxySelector::of).ifPresent(client::proxy);
        return client.build();
    }

    private static SSLContext trusting(List<X509Certificate> certificates) {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (X509Certificate certificate : certificates) {
                store.setCertificateEntry("ca-" + store.size(), certificate);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this JVM cannot create a TLS context", e);
        }
    }
}
