package kvstore.bench;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import kvstore.bench.report.ShellWords;
import kvstore.bench.store.SubjectProvider;
import kvstore.bench.store.Subjects;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Workload;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options shared by all benchmark commands. */
public final class CommonOptions {
    static final long MIB = 1 << 20;

    @Option(
            names = {"--engines", "--stores"},
            split = ",",
            paramLabel = "NAME",
            description = "Which stores; \"all\" for all there are. Default: see the command.")
    List<String> stores = List.of();

    @Option(names = "--memtable", paramLabel = "MIB", description = "Default ${DEFAULT-VALUE}.")
    int memtable;

    @Option(
            names = "--cache",
            paramLabel = "MIB",
            description = "For stores that have a cache. Default ${DEFAULT-VALUE}.")
    int cache;

    @Option(names = "--seed", paramLabel = "N", description = "Which keys and values. Default ${DEFAULT-VALUE}.")
    long seed = 20_260_101;

    @Option(names = "--in", paramLabel = "DIR", description = StoreLocation.HELP)
    @Nullable
    Path in;

    @Option(names = "--report", paramLabel = "DIR", description = "Writes the pages there, as text, JSON and HTML.")
    @Nullable
    Path report;

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    /** Uses the default sizes for benchmarks whose data fits in the cache. */
    CommonOptions() {
        this(64, 256);
    }

    CommonOptions(int memtable, int cache) {
        this.memtable = memtable;
        this.cache = cache;
    }

    /**
     * Validates the options and output paths before the benchmark starts.
     *
     * @param file the name of the results file in the report directory, if there is one
     * @param readme the page to insert the table into, or null
     */
    void check(String file, @Nullable Path readme) throws IOException {
        BenchCommand.requireNothingBefore(spec);
        requireWithin("--memtable", memtable, 1, 1024);
        requireWithin("--cache", cache, 0, 1 << 20);
        Set<String> named = new HashSet<>();
        for (String store : stores) {
            if (!named.add(store)) {
                throw new IllegalArgumentException(
                        "--stores has '" + store + "' twice; each is measured once in a round");
            }
        }
        var _ = directory();
        if (report != null) {
            new ReportDirectory(report).check(file, readme);
        } else if (readme != null) {
            throw new IllegalArgumentException("--readme needs --report DIR, which stores the results for the table");
        }
    }

    /** Returns the parent directory of the stores, after validating it. */
    Path directory() throws IOException {
        return StoreLocation.choose(in, System.getenv("TMPDIR"));
    }

    /** @param defaults the default stores if none is named; unavailable ones are skipped */
    List<SubjectProvider> providers(List<String> defaults) {
        if (stores.equals(List.of("all"))) {
            return Subjects.all();
        }
        if (stores.contains("all")) {
            throw new IllegalArgumentException("--stores all stands alone: it means every store there is");
        }
        if (stores.isEmpty()) {
            return Subjects.all().stream()
                    .filter(provider -> defaults.contains(provider.name()))
                    .toList();
        }
        return stores.stream().map(Subjects::named).toList();
    }

    /** Creates a plan with the memtable size, cache size and seed of these options. */
    Plan plan(List<Workload> workloads, long count, int valueBytes, int threads, long seconds) {
        return new Plan(workloads, count, valueBytes, threads, memtable * MIB, cache * MIB, seconds, seed);
    }

    /** Returns the command line as typed. */
    String command() {
        return ShellWords.join(
                spec.root().name(), spec.root().commandLine().getParseResult().originalArgs());
    }

    /** Returns whether an option was given on the command line. */
    boolean isTyped(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    void show(String page) {
        spec.commandLine().getOut().print(page);
        spec.commandLine().getOut().flush();
    }

    /** Returns a consumer that prints progress lines to standard error. */
    Consumer<String> progress() {
        PrintWriter err = spec.commandLine().getErr();
        return line -> {
            err.println(line);
            err.flush();
        };
    }

    /** Prints the results. With {@code --report}, also saves them and regenerates the report pages. */
    void finish(String page, String file, Object measured, @Nullable Path readme) throws IOException {
        show(page);
        if (report != null) {
            ReportDirectory pages = new ReportDirectory(report);
            pages.save(file, measured);
            pages.render(readme);
        }
    }

    /** Throws {@link IllegalArgumentException} if an option's value is out of range. */
    public static void requireWithin(String option, long number, long least, long most) {
        if (number < least || number > most) {
            throw new IllegalArgumentException(
                    String.format(Locale.ROOT, "%s is a number from %d to %d, not %d", option, least, most, number));
        }
    }
}
