package kvstore.net.link;

import io.grpc.netty.shaded.io.netty.util.NetUtil;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import kvstore.io.internal.ProductName;

/** Extracts the identity and host names from a certificate. */
public final class CertificateSubject {
    /** The organisation required in every certificate, so that a company-wide CA does not grant access by accident. */
    public static final String ORGANISATION = ProductName.VALUE;

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private CertificateSubject() {}

    /**
     * Returns the common name, {@code node} or a user name; empty if the certificate was not issued for this program.
     */
    public static Optional<String> nameIn(X509Certificate certificate) {
        return parts(certificate, "O").contains(ORGANISATION) ? commonNameIn(certificate) : Optional.empty();
    }

    /** Returns the common name, if there is exactly one. */
    static Optional<String> commonNameIn(X509Certificate certificate) {
        List<String> names = parts(certificate, "CN");
        return names.size() == 1 ? Optional.of(names.get(0)) : Optional.empty();
    }

    static boolean hasCommonName(X509Certificate certificate) {
        return !parts(certificate, "CN").isEmpty();
    }

    private static List<String> parts(X509Certificate certificate, String type) {
        try {
            return new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase(type))
                            .map(part -> part.getValue().toString())
                            .toList();
        } catch (InvalidNameException e) {
            throw new IllegalStateException("the JDK cannot parse a distinguished name that it formatted", e);
        }
    }

    /** Returns the DNS names and IP addresses among the subject alternative names. */
    public static List<String> hostsIn(X509Certificate certificate) {
        return alternativeNames(certificate, DNS_NAME, IP_ADDRESS);
    }

    /**
     * Returns whether a client that connects to {@code host} accepts the certificate's names. Follows the JDK's HTTPS
     * endpoint identification, which has no public API: addresses are compared by value, names ignore case, a wildcard
     * matches within one label, and the common name counts only if there is no DNS name. Performs no DNS lookup.
     */
    public static boolean matchesHost(X509Certificate certificate, String host) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        if (address != null) {
            return alternativeNames(certificate, IP_ADDRESS).stream()
                    .map(NetUtil::createByteArrayFromIpAddressString)
                    .anyMatch(listed -> Arrays.equals(listed, address));
        }
        String name = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        List<String> dnsNames = alternativeNames(certificate, DNS_NAME);
        return (dnsNames.isEmpty() ? parts(certificate, "CN") : dnsNames)
                .stream().anyMatch(pattern -> matchesPattern(pattern, name));
    }

    private static boolean matchesPattern(String pattern, String name) {
        String regex = Stream.of(pattern.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining("[^.]*"));
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE).matcher(name).matches();
    }

    private static List<String> alternativeNames(X509Certificate certificate, Integer... types) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream()
                            .filter(name -> List.of(types).contains((Integer) name.get(0)))
                            .map(name -> name.get(1).toString())
                            .toList();
        } catch (CertificateParsingException unreadable) {
            return List.of();
        }
    }
}
