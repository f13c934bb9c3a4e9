package kvstore.net.redis;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kvstore.programs.Programs;

/** A dedicated in-memory {@code redis-server} on a free local port. */
final class RealRedis implements Closeable {
    private static final String PROGRAM = "redis-server";

    private final Process process;
    private final int port;

    private RealRedis(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /** Starts a server, or skips the calling test with a message if Redis is not installed. */
    static RealRedis start(Path directory) throws IOException, InterruptedException {
        Programs.require(PROGRAM, "comparison with Redis");
        while (true) {
            int port = freePort();
            List<String> command =
                    List.of(PROGRAM, "--port", "" + port, "--bind", "127.0.0.1", "--save", "", "--databases", "1");
            Process process = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("redis.log").toFile())
                    .start();
            if (answers(process, port)) {
                return new RealRedis(process, port);
            }
            // Another process took the port first.
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static boolean answers(Process process, int port) throws InterruptedException {
        while (process.isAlive()) {
            try (RawClient client = new RawClient(port)) {
                return client.ask("PING").equals("+PONG");
            } catch (IOException e) {
                process.waitFor(20, TimeUnit.MILLISECONDS); // it has not opened its port yet
            }
        }
        return false;
    }

    RawClient connect() throws IOException {
        return new RawClient(port);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
