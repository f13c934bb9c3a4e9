package kvstore.cluster.members;

import java.util.OptionalInt;
import kvstore.cluster.v1.Member;
import kvstore.net.Address;

/**
 * A node's bind address, if it differs from the advertised one: behind NAT, or in a container with published ports.
 *
 * @param port the client port; the Raft port is {@value #LOG_PORT_DISTANCE} higher. If empty, the advertised ports are
 *     used
 */
public record BindAddress(String host, OptionalInt port) {
    /** Default offset of the Raft port from the client port. */
    public static final int LOG_PORT_DISTANCE = 200;

    /**
     * Parses {@code HOST} or {@code HOST:PORT}.
     *
     * @throws IllegalArgumentException if it is neither
     */
    public static BindAddress parse(String text) {
        boolean hostAlone = !text.contains(":") || text.endsWith("]");
        Address address = Address.parse(hostAlone ? text + ":1" : text);
        return new BindAddress(address.host(), hostAlone ? OptionalInt.empty() : OptionalInt.of(address.port()));
    }

    /**
     * Validates an advertised address.
     *
     * @throws IllegalArgumentException if it is a wildcard address, which other nodes cannot connect to
     */
    public static void requireReachable(String address) {
        if (Address.parse(address).isWildcard()) {
            throw new IllegalArgumentException("other machines cannot connect to " + address
                    + ": it stands for all addresses of a machine. Give --address with this machine's address in their"
                    + " network, such as 10.0.0.1:7401, and --listen with this one");
        }
    }

    public Address forClients(Member self) {
        return new Address(host, port.orElse(Address.parse(self.getAddress()).port()));
    }

    public Address forLog(Member self) {
        return new Address(
                host,
                port.isPresent()
                        ? port.getAsInt() + LOG_PORT_DISTANCE
                        : Address.parse(self.getLogAddress()).port());
    }
}
