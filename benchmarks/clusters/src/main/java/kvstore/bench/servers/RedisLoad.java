package kvstore.bench.servers;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import kvstore.bench.process.Program;

/**
 * A {@code redis-benchmark} run with 50 clients, 100-byte values and 100,000 random keys.
 *
 * @param command {@code set} or {@code get}
 * @param together the pipeline depth
 */
record RedisLoad(String command, int together) {
    private static final int FIRST_COMMANDS = 20_000;

    /** A run's throughput and the server's CPU time per command. */
    record Speed(double perSecond, double processorMicros) {}

    /** Runs the load against a server for approximately {@code seconds}. */
    Speed run(MeasuredServer server, double seconds) throws IOException, InterruptedException {
        long commands = Math.max(FIRST_COMMANDS, (long) (perSecond(server, FIRST_COMMANDS) * seconds));
        double before = server.processorSeconds();
        double perSecond = perSecond(server, commands);
        return new Speed(perSecond, 1e6 * (server.processorSeconds() - before) / commands);
    }

    private double perSecond(MeasuredServer server, long commands) throws IOException, InterruptedException {
        List<String> line = List.of(
                "redis-benchmark",
                "-p",
                Integer.toString(server.redisPort()),
                "-c",
                "50",
                "-d",
                "100",
                "-r",
                "100000",
                "-P",
                Integer.toString(together),
                "-n",
                Long.toString(commands),
                "-t",
                command,
                "--csv");
        List<String> printed = Program.of(line).output().lines().toList();
        String name = '"' + command.toUpperCase(Locale.ROOT) + "\",\"";
        return printed.stream()
                .filter(row -> row.startsWith(name))
                .mapToDouble(row -> Double.parseDouble(row.substring(name.length(), row.indexOf('"', name.length()))))
                .findFirst()
                .orElseThrow(() -> new IOException("redis-benchmark printed no figure: " + printed));
    }
}
