package kvstore.admin.server;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import kvstore.net.Address;

/** Detects a host name that binds a server to loopback, as a machine's own name does on Debian and Ubuntu. */
public final class LoopbackName {
    private LoopbackName() {}

    /**
     * Returns a warning if the host resolves to a loopback address without looking like one. A name that does not
     * resolve is left to the bind, which reports it.
     *
     * @param flag the option that sets the bind address
     */
    public static Optional<String> warning(String host, String flag) {
        if (new Address(host, 0).isOnlyHere() || host.contains(":")) {
            return Optional.empty();
        }
        return Optional.ofNullable(new InetSocketAddress(host, 0).getAddress())
                .filter(InetAddress::isLoopbackAddress)
                .map(bound -> "the name " + host + " resolves to the loopback address " + bound.getHostAddress()
                        + ", so other machines cannot connect; correct it in /etc/hosts, or set " + flag
                        + " to this machine's network address or to 0.0.0.0");
    }
}
