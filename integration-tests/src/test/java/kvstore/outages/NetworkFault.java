package kvstore.outages;

import static kvstore.outages.Hosts.CLIENTS;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A network fault, and a model of the nodes that can still communicate during it. It refers to roles instead of nodes,
 * because a seed does not determine the winner of an election.
 */
record NetworkFault(Kind kind, Scope scope, Direction direction) {

    enum Kind {
        RAFT_PORT,
        CLIENT_PORT,
        ALL_PACKETS,
        LARGE_PACKETS,
        OPEN_CONNECTIONS,
        DNS_FAILS,
        DNS_HANGS;

        boolean isDns() {
            return this == DNS_FAILS || this == DNS_HANGS;
        }

        /** Returns whether a new connection to a known address works. */
        boolean allowsReconnect() {
            return isDns() || this == OPEN_CONNECTIONS;
        }
    }

    /** The affected links. In a sharded cluster, the roles are those in the first group. */
    enum Scope {
        /** Between the leader and one follower. */
        LINK,
        /** Between the leader and all other nodes. */
        LEADER,
        /** Between the leader and all other hosts, including the clients' host. */
        LEADER_AND_CLIENTS,
        /** Between a follower and all other nodes. */
        FOLLOWER,
        /** Between all nodes. */
        ALL,
        /** Between all nodes, and between them and the clients. */
        ALL_AND_CLIENTS
    }

    /** The direction of the affected packets or, for a port, connections, as seen by the first node of the scope. */
    enum Direction {
        IN,
        OUT,
        BOTH
    }

    /** One direction between two hosts. */
    record Link(int from, int to) {}

    /** Returns the faults whose name contains a match of a regular expression. */
    static List<NetworkFault> matching(String regex) {
        return Arrays.stream(Kind.values())
                .flatMap(kind -> Arrays.stream(Scope.values())
                        .flatMap(scope -> Arrays.stream(Direction.values())
                                .map(direction -> new NetworkFault(kind, scope, direction))))
                .filter(fault -> fault.isMeaningful() && fault.toString().matches(".*(" + regex + ").*"))
                .toList();
    }

    /** Excludes duplicates, and faults that leave the clients no node to reach. */
    private boolean isMeaningful() {
        return switch (scope) {
            case ALL -> direction == Direction.BOTH;
            case ALL_AND_CLIENTS -> direction == Direction.BOTH && kind.allowsReconnect();
            case LEADER_AND_CLIENTS -> kind != Kind.RAFT_PORT && !kind.isDns();
            case LINK, LEADER, FOLLOWER -> direction == Direction.BOTH || !kind.isDns();
        };
    }

    List<Link> links(int leader, List<Integer> nodes) {
        List<Integer> allHosts =
                Stream.concat(nodes.stream(), Stream.of(CLIENTS)).toList();
        return switch (scope) {
            case LINK -> between(List.of(leader), List.of(followerOf(leader, nodes)));
            case LEADER -> between(List.of(leader), nodes);
            case LEADER_AND_CLIENTS -> between(List.of(leader), allHosts);
            case FOLLOWER -> between(List.of(followerOf(leader, nodes)), nodes);
            case ALL -> between(nodes, nodes);
            case ALL_AND_CLIENTS -> between(nodes, allHosts);
        };
    }

    private static int followerOf(int leader, List<Integer> nodes) {
        return leader % nodes.size() + 1;
    }

    private List<Link> between(List<Integer> nodes, List<Integer> peers) {
        List<Link> links = new ArrayList<>();
        for (int node : nodes) {
            for (int peer : peers) {
                if (direction != Direction.IN) {
                    links.add(new Link(node, peer));
                }
                if (direction != Direction.OUT) {
                    links.add(new Link(peer, node));
                }
            }
        }
        return links.stream().filter(link -> link.from != link.to).distinct().toList();
    }

    /** Returns the nodes that must serve requests; empty if no quorum can communicate. */
    List<Integer> servingNodes(int leader, List<Integer> nodes) {
        if (kind.allowsReconnect()) {
            return nodes;
        }
        List<Integer> faulty = switch (scope) {
            case LINK -> List.of(leader, followerOf(leader, nodes));
            case LEADER, LEADER_AND_CLIENTS -> List.of(leader);
            case FOLLOWER -> List.of(followerOf(leader, nodes));
            case ALL, ALL_AND_CLIENTS -> nodes;
        };
        return nodes.stream().filter(node -> !faulty.contains(node)).toList();
    }

    /** Returns a regular expression for the cause that {@code kv cluster status} must name if there is no quorum. */
    String cause() {
        return switch (kind) {
            case RAFT_PORT -> "cannot reach.*" + Hosts.RAFT_PORT;
            case CLIENT_PORT -> "cannot reach.*" + Hosts.CLIENT_PORT;
            case LARGE_PACKETS -> "MTU";
            default -> "cannot reach";
        };
    }

    /** Returns a name such as {@code raft-port/leader/in}. */
    @Override
    public String toString() {
        return (kind + "/" + scope + "/" + direction).toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
