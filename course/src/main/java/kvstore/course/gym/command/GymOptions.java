package kvstore.course.gym.command;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.cli.terminal.Suggestion;
import kvstore.course.gym.ConsistencyModel;
import kvstore.course.gym.SeededRandom;
import kvstore.course.gym.TransactionSettings;
import kvstore.course.gym.run.Fault;
import kvstore.course.gym.run.Links;
import kvstore.course.gym.run.Setup;
import kvstore.course.gym.run.Topology;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that configure a {@code kv gym} run. Names and defaults follow Maelstrom where it has an equivalent. */
final class GymOptions {
    private static final int MAX_NODES = 25;
    private static final int MAX_CLIENTS = 1000;
    private static final List<String> DEFAULT_NODES = List.of("n1", "n2", "n3", "n4", "n5");
    private static final Duration CONVERGENCE = Duration.ofSeconds(10);
    private static final Pattern CONCURRENCY = Pattern.compile("([0-9]{1,4})(n?)");
    private static final Pattern NODE = Pattern.compile("[a-z][a-z0-9-]{0,30}");

    @Option(
            names = "--node-count",
            paramLabel = "N",
            description = "Number of nodes, 1 to 25, named n0, n1 and so on. Default: five nodes, n1 to n5.")
    @Nullable
    String nodeCount;

    @Option(names = "--nodes", paramLabel = "NAMES", split = ",", description = "Node names. Overrides --node-count.")
    List<String> names = List.of();

    @Option(
            names = "--time-limit",
            paramLabel = "SECONDS",
            description = "How long requests are sent. Default ${DEFAULT-VALUE}.")
    String time = "10";

    @Option(names = "--rate", paramLabel = "N", description = "Requests per second. Default ${DEFAULT-VALUE}.")
    String rate = "5";

    @Option(
            names = "--concurrency",
            paramLabel = "N",
            description = "Number of concurrent clients; 4n means 4 per node. Default ${DEFAULT-VALUE}.")
    String concurrency = "1n";

    @Option(
            names = "--latency",
            paramLabel = "MILLIS",
            description = "Latency of messages between nodes. Default ${DEFAULT-VALUE}.")
    String latency = "0";

    @Option(
            names = "--latency-dist",
            paramLabel = "NAME",
            description = "Latency distribution: constant, uniform or exponential. Default ${DEFAULT-VALUE}.")
    String spread = "constant";

    @Option(
            names = "--loss",
            paramLabel = "PERCENT",
            description = "Percentage of messages between nodes that are lost. Default ${DEFAULT-VALUE}.")
    String loss = "0";

    @Option(
            names = "--duplicates",
            paramLabel = "PERCENT",
            description = "Percentage of messages between nodes that are duplicated. Default ${DEFAULT-VALUE}.")
    String duplicates = "0";

    @Option(
            names = "--nemesis",
            paramLabel = "FAULTS",
            split = ",",
            description =
                    "Faults to inject periodically: partition, pause, kill, suspend. A killed node keeps its files.")
    List<String> faults = List.of();

    @Option(
            names = "--nemesis-interval",
            paramLabel = "SECONDS",
            description = "Duration of each fault, and of the gap between faults. Default: a fifth of the time"
                    + " limit (an eighth for three kinds), at most 10.")
    @Nullable
    String interval;

    @Option(
            names = "--topology",
            paramLabel = "NAME",
            description = "The topology that the broadcast workload suggests: grid, line, total, tree2, tree3"
                    + " or tree4. Default ${DEFAULT-VALUE}.")
    String topology = "grid";

    @Option(
            names = "--consistency-models",
            paramLabel = "MODELS",
            split = ",",
            description = "What the txn workloads check: read-uncommitted, read-committed, serializable or"
                    + " strict-serializable (the default).")
    List<String> models = List.of();

    @Option(
            names = "--key-count",
            paramLabel = "N",
            description = "Number of keys that the txn workloads use at a time. Default ${DEFAULT-VALUE}.")
    String keyCount = Integer.toString(TransactionSettings.DEFAULT.keyCount());

    @Option(
            names = "--max-txn-length",
            paramLabel = "N",
            description = "Maximum number of operations in a transaction. Default ${DEFAULT-VALUE}.")
    String maxLength = Integer.toString(TransactionSettings.DEFAULT.maxLength());

    @Option(
            names = "--max-writes-per-key",
            paramLabel = "N",
            description = "The txn workloads replace a key after this many writes. Default ${DEFAULT-VALUE}.")
    String maxWrites = Integer.toString(TransactionSettings.DEFAULT.maxWritesPerKey());

    @Option(
            names = "--availability",
            paramLabel = "PART",
            description = "Share of requests that must be answered: total, or a fraction such as 0.99.")
    String availability = "0";

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed of the requests and the faults. Default ${DEFAULT-VALUE}.")
    long seed = 1;

    /**
     * Validates the options and builds the run configuration.
     *
     * @param seed overrides {@code --seed}
     */
    Setup setup(String workload, List<String> command, long seed) {
        List<String> nodes = nodes();
        Duration limit = seconds("--time-limit", time);
        // A fault and its gap last up to three intervals, so the last kind begins before the time limit.
        int intervals = Math.max(5, 3 * Math.min(faults.size(), Fault.Kind.values().length) - 1);
        Duration between = interval == null
                ? Duration.ofMillis(Math.min(10_000, limit.toMillis() / intervals))
                : seconds("--nemesis-interval", interval);
        return new Setup(
                command,
                workload,
                nodes,
                clients(nodes.size()),
                number("--rate", rate, 0.01, 10_000),
                limit,
                CONVERGENCE,
                new Links(
                        number("--latency", latency, 0, 60_000),
                        named("--latency-dist", spread, Links.Spread.values()),
                        number("--loss", loss, 0, 100) / 100,
                        number("--duplicates", duplicates, 0, 100) / 100),
                Fault.draw(
                        faults.stream()
                                .map(fault -> named("--nemesis", fault, Fault.Kind.values()))
                                .toList(),
                        between,
                        limit,
                        nodes,
                        new SeededRandom(seed)),
                named("--topology", topology, Topology.values()),
                transactions(),
                availability.equals("total") ? 1 : number("--availability", availability, 0, 1),
                seed);
    }

    private TransactionSettings transactions() {
        return new TransactionSettings(
                models.stream()
                        .map(model -> named("--consistency-models", model, ConsistencyModel.values()))
                        .max(Comparator.naturalOrder())
                        .orElse(TransactionSettings.DEFAULT.model()),
                (int) number("--key-count", keyCount, 1, 10_000),
                (int) number("--max-txn-length", maxLength, 1, 100),
                (int) number("--max-writes-per-key", maxWrites, 1, 256));
    }

    /** Returns the node names. As in Maelstrom, the default nodes start at n1, but counted nodes start at n0. */
    private List<String> nodes() {
        if (names.isEmpty()) {
            if (nodeCount == null) {
                return DEFAULT_NODES;
            }
            return IntStream.range(0, (int) number("--node-count", nodeCount, 1, MAX_NODES))
                    .mapToObj(number -> "n" + number)
                    .toList();
        }
        if (names.size() > MAX_NODES
                || names.stream().distinct().count() < names.size()
                || !names.stream().allMatch(name -> NODE.matcher(name).matches() && !name.startsWith("c"))) {
            throw new IllegalArgumentException("--nodes takes up to " + MAX_NODES
                    + " different names of lower-case letters and digits, which do not begin with c, as in n1,n2,n3");
        }
        return names;
    }

    private int clients(int nodes) {
        Matcher parts = CONCURRENCY.matcher(concurrency);
        int clients = parts.matches()
                ? Integer.parseInt(parts.group(1)) * (parts.group(2).isEmpty() ? 1 : nodes)
                : 0;
        if (clients < 1 || clients > MAX_CLIENTS) {
            throw new IllegalArgumentException(
                    "--concurrency takes a number of clients, or of clients for each node as in 4n, up to "
                            + MAX_CLIENTS + " clients, not '" + concurrency + "'");
        }
        return clients;
    }

    private static Duration seconds(String option, String text) {
        return Duration.ofMillis(Math.round(1000 * number(option, text, 0.1, 86_400)));
    }

    /** Parses the value of a numeric option and checks its range. */
    static double number(String option, String text, double least, double most) {
        try {
            double number = Double.parseDouble(text);
            if (number >= least && number <= most) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(range(option, text, least, most), e);
        }
        throw new IllegalArgumentException(range(option, text, least, most));
    }

    private static String range(String option, String text, double least, double most) {
        return option + " takes a number from " + plain(least) + " to " + plain(most) + ", not '" + text + "'";
    }

    private static String plain(double number) {
        return number == Math.rint(number) ? Long.toString((long) number) : Double.toString(number);
    }

    private static <E extends Enum<E>> E named(String option, String name, E[] values) {
        List<String> names = Stream.of(values)
                .map(value -> value.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .toList();
        if (!names.contains(name)) {
            throw new IllegalArgumentException(option + " takes " + String.join(", ", names) + ", not '" + name + "'"
                    + Suggestion.phrase(name, names));
        }
        return values[names.indexOf(name)];
    }
}
