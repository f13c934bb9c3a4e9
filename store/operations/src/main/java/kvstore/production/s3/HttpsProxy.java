package kvstore.production.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The proxy that {@code HTTPS_PROXY} and {@code NO_PROXY} select for an endpoint. TLS is tunnelled with
 * {@code CONNECT}, so the proxy sees neither data nor keys. Plain HTTP and loopback endpoints are never proxied. As in
 * curl, the lower-case variables take precedence.
 *
 * @param variable the name of the variable that defines the proxy
 * @param authorization the value of the {@code Proxy-Authorization} header, if the variable contains credentials
 */
record HttpsProxy(String variable, InetSocketAddress address, Optional<String> authorization) {
    private static final Pattern URL = Pattern.compile(
            "(?i:http://)?(?:(?<credentials>(?:[^/%]|%\\p{XDigit}{2})*)@)?(?<host>[\\w.-]+|\\[[\\p{XDigit}:]+])(?::(?<port>[0-9]{1,5}))?/?");
    private static final Pattern CIDR = Pattern.compile("(.+)/([0-9]{1,3})");
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final int MAX_PORT = 65_535;

    /**
     * Returns empty if the endpoint is to be reached directly.
     *
     * @throws IllegalArgumentException if the proxy applies to the endpoint and its URL is malformed
     */
    static Optional<HttpsProxy> forEndpoint(URI endpoint, Map<String, String> variables) {
        EnvironmentVariable proxy = EnvironmentVariable.of(variables, "https_proxy", "HTTPS_PROXY");
        if (!proxy.isSet() || !endpoint.getScheme().equals("https")) {
            return Optional.empty();
        }
        String host = endpoint.getHost().toLowerCase(Locale.ROOT);
        String portSuffix = ":" + (endpoint.getPort() < 0 ? HTTPS_PORT : endpoint.getPort());
        String exclusions =
                EnvironmentVariable.of(variables, "no_proxy", "NO_PROXY").value();
        boolean isExcluded = Stream.of(exclusions.toLowerCase(Locale.ROOT).split("[,\\s]+", -1))
                .anyMatch(entry -> matches(entry, host)
                        || (entry.endsWith(portSuffix)
                                && matches(entry.substring(0, entry.length() - portSuffix.length()), host)));
        return isExcluded || isLoopback(host) ? Optional.empty() : Optional.of(parse(proxy));
    }

    private static boolean isLoopback(String host) {
        return host.equals("localhost")
                || IpLiterals.parse(host).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /**
     * An entry of {@code NO_PROXY} is {@code *}, a domain (which covers its subdomains), an IP address or a CIDR block.
     */
    private static boolean matches(String entry, String host) {
        if (entry.equals("*")) {
            return true;
        }
        Optional<InetAddress> address = IpLiterals.parse(host);
        if (address.isEmpty()) {
            String domain = entry.replaceFirst("^\\*?\\.", "");
            return !domain.isEmpty() && (host.equals(domain) || host.endsWith("." + domain));
        }
        Matcher block = CIDR.matcher(entry);
        if (!block.matches()) {
            return IpLiterals.parse(entry).equals(address);
        }
        return IpLiterals.parse(block.group(1))
                .filter(network -> sharePrefix(network, address.get(), Integer.parseInt(block.group(2))))
                .isPresent();
    }

    private static boolean sharePrefix(InetAddress first, InetAddress second, int prefixBits) {
        byte[] a = first.getAddress();
        byte[] b = second.getAddress();
        return a.length == b.length
                && new BigInteger(1, a).xor(new BigInteger(1, b)).bitLength() <= a.length * Byte.SIZE - prefixBits;
    }

    private static HttpsProxy parse(EnvironmentVariable proxy) {
        Matcher url = URL.matcher(proxy.value());
        if (url.matches()) {
            int port = url.group("port") == null ? HTTP_PORT : Integer.parseInt(url.group("port"));
            if (port <= MAX_PORT) {
                return new HttpsProxy(
                        proxy.name(),
                        InetSocketAddress.createUnresolved(url.group("host"), port),
                        Optional.ofNullable(url.group("credentials")).map(HttpsProxy::basicAuthorization));
            }
        }
        // The value is not quoted, because it may contain a password.
        throw new IllegalArgumentException(
                proxy.name()
                        + " must have the form http://host:port or http://user:password@host:port; correct it, or add the object store to NO_PROXY");
    }

    private static String basicAuthorization(String credentials) {
        // URLDecoder is meant for forms, where a plus sign stands for a space.
        String decoded = URLDecoder.decode(credentials.replace("+", "%2B"), UTF_8);
        return "Basic "
                + Base64.getEncoder().encodeToString((decoded.contains(":") ? decoded : decoded + ":").getBytes(UTF_8));
    }

    /** Returns the host and port, without the credentials. */
    @Override
    public String toString() {
        return address.getHostString() + ":" + address.getPort();
    }
}
