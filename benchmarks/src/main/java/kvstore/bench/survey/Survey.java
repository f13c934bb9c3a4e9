package kvstore.bench.survey;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.report.Numbers;

/**
 * {@code benchmarks/run survey [KEYS]}: times the operations of an interface beside a peer, at one size and at ten times
 * that size, and prints rows of a Markdown table. It finds large gaps, and cost that grows faster than the job.
 */
public final class Survey {
    private static final int GROWTH = 10;

    private final int keys;
    private final Path parent = Path.of(System.getProperty("kvstore.bench.directory"));

    /** Opens this project's implementation of an interface, or the peer's, on an empty directory. */
    public interface Side<T extends Closeable> {
        T open(Path directory) throws IOException, InterruptedException;
    }

    /** A peer, whose name includes the interface, as the table shows it. */
    public record Peer<T extends Closeable>(String name, Side<T> side) {}

    /** Executes a number of operations, and throws if one fails. */
    public interface Job<T> {
        void run(T target, int count) throws IOException, InterruptedException;
    }

    /**
     * One kind of operation. It may use the data of the rows before it.
     *
     * @param divisor the number of keys per operation, to shorten the rows of slow operations
     */
    public record Row<T>(String name, int divisor, Job<T> job) {
        int count(int size) {
            return Math.max(1, size / divisor);
        }
    }

    /** @param arguments the command line, whose only argument is the smaller size */
    public Survey(String[] arguments) {
        keys = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 100_000;
    }

    /** Returns the two sizes. */
    public List<Integer> sizes() {
        return List.of(keys, Math.multiplyExact(keys, GROWTH));
    }

    /** Returns the numbers of operations with which the rows of some tables will run. */
    public <T> List<Integer> counts(List<List<Row<T>>> tables) {
        return tables.stream()
                .flatMap(List::stream)
                .flatMap(row -> sizes().stream().map(row::count))
                .distinct()
                .toList();
    }

    public void printHeader() {
        System.out.printf(
                Locale.ROOT,
                "| interface; peer | operation | per second, %,d keys | ÷ peer | %,d keys | ÷ peer | growth of the cost |%n"
                        + "|---|---|---:|---:|---:|---:|---:|%n",
                sizes().get(0),
                sizes().get(1));
    }

    /** Measures both sides of an interface, one after the other, and prints its rows. */
    public <T extends Closeable> void compare(String name, Side<T> ours, Side<T> peer, List<Row<T>> rows)
            throws IOException, InterruptedException {
        compare(ours, List.of(new Peer<>(name, peer)), rows);
    }

    /** Measures our side once, and prints its rows beside each peer. */
    public <T extends Closeable> void compare(Side<T> ours, List<Peer<T>> peers, List<Row<T>> rows)
            throws IOException, InterruptedException {
        System.err.println(peers.getFirst().name());
        double[][] own = rates(ours, rows);
        for (Peer<T> peer : peers) {
            print(peer.name(), rows, own, rates(peer.side(), rows));
        }
    }

    private static void print(String name, List<? extends Row<?>> rows, double[][] own, double[][] theirs) {
        for (int row = 0; row < rows.size(); row++) {
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %s | %s | %.2f | %s | %.2f | %.1f |%n",
                    row == 0 ? name : "",
                    rows.get(row).name(),
                    Numbers.rate(OptionalDouble.of(own[row][0])),
                    own[row][0] / theirs[row][0],
                    Numbers.rate(OptionalDouble.of(own[row][1])),
                    own[row][1] / theirs[row][1],
                    own[row][0] / own[row][1]);
        }
    }

    /** Returns the operations per second by row and size. The first pass is a warm-up, which the second overwrites. */
    private <T extends Closeable> double[][] rates(Side<T> side, List<Row<T>> rows)
            throws IOException, InterruptedException {
        double[][] rates = new double[rows.size()][sizes().size()];
        try (ScratchDirectory scratch = ScratchDirectory.in(parent, "survey");
                T target = side.open(scratch.path())) {
            for (int size : new int[] {0, 0, 1}) {
                for (int row = 0; row < rows.size(); row++) {
                    int count = rows.get(row).count(sizes().get(size));
                    long start = System.nanoTime();
                    rows.get(row).job().run(target, count);
                    rates[row][size] = count * 1e9 / (System.nanoTime() - start);
                }
            }
        }
        return rates;
    }

    /** Fails the survey after a wrong result. */
    public static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalStateException(problem);
        }
    }
}
