package kvstore.outages;

import static kvstore.outages.Hosts.runOn;
import static kvstore.programs.PrivateNetwork.addressOf;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kvstore.outages.NetworkFault.Kind;
import kvstore.outages.NetworkFault.Link;

/** Injects faults with nftables. The rules filter incoming packets, so that the sender gets no local error. */
final class Firewalls {
    private static final int MAX_PACKET_BYTES = 1_400;
    private static final String CHAIN =
            "add table inet faults; add chain inet faults in { type filter hook input priority 0; }; ";

    private final Set<Integer> filteredHosts = new HashSet<>();

    void inject(Kind kind, List<Link> links) throws IOException {
        for (Link link : links) {
            Link toNameServer = new Link(link.from(), Hosts.CLIENTS);
            switch (kind) {
                case RAFT_PORT -> add(link, "tcp dport " + Hosts.RAFT_PORT + " drop");
                case CLIENT_PORT -> add(link, "tcp dport " + Hosts.CLIENT_PORT + " drop");
                case ALL_PACKETS -> add(link, "meta l4proto tcp drop");
                case LARGE_PACKETS -> add(link, "meta length > " + MAX_PACKET_BYTES + " drop");
                case OPEN_CONNECTIONS -> filterOpenConnections(link, "drop");
                case DNS_FAILS -> add(toNameServer, "udp dport " + NameServer.PORT + " reject");
                case DNS_HANGS -> add(toNameServer, "udp dport " + NameServer.PORT + " drop");
            }
        }
    }

    void resetOpenConnections(List<Link> links) throws IOException {
        for (Link link : links) {
            filterOpenConnections(link, "reject with tcp reset");
        }
    }

    /** Drops the packets to a host's client port and Raft port at its original address, but not at any other. */
    void closeOriginalAddress(int host) throws IOException {
        filteredHosts.add(host);
        String rule = "ip daddr " + addressOf(host) + " tcp dport { " + Hosts.CLIENT_PORT + ", " + Hosts.RAFT_PORT
                + " } drop";
        runOn(host, "nft", CHAIN + "add rule inet faults in " + rule);
    }

    private void filterOpenConnections(Link link, String verdict) throws IOException {
        String ports = Pattern.compile(":(\\d+) +\\S+" + Pattern.quote("." + link.from()) + "]?:(\\d+)")
                .matcher(runOn(link.to(), "ss", "-Htn", "state", "established"))
                .results()
                .map(connection -> connection.group(1) + " . " + connection.group(2))
                .collect(Collectors.joining(", "));
        if (!ports.isEmpty()) {
            add(link, "tcp dport . tcp sport { " + ports + " } " + verdict);
        } else if (link.from() != Hosts.CLIENTS && link.to() != Hosts.CLIENTS) {
            throw new AssertionError("two nodes have no open connection: " + link);
        }
    }

    private void add(Link link, String rule) throws IOException {
        filteredHosts.add(link.to());
        runOn(link.to(), "nft", CHAIN + "add rule inet faults in ip saddr " + addressOf(link.from()) + " " + rule);
    }

    void heal() throws IOException {
        for (int host : filteredHosts) {
            runOn(host, "nft", "delete table inet faults");
        }
        filteredHosts.clear();
    }
}
