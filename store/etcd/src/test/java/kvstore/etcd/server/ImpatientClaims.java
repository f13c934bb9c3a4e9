package kvstore.etcd.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.cluster.node.ClusterNode;
import kvstore.net.Address;
import kvstore.net.ConnectionLostException;
import kvstore.net.KvClient;
import kvstore.net.RefusedException;
import kvstore.net.Update;
import kvstore.net.v1.Failure.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Redis and native clients that compete for keys with put-if-absent, as for locks, and give up early. Each attempt has
 * its own value, so the final values show which attempts were applied. Thread-safe.
 */
final class ImpatientClaims {
    private static final int ATTEMPTS_PER_KEY = 3;

    private final AtomicInteger attempts = new AtomicInteger();
    private final Map<ClusterNode, Address> redisPorts = new ConcurrentHashMap<>();

    /** For each attempt with a definite response, whether it won its key. */
    private final Map<Integer, Boolean> outcomes = new ConcurrentHashMap<>();

    void serveRedisOn(ClusterNode node) throws IOException {
        redisPorts.put(node, Address.parse(node.serveRedis(0)));
    }

    private static String keyOf(int attempt) {
        return "claim/" + attempt / ATTEMPTS_PER_KEY;
    }

    /** Half-closes at the deadline, which the server cannot tell from a close, and then records the response. */
    void claimOverRedis(ClusterNode node, int deadlineMillis) {
        Address address = redisPorts.get(node);
        if (address == null) {
            return; // the node is restarting
        }
        int attempt = attempts.incrementAndGet();
        try (Socket socket = new Socket(address.host(), address.port())) {
            socket.getOutputStream().write(("SET " + keyOf(attempt) + " " + attempt + " NX\r\n").getBytes(UTF_8));
            String reply = readReply(socket, deadlineMillis);
            if (reply != null && !reply.startsWith("-ERR")) {
                outcomes.put(attempt, reply.equals("+OK"));
            }
        } catch (IOException crashed) {
            // The outcome is unknown, so any final value is right.
        }
    }

    private static @Nullable String readReply(Socket socket, int deadlineMillis) throws IOException {
        BufferedReader replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        socket.setSoTimeout(deadlineMillis);
        try {
            return replies.readLine();
        } catch (SocketTimeoutException late) {
            socket.shutdownOutput();
            socket.setSoTimeout(30_000);
            return replies.readLine();
        }
    }

    void claimNatively(KvClient client, int deadlineMillis) {
        int attempt = attempts.incrementAndGet();
        byte[] key = keyOf(attempt).getBytes(UTF_8);
        Update claim =
                new Update().ifAbsent(key).put(key, Integer.toString(attempt).getBytes(UTF_8));
        try {
            outcomes.put(
                    attempt,
                    client.withTimeout(Duration.ofMillis(deadlineMillis))
                            .update(claim)
                            .isDone());
        } catch (IOException e) {
            if ((e instanceof RefusedException refused && refused.reason() == Reason.UNAVAILABLE)
                    || (e instanceof ConnectionLostException lost && !lost.sent())) {
                outcomes.put(attempt, false);
            }
        }
    }

    /** Checks that every winner still has its key, and that no attempt with a definite error has one. */
    void verify(KvClient client) throws IOException {
        Set<Integer> applied = new HashSet<>();
        try (Cursor claims = client.scan(KeyRange.all())) {
            while (claims.next()) {
                applied.add(Integer.valueOf(new String(claims.value(), UTF_8)));
            }
        }
        assertThat(outcomes).containsValues(true, false);
        outcomes.forEach((attempt, won) -> assertThat(applied.contains(attempt))
                .as("attempt %d was applied", attempt)
                .isEqualTo(won));
    }
}
