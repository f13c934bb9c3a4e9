package kvstore.net.client;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kvstore.net.Address;
import kvstore.net.v1.HelloReply;
import org.jspecify.annotations.Nullable;

/**
 * Decides which servers of an address list may answer, so that a failover never leads to stale or unrelated data.
 *
 * <p>A standby answers only if it is the only address. A single server answers if it has the store that the client has
 * used so far. A new client has used none, so it accepts only the first server of the list, or a promoted standby: all
 * clients with the same list then use the same store. {@link HandshakeState} compares clusters with each other.
 *
 * <p><b>Threads.</b> Any.
 */
final class ListedServers {
    private final List<Address> given;

    // Guarded by this.
    private Address first;
    private @Nullable HelloReply known;

    /** The addresses at which the store has answered. It may return there with a new ID after a restart. */
    private final Set<Address> used = new HashSet<>();

    ListedServers(List<Address> given) {
        this.given = given;
        this.first = given.get(0);
    }

    /**
     * Compares the servers that are running when the client starts.
     *
     * @throws IllegalArgumentException if they have different stores
     */
    synchronized void compare(Map<Address, HelloReply> running) {
        List<Address> primaries = given.stream()
                .filter(address -> !isStandby(running.getOrDefault(address, HelloReply.getDefaultInstance())))
                .toList();
        first = primaries.isEmpty() ? first : primaries.get(0);
        List<Map.Entry<Address, HelloReply>> identified = running.entrySet().stream()
                .filter(server -> primaries.contains(server.getKey())
                        && !identity(server.getValue()).isEmpty())
                .toList();
        for (Map.Entry<Address, HelloReply> server : identified) {
            if (!identity(server.getValue()).equals(identity(identified.get(0).getValue()))) {
                throw new IllegalArgumentException(identified.get(0).getKey() + " and " + server.getKey()
                        + (isSingle(server.getValue())
                                ? " serve different stores; list the addresses of one store, or add --sharded if they"
                                        + " are its shards"
                                : " are not of the same cluster; list the nodes of one cluster, and stop a node that"
                                        + " has started a second one by mistake"));
            }
        }
        identified.stream()
                .filter(server -> server.getValue().getPromotions() > 0)
                .max(Comparator.comparingInt(server -> server.getValue().getPromotions()))
                .ifPresent(newest -> accepted(newest.getKey(), newest.getValue()));
    }

    /** Returns why a server must not answer for the store, if so. */
    synchronized Optional<String> refusal(Address address, HelloReply server) {
        HelloReply store = known;
        if (isStandby(server)) {
            return given.size() > 1 || (store != null && !isStandby(store))
                    ? Optional.of(address + " is a standby, whose reads may be stale; to accept that, connect to it"
                            + " alone, or fail over with kv promote")
                    : Optional.empty();
        }
        if (store == null) {
            return isSingle(server) && !address.equals(first) && server.getPromotions() == 0
                    ? Optional.of(address + " is not a promoted standby, so it may not have the data of " + first
                            + "; if it does, list it first")
                    : Optional.empty();
        }
        if (identity(server).equals(identity(store))) {
            return server.getPromotions() < store.getPromotions()
                    ? Optional.of(address + " was replaced by a promoted standby; stop it")
                    : Optional.empty();
        }
        boolean isForeign = isSingle(store)
                ? !identity(server).isEmpty() && !used.contains(address)
                : isSingle(server) && !store.getCluster().isEmpty();
        return isForeign
                ? Optional.of(address + " serves another store than the one that this client has used; correct the"
                        + " addresses, and start this program again")
                : Optional.empty();
    }

    synchronized void accepted(Address address, HelloReply server) {
        known = server;
        used.add(address);
    }

    private static boolean isStandby(HelloReply server) {
        return server.getFeaturesList().contains("stale");
    }

    private static boolean isSingle(HelloReply server) {
        return server.getStore() != 0 && server.getClient() == 0;
    }

    /** Empty if the server reports none. */
    private static String identity(HelloReply server) {
        return isSingle(server) ? Long.toString(server.getStore()) : server.getCluster();
    }
}
