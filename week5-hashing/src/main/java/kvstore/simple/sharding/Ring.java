package kvstore.simple.sharding;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** An immutable consistent-hash ring with virtual nodes. A server is identified by its port. */
public final class Ring {
    static final int VIRTUAL_NODES = 128;

    private final List<Integer> servers;

    /** The server at each position. */
    private final NavigableMap<Long, Integer> points;

    public Ring(List<Integer> servers) {
        if (servers.isEmpty() || Set.copyOf(servers).size() < servers.size()) {
            throw new IllegalArgumentException("a ring needs one or more distinct servers: servers=" + servers);
        }
        this.servers = List.copyOf(servers);
        this.points = pointsOf(servers);
    }

    /** Places each server's virtual nodes at the hashes of {@code "7001#0"}, {@code "7001#1"} and so on. */
    private static NavigableMap<Long, Integer> pointsOf(List<Integer> servers) {
        // exercise week5/simple-ring
        NavigableMap<Long, Integer> points = new TreeMap<>();
        for (int server : servers) {
            for (int node = 0; node < VIRTUAL_NODES; node++) {
                points.put(hash((server + "#" + node).getBytes(UTF_8)), server);
            }
        }
        return points;
        // exercise ends
    }

    /** Returns the server of the first point at or after the key's hash. The first point follows the last one. */
    public int owner(byte[] key) {
        // exercise week5/simple-ring
        Map.Entry<Long, Integer> point = points.ceilingEntry(hash(key));
        return (point != null ? point : points.firstEntry()).getValue();
        // exercise ends
    }

    /** Returns a new ring with one more server. */
    public Ring with(int server) {
        // exercise week5/simple-ring
        List<Integer> larger = new ArrayList<>(servers);
        larger.add(server);
        return new Ring(larger);
        // exercise ends
    }

    public List<Integer> servers() {
        return servers;
    }

    /** Returns the first 64 bits of SHA-256. Unlike {@code hashCode}, it scatters similar inputs evenly. */
    static long hash(byte[] bytes) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(bytes))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK must provide SHA-256", e);
        }
    }
}
