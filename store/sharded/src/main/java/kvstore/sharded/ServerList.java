package kvstore.sharded;

import com.google.protobuf.UnsafeByteOperations;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.hashing.Hash;
import kvstore.hashing.Method;
import kvstore.hashing.Placement;
import kvstore.net.Slots;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list of servers and the placement of keys on them. Each key maps to a slot ({@link Slots}) and each slot
 * to a server, so keys with the same hash tag (the part in braces) are always on the same server.
 */
public final class ServerList {
    private final Method method;
    private final List<Server> servers;
    private final Map<String, Server> byName;
    private final Placement placement;

    /** Lazily computed owner of each slot. Concurrent threads may compute the same value, which is harmless. */
    private final AtomicReferenceArray<@Nullable Server> owners = new AtomicReferenceArray<>(Slots.COUNT);

    /** @throws IllegalArgumentException if the list is empty or contains a duplicate name */
    public ServerList(Method method, List<Server> servers) {
        this(method, servers, method.place(servers.stream().map(Server::name).toList()));
    }

    /** @param placement the placement of the servers' names according to {@code method} */
    ServerList(Method method, List<Server> servers, Placement placement) {
        this.method = method;
        this.servers = List.copyOf(servers);
        this.byName =
                servers.stream().collect(Collectors.toMap(Server::name, Function.identity(), (first, second) -> first));
        this.placement = placement;
    }

    /**
     * Parses a comma-separated list of servers, and places keys with {@link Method#RENDEZVOUS}.
     *
     * @param text for example {@code 127.0.0.1:7401,127.0.0.1:7402}; see {@link Server#parse} for the syntax of each
     *     server
     */
    public static ServerList parse(String text) {
        return new ServerList(
                Method.RENDEZVOUS,
                Arrays.stream(text.split(",", -1)).map(Server::parse).toList());
    }

    static int slotOf(byte[] key) {
        return Slots.of(UnsafeByteOperations.unsafeWrap(key));
    }

    public Method method() {
        return method;
    }

    public List<Server> servers() {
        return servers;
    }

    /** Returns the server that owns a key. */
    public Server serverOf(byte[] key) {
        return serverOf(slotOf(key));
    }

    Server serverOf(int slot) {
        Server owner = owners.get(slot);
        if (owner == null) {
            owner = Objects.requireNonNull(byName.get(placement.nodeOf(Hash.of(slot))));
            owners.set(slot, owner);
        }
        return owner;
    }

    /** Returns the fraction of the key space that a server owns, from 0 to 1. */
    public double shareOf(Server server) {
        return (double) slots().filter(slot -> serverOf(slot).equals(server)).count() / Slots.COUNT;
    }

    boolean has(Server server) {
        return byName.containsKey(server.name());
    }

    /**
     * Returns whether both lists map every key to the same server name. Only some methods depend on the order of the
     * servers.
     */
    boolean placesLike(ServerList other) {
        if (method == other.method && placement.nodes().equals(other.placement.nodes())) {
            return true; // avoids comparing every slot
        }
        return byName.keySet().equals(other.byName.keySet())
                && slots().allMatch(slot ->
                        serverOf(slot).name().equals(other.serverOf(slot).name()));
    }

    private static IntStream slots() {
        return IntStream.range(0, Slots.COUNT);
    }

    /** Returns the list in the syntax of {@link #parse}. */
    @Override
    public String toString() {
        return servers.stream().map(Server::toString).collect(Collectors.joining(","));
    }
}
