package kvstore.bench.servers;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import kvstore.bench.process.Program;

/**
 * A server process under benchmark, started with an empty store on disk.
 *
 * @param redisPort the port of its Redis protocol listener
 * @param grpcAddress its gRPC address, or empty if it has none
 */
record MeasuredServer(String name, Program.Server server, int redisPort, String grpcAddress) implements Closeable {
    /** @param forced whether each write is fsynced before it is acknowledged, rather than once per second */
    static MeasuredServer redis(Path directory, boolean forced) throws IOException, InterruptedException {
        int port = freePort();
        Files.createDirectories(directory);
        Program.Server server = Program.of(
                        "redis-server",
                        "--port",
                        Integer.toString(port),
                        "--bind",
                        "127.0.0.1",
                        "--save",
                        "",
                        "--appendonly",
                        "yes",
                        "--appendfsync",
                        forced ? "always" : "everysec")
                .in(directory)
                .serve(directory.resolve("log"));
        server.awaitOutput("Ready to accept connections");
        return new MeasuredServer("redis-server", server, port, "");
    }

    /**
     * Starts Apache Kvrocks with a worker for each processor, and LZ4. It passes each write to the operating system before
     * the response. It has no periodic fsync, so it does a little less than {@link #ours}.
     */
    static MeasuredServer kvrocks(Path directory) throws IOException, InterruptedException {
        int port = freePort();
        Files.createDirectories(directory);
        Program.Server server = Program.of(
                        "kvrocks",
                        "--port",
                        Integer.toString(port),
                        "--bind",
                        "127.0.0.1",
                        "--dir",
                        ".",
                        "--log-dir",
                        "stdout",
                        "--workers",
                        Integer.toString(Runtime.getRuntime().availableProcessors()),
                        "--rocksdb.compression",
                        "lz4",
                        "--rocksdb.write_options.sync",
                        "no")
                .in(directory)
                .serve(directory.resolve("log"));
        server.awaitOutput("Ready to accept connections");
        return new MeasuredServer("kvrocks", server, port, "");
    }

    private static int freePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        }
    }

    static MeasuredServer ours(Path directory, boolean forced) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        String durability = "--durability=" + (forced ? "sync" : "interval");
        Program.Server server = Program.kv("--data=store", durability, "serve", "--port=0", "--redis-port=0")
                .in(directory)
                .serve(directory.resolve("log"));
        MatchResult ready = server.awaitOutput(" at (\\S+), and to Redis clients at \\S+:(\\d+)\n");
        return new MeasuredServer("kv serve", server, Integer.parseInt(ready.group(2)), ready.group(1));
    }

    /** Returns the CPU time that the server has used so far. */
    double processorSeconds() {
        return server.process().info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
