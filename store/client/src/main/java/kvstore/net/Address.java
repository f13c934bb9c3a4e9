package kvstore.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import kvstore.net.link.HostResolver;
import kvstore.net.link.PortProbe;

/** A server address, written as {@code host:port}, with an IPv6 address in brackets: {@code [::1]:7401}. */
public record Address(String host, int port) {
    private static final Pattern WILDCARD = Pattern.compile("[0:.]+");

    /** Names are matched without resolving them, because DNS records can change. */
    private static final Pattern LOOPBACK = Pattern.compile("127\\.[0-9.]+|localhost|::1");

    private static final String EXAMPLE = "; write host:port, such as 127.0.0.1:7401 or [::1]:7401";

    /**
     * Parses one address.
     *
     * @throws IllegalArgumentException if the address is malformed
     */
    public static Address parse(String text) {
        String address = text.strip();
        int colon = address.lastIndexOf(':');
        if (colon < 0 || address.endsWith("]")) {
            throw new IllegalArgumentException("the address has no port" + EXAMPLE + ": address=" + text);
        }
        return new Address(host(address.substring(0, colon), text), port(address.substring(colon + 1), text));
    }

    /** Parses a comma-separated list of at least one address. */
    static List<Address> parseAll(String text) {
        return Arrays.stream(text.split(",", -1)).map(Address::parse).distinct().toList();
    }

    private static String host(String host, String text) {
        boolean bracketed = host.startsWith("[") && host.endsWith("]") && host.length() > 2;
        if (host.isEmpty() || host.contains("/") || (host.contains(":") && !bracketed)) {
            throw new IllegalArgumentException("invalid address" + EXAMPLE + ": address=" + text);
        }
        return bracketed ? host.substring(1, host.length() - 1) : host;
    }

    private static int port(String digits, String text) {
        boolean number =
                !digits.isEmpty() && digits.length() <= 5 && digits.chars().allMatch(c -> c >= '0' && c <= '9');
        int port = number ? Integer.parseInt(digits) : 0;
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("a port is a number from 1 to 65535" + EXAMPLE + ": address=" + text);
        }
        return port;
    }

    /**
     * Returns whether the host is a wildcard such as {@code 0.0.0.0}, which is valid for listening but not for
     * connecting.
     */
    public boolean isWildcard() {
        return WILDCARD.matcher(host).matches();
    }

    /** Returns whether this is a loopback address, which other machines cannot reach. */
    public boolean isOnlyHere() {
        return LOOPBACK.matcher(host).matches();
    }

    /** Returns whether the address accepts TCP connections. Much faster than creating a client. */
    public boolean takesConnections() {
        return PortProbe.isOpen(host, port);
    }

    /**
     * Resolves a local address to listen on.
     *
     * @param port 0 for any free port
     * @throws IOException if the host cannot be resolved
     */
    public static InetSocketAddress toListenOn(String host, int port) throws IOException {
        InetSocketAddress address = new InetSocketAddress(HostResolver.withoutScope(host), port);
        if (address.isUnresolved()) {
            throw new UnknownHostException("there is no host " + host
                    + ": the name does not resolve; check DNS and /etc/hosts, or listen on an address of this machine");
        }
        return address;
    }

    /** Wraps a bind failure in an exception that explains the cause and the remedy. */
    public IOException cannotListen(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        String problem = PortProbe.isInUse(cause)
                ? "port " + port + " is in use, so nothing can listen on " + this
                        + "; choose another port, or stop the program that has it"
                : "cannot listen on " + this + " (" + cause.getMessage() + "); choose an address of this machine"
                        + (port > 0 && port < 1024 ? " and a port above 1023" : ", or wait until its network is up");
        return new IOException(problem, failure);
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
