package kvstore.production.s3;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses IP address literals without DNS lookups. */
final class IpLiterals {
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

    private IpLiterals() {}

    /** Returns empty for anything but an IPv4 or IPv6 literal. The brackets of an IPv6 literal are optional. */
    static Optional<InetAddress> parse(String host) {
        boolean isIpv6 = host.contains(":");
        if (!isIpv6 && !IPV4.matcher(host).matches()) {
            return Optional.empty();
        }
        try {
            // The JDK never looks up a host in brackets.
            return Optional.of(InetAddress.getByName(isIpv6 && !host.startsWith("[") ? "[" + host + "]" : host));
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }
}
