package kvstore.bench.servers;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A server process under benchmark, started with an empty store on disk.
 *
 * @param redisPort the port of its Redis protocol listener
 * @param grpcAddress its gRPC address, or empty if it has none
 */
record MeasuredServer(String name, Process process, int redisPort, String grpcAddress) implements Closeable {
    private static final Pattern READY = Pattern.compile(".* at (\\S+), and to Redis clients at \\S+:(\\d+)");
    private static final int TICKS_PER_SECOND = 100;

    /** @param forced whether each write is fsynced before it is acknowledged, rather than once per second */
    static MeasuredServer redis(Path directory, boolean forced) throws IOException, InterruptedException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Files.createDirectories(directory);
        List<String> command = List.of(
                "redis-server",
                "--port",
                Integer.toString(port),
                "--bind",
                "127.0.0.1",
                "--dir",
                directory.toString(),
                "--save",
                "",
                "--appendonly",
                "yes",
                "--appendfsync",
                forced ? "always" : "everysec");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        MeasuredServer server = new MeasuredServer("redis-server", process, port, "");
        while (!server.accepts()) {
            if (process.waitFor(20, TimeUnit.MILLISECONDS)) {
                throw new IOException("redis-server ended: " + Files.readString(directory.resolve("log")));
            }
        }
        return server;
    }

    private boolean accepts() {
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), redisPort)) {
            return client.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    /** @param launcher the path of the {@code kv} launcher */
    static MeasuredServer ours(Path launcher, Path directory, boolean forced) throws IOException {
        ProcessBuilder command = new ProcessBuilder(
                        launcher.toString(),
                        "--data",
                        directory.toString(),
                        "--durability",
                        forced ? "sync" : "interval",
                        "serve",
                        "--port",
                        "0",
                        "--redis-port",
                        "0")
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        command.environment().remove("KV_JAVA_OPTS"); // the results must be those of the defaults
        Process process = command.start();
        BufferedReader out = process.inputReader();
        String line = String.valueOf(out.readLine());
        Matcher ready = READY.matcher(line);
        if (!ready.matches()) {
            process.destroyForcibly();
            throw new IOException("kv serve said something else than that it is ready: " + line);
        }
        return new MeasuredServer("kv serve", process, Integer.parseInt(ready.group(2)), ready.group(1));
    }

    /** Returns the CPU time that the server has used so far. */
    double processorSeconds() throws IOException {
        String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return Arrays.stream(fields, 11, 13).mapToLong(Long::parseLong).sum() / (double) TICKS_PER_SECOND;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
