package kvstore.cluster.members;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.cluster.v1.Member;
import kvstore.net.Address;
import kvstore.net.link.HostResolver;
import kvstore.net.link.Sockets;

/** Chooses the advertised address of a node that listens on a wildcard address. */
public final class AdvertisedAddress {
    private AdvertisedAddress() {}

    /**
     * Finds this machine's address in the network of the other nodes.
     *
     * @param wildcard such as {@code 0.0.0.0:7401}
     * @param others addresses of other nodes; empty if there are none yet
     * @throws IllegalArgumentException if the machine has several addresses and the choice is ambiguous
     */
    public static Address of(Address wildcard, List<String> others) throws IOException {
        if (!others.isEmpty()) {
            Address there = Address.parse(others.get(0));
            return new Address(hostOf(Sockets.sourceFor(there)), wildcard.port());
        }
        return of(
                wildcard,
                NetworkInterface.networkInterfaces()
                        .filter(AdvertisedAddress::isUp)
                        .flatMap(NetworkInterface::inetAddresses));
    }

    /**
     * Returns the stored address if it differs from the chosen one only by an IPv6 scope, so that an upgrade from 0.5.0
     * is not an address change. Otherwise returns the chosen one.
     */
    public static Address keepingStored(Address chosen, Optional<Member> stored) {
        return stored.map(member -> Address.parse(member.getAddress()))
                .filter(old -> chosen.equals(new Address(HostResolver.withoutScope(old.host()), old.port())))
                .orElse(chosen);
    }

    private static String hostOf(InetAddress address) {
        return HostResolver.withoutScope(address.getHostAddress());
    }

    private static boolean isUp(NetworkInterface network) {
        try {
            return network.isUp();
        } catch (IOException e) {
            return false; // the interface has just disappeared
        }
    }

    static Address of(Address wildcard, Stream<InetAddress> ofMachine) {
        boolean version6 = wildcard.host().contains(":");
        List<String> hosts = ofMachine
                .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                .filter(address -> address instanceof Inet6Address == version6)
                .map(AdvertisedAddress::hostOf)
                .distinct()
                .toList();
        if (hosts.size() > 1) {
            throw new IllegalArgumentException("this machine has several addresses (" + String.join(", ", hosts)
                    + "); give the one at which other nodes reach it with --address, and --listen "
                    + (version6 ? "'[::]'" : wildcard.host()));
        }
        String loopback = version6 ? "::1" : "127.0.0.1";
        return new Address(hosts.isEmpty() ? loopback : hosts.get(0), wildcard.port());
    }
}
