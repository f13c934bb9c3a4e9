package kvstore.outages;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import kvstore.admin.cluster.LocalNode;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.Address;

/** A minimal Redis client for commands and values without spaces or line breaks in them. */
final class RedisCall {
    private RedisCall() {}

    /**
     * Sends an inline command on a new connection, and returns the values of the reply. A missing value is "nil".
     *
     * @throws IOException also for an error reply, with its text
     */
    static List<String> send(LocalNode node, String command) throws IOException {
        Address address = Address.parse(node.status()
                .map(NodeStatus::getRedisAddress)
                .filter(redis -> !redis.isEmpty())
                .orElseThrow(() -> new IOException(node.name() + " does not serve Redis clients now")));
        return send(address, command);
    }

    static List<String> send(Address address, String command) throws IOException {
        try (Socket socket = new Socket(address.host(), address.port())) {
            socket.setSoTimeout((int) Workload.PATIENT.toMillis());
            socket.getOutputStream().write((command + "\r\n").getBytes(UTF_8));
            return read(new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)));
        }
    }

    private static List<String> read(BufferedReader reply) throws IOException {
        String line = line(reply);
        String rest = line.substring(1);
        return switch (line.charAt(0)) {
            case '-' -> throw new IOException(rest);
            case '$' -> List.of(rest.equals("-1") ? "nil" : line(reply));
            case '*' -> {
                List<String> values = new ArrayList<>();
                for (int i = Integer.parseInt(rest); i > 0; i--) {
                    values.addAll(read(reply));
                }
                yield values;
            }
            default -> List.of(rest);
        };
    }

    private static String line(BufferedReader reply) throws IOException {
        String line = reply.readLine();
        if (line == null) {
            throw new EOFException("the node has closed the connection");
        }
        return line;
    }
}
