package kvstore.simple.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonParseException;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import kvstore.io.internal.BackgroundThreads;
import kvstore.raft.Event;
import kvstore.raft.Message;

/**
 * Best-effort TCP transport between nodes, with one connection per direction and one line per message. Messages that
 * cannot be sent are dropped, which is safe because Raft retries.
 */
final class PeerTransport implements Closeable {
    private static final int MAX_WAITING = 1000;
    private static final int CONNECT_TIMEOUT_MILLIS = 1000;

    private final String greeting;
    private final NodeThread node;
    private final ServerSocket server;
    private final Map<String, BlockingQueue<Message>> waiting;
    private final Executor threads = BackgroundThreads.named("raft-peer");

    /** @param node receives the incoming messages */
    PeerTransport(ClusterFile cluster, String self, NodeThread node) throws IOException {
        this.greeting = "raft " + cluster.id();
        this.node = node;
        this.waiting = cluster.names().stream()
                .filter(name -> !name.equals(self))
                .collect(Collectors.toMap(Function.identity(), name -> new LinkedBlockingQueue<>(MAX_WAITING)));
        try {
            this.server = new ServerSocket(cluster.peerPort(self), 0, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new IOException(
                    "port " + cluster.peerPort(self) + " is in use, and the other nodes expect " + self
                            + " there; end the program that has it",
                    e);
        }
        threads.execute(this::accept);
        waiting.forEach((name, messages) -> threads.execute(() -> sendAll(cluster.peerPort(name), messages)));
    }

    /** Enqueues a message without blocking. It is dropped if the peer is unreachable or too slow. */
    void send(String to, Message message) {
        var _ = Objects.requireNonNull(waiting.get(to)).offer(message);
    }

    private void sendAll(int port, BlockingQueue<Message> messages) {
        while (!server.isClosed()) {
            try {
                sendUntilLost(port, messages, messages.take());
            } catch (IOException away) {
                messages.clear(); // they would be stale by the time the peer is back
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void sendUntilLost(int port, BlockingQueue<Message> messages, Message first)
            throws IOException, InterruptedException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_TIMEOUT_MILLIS);
            socket.setTcpNoDelay(true);
            BufferedWriter out = new BufferedWriter(new OutputStreamWriter(socket.getOutputStream(), UTF_8));
            out.write(greeting + "\n");
            for (Message next = first; !server.isClosed(); next = messages.take()) {
                out.write(MessageCodec.encode(next) + "\n");
                if (messages.isEmpty()) {
                    out.flush();
                }
            }
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                threads.execute(() -> receiveAll(socket));
            }
        } catch (IOException e) {
            // The peers can no longer reach this node, so terminate it.
            node.execute(replica -> {
                throw e;
            });
        }
    }

    private void receiveAll(Socket socket) {
        try (socket;
                BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))) {
            if (greeting.equals(in.readLine())) {
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    node.submit(new Event.Received(MessageCodec.decode(line)));
                }
            }
        } catch (IOException | JsonParseException ended) {
            // The peer reconnects when it has another message to send.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
