package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import kvstore.net.Address;

/** Sends inline Redis commands to a node, and returns the first line of each reply. */
public final class RedisConnection implements Closeable {
    private final Socket socket;
    private final BufferedReader answers;

    public RedisConnection(ClusterNode node) throws IOException {
        Address address = Address.parse(node.serveRedis(0));
        this.socket = new Socket(address.host(), address.port());
        this.answers = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    }

    public String ask(String command) throws IOException {
        send(command);
        return answers.readLine();
    }

    public void send(String command) throws IOException {
        socket.getOutputStream().write((command + "\r\n").getBytes(UTF_8));
    }

    public String line() throws IOException {
        return answers.readLine();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
