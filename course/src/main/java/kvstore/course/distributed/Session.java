package kvstore.course.distributed;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import kvstore.simple.operations.Login;
import kvstore.simple.server.Client;
import kvstore.simple.server.Command;
import kvstore.simple.server.Reply;

/** A client that logs in on demand, and retries a failed command at the next server. One thread uses it at a time. */
final class Session implements Closeable {
    /** How long a store without a fault may fail. A busy machine causes elections. */
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    static final Duration RETRY_DELAY = Duration.ofMillis(10);

    private final List<Client> servers;
    private final String password;
    private int current;

    Session(List<Integer> ports, String password) {
        this.servers = ports.stream().map(Client::new).toList();
        this.password = password;
    }

    <T extends Reply> T call(Command command, Class<T> expected) throws IOException, InterruptedException {
        return call(command, expected, TIMEOUT);
    }

    /** Repeats a command until its reply has the expected type. The timeout begins with the first failure. */
    <T extends Reply> T call(Command command, Class<T> expected, Duration timeout)
            throws IOException, InterruptedException {
        long deadline = 0;
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                return send(servers.get(current), command).as(expected);
            } catch (IOException e) {
                deadline = isFirst ? System.nanoTime() + timeout.toNanos() : deadline;
                if (System.nanoTime() - deadline >= 0) {
                    throw new IOException(command.name() + " keeps failing: " + e.getMessage(), e);
                }
                current = (current + 1) % servers.size();
                Thread.sleep(RETRY_DELAY);
            }
        }
    }

    private Reply send(Client server, Command command) throws IOException {
        Reply reply = server.handle(command);
        if (!reply.equals(Login.NO_AUTH)) {
            return reply;
        }
        server.handle(Command.of("AUTH", password)).as(Reply.Status.class);
        return server.handle(command);
    }

    @Override
    public void close() throws IOException {
        for (Client server : servers) {
            server.close();
        }
    }
}
