package kvstore.admin.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kvstore.admin.cluster.PersistentOption;
import kvstore.admin.server.LoopbackName;
import kvstore.cli.command.DefaultPort;
import kvstore.cluster.members.AdvertisedAddress;
import kvstore.cluster.members.BindAddress;
import kvstore.cluster.v1.Member;
import kvstore.net.Address;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A node's advertised addresses and its bind address. */
final class AddressFlags {
    private static final String FIRST_ADDRESS = "127.0.0.1:7401";

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            description = "The advertised address, for clients and other nodes. Default 127.0.0.1:7401. With 0.0.0.0,"
                    + " the node listens on all interfaces.")
    @Nullable
    String address;

    @Option(
            names = "--listen",
            paramLabel = "HOST[:PORT]",
            description = "The bind address, if it differs from the advertised one, as in a container. If a port is"
                    + " given, Raft uses that port plus 200.")
    @Nullable
    String listen;

    @Option(
            names = "--log-address",
            paramLabel = "HOST:PORT",
            description = "The address for Raft traffic from other nodes. Default, also when --address changes: the"
                    + " same host, port plus 200.")
    @Nullable
    String logAddress;

    /**
     * Sets {@code --listen} if a wildcard in {@code --address} implies it, so that it is remembered too.
     *
     * @param reset the options to reset; an implied {@code --listen} is removed, because it is already the default
     */
    void expandWildcard(Set<PersistentOption> reset) {
        if (listen == null) {
            listen = given().filter(Address::isWildcard)
                    .map(Address::host)
                    .map(host -> host.contains(":") ? "[" + host + "]" : host)
                    .orElse(null);
        }
        if (listen != null) {
            reset.remove(PersistentOption.LISTEN);
        }
    }

    Optional<BindAddress> bindAddress() {
        return Optional.ofNullable(listen).map(BindAddress::parse);
    }

    /**
     * Returns the node with the addresses that it advertises from this start on.
     *
     * @param stored the node in the directory, if any
     * @param seeds the addresses of other nodes, whose network resolves a wildcard
     */
    Member advertised(Optional<Member> stored, List<String> seeds) throws IOException {
        Member.Builder self = stored.orElse(Member.getDefaultInstance()).toBuilder();
        if (address != null || stored.isEmpty()) {
            Address given = given().orElse(Address.parse(FIRST_ADDRESS));
            Address clients = given.isWildcard()
                    ? AdvertisedAddress.keepingStored(AdvertisedAddress.of(given, seeds), stored)
                    : given;
            if (logAddress == null && !clients.toString().equals(self.getAddress())) {
                self.setLogAddress(
                        new Address(clients.host(), clients.port() + BindAddress.LOG_PORT_DISTANCE).toString());
            }
            self.setAddress(clients.toString());
        }
        if (logAddress != null) {
            self.setLogAddress(Address.parse(logAddress).toString());
        }
        return self.build();
    }

    /** Returns the hosts that a node listens on or advertises. */
    List<String> hostsOf(Member self) {
        List<String> hosts = new ArrayList<>();
        given().ifPresent(typed -> hosts.add(typed.host()));
        hosts.add(Address.parse(self.getAddress()).host());
        hosts.add(Address.parse(self.getLogAddress()).host());
        bindAddress().ifPresent(bound -> hosts.add(bound.host()));
        return hosts;
    }

    /** Returns a warning for each name that binds one of the node's ports to loopback. */
    List<String> loopbackWarnings(Member self) {
        return bindAddress().map(bound -> List.of(bound.host())).orElse(hostsOf(self)).stream()
                .distinct()
                .flatMap(host -> LoopbackName.warning(host, "--listen").stream())
                .toList();
    }

    private Optional<Address> given() {
        return Optional.ofNullable(address).map(DefaultPort::addedTo).map(Address::parse);
    }
}
