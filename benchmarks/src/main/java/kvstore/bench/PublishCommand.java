package kvstore.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import kvstore.TableOptions;
import kvstore.bench.growth.GrowthReport;
import kvstore.bench.growth.GrowthRunner;
import kvstore.bench.growth.GrowthSettings;
import kvstore.bench.process.ExternalCpuLoad;
import kvstore.bench.process.LargePages;
import kvstore.bench.report.Provenance;
import kvstore.bench.sidebyside.MarkdownReport;
import kvstore.bench.sidebyside.ReadmeTable;
import kvstore.bench.sidebyside.Results;
import kvstore.bench.sidebyside.Runner;
import kvstore.bench.sidebyside.StoreColumns;
import kvstore.bench.store.SubjectProvider;
import kvstore.bench.store.Subjects;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Workload;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code benchmarks/run publish}: regenerates the results page and the README table. */
@Command(
        name = "publish",
        hidden = true, // only benchmarks/run has the other stores and supplies the page paths
        mixinStandardHelpOptions = true,
        description = "Measures everything that the documentation shows, and replaces its page of results.",
        footer = {
            "",
            "It refuses to publish if other programs use the processors. --quick tries it with few entries, and prints the page"
                    + " without publishing it."
        })
final class PublishCommand implements Callable<Integer> {
    private static final List<String> LARGE = List.of("leveled", Subjects.ROCKSDB_FILTERED);

    private static final String JAVA_FOR_LARGE = "-Xmx512m";
    private static final long STEP_LIMIT_SECONDS = 300;
    private static final int TIMES_CACHE = 5;

    /** As in db_bench. Blocks of random bytes would be stored uncompressed, so gets would not pay for decompression. */
    private static final int COMPRESSIBLE_PERCENT = 50;

    @Mixin
    CommonOptions common = new CommonOptions();

    @Option(names = "--page", paramLabel = "FILE", description = "The page of results, which is replaced.")
    @Nullable
    Path page;

    @Option(
            names = "--readme",
            paramLabel = "FILE",
            description = "A page that gets the short table, between its two marks.")
    @Nullable
    Path readme;

    @Option(names = "--parts", paramLabel = "FILE", description = "The section about the parts, which is included.")
    @Nullable
    Path parts;

    @Option(names = "--rounds", paramLabel = "R", description = "Rounds of leveled, RocksDB and LMDB. Default 3.")
    int rounds = 3;

    @Option(names = "--quick", description = "Try it: few entries, one round, and nothing is published.")
    boolean quick;

    @Override
    public Integer call() throws IOException {
        BenchCommand.requireNothingBefore(common.spec);
        CommonOptions.requireWithin("--rounds", rounds, 1, 100);
        if (!quick && page == null && readme == null) {
            throw new IllegalArgumentException(
                    "publish needs --page FILE or --readme FILE, or --quick to print the page");
        }
        if (readme != null) {
            ReadmeTable.requireMarks(Files.readString(readme));
        }
        String section = parts == null ? "" : Files.readString(parts);
        if (!quick) {
            ExternalCpuLoad.requireNone();
        }
        List<String> failures = new ArrayList<>();
        if (quick || page != null) {
            failures.addAll(publishPage(section).failures());
        }
        if (!quick && readme != null) {
            failures.addAll(publishTable(readme).failures());
        }
        return failures.isEmpty() ? 0 : 1;
    }

    /** Measures all stores and workloads without compression, so that every store does the same work. */
    private Results publishPage(String section) throws IOException {
        ExternalCpuLoad others = ExternalCpuLoad.since();
        Plan plan = plan(Workload.sideBySide());
        Results results = measure(plan, stores(), 1);
        if (!quick && rounds > 1) {
            results.addAll(measure(plan, headlineStores(), rounds - 1));
        }
        String text = ResultsPage.of(results, sizes(), Provenance.by("benchmarks/run publish"), section);
        common.show(text);
        if (!quick && page != null) {
            others.require();
            Files.writeString(page, text);
        }
        return results;
    }

    /** Measures the README table with the default compression. */
    private Results publishTable(Path file) throws IOException {
        ExternalCpuLoad others = ExternalCpuLoad.since();
        Plan plan = plan(ReadmeTable.WORKLOADS).with(TableOptions.DEFAULTS.compression(), COMPRESSIBLE_PERCENT, 0);
        Results results = measure(plan, headlineStores(), rounds);
        common.show(MarkdownReport.of(results, ""));
        others.require();
        String command = page == null ? "benchmarks/run readme" : "benchmarks/run publish";
        ReadmeTable table = new ReadmeTable(results, rounds + " rounds of " + Provenance.by(command));
        Files.writeString(file, table.putInto(Files.readString(file)));
        return results;
    }

    private Plan plan(List<Workload> workloads) {
        return common.plan(workloads, quick ? 100_000 : 1_000_000, 100, 1, quick ? 1 : 2);
    }

    private Results measure(Plan plan, List<SubjectProvider> stores, int times) throws IOException {
        return new Runner(plan, stores, times, LargePages.with("-Xmx1g"), common.directory())
                .run("benchmarks/run publish", common.progress());
    }

    private List<SubjectProvider> stores() {
        return common.providers(common.stores.isEmpty() ? List.copyOf(StoreColumns.KNOWN.keySet()) : List.of());
    }

    /** Returns the stores that are measured in more than one round. */
    private List<SubjectProvider> headlineStores() {
        return stores().stream()
                .filter(store -> ReadmeTable.STORES.contains(store.name()))
                .toList();
    }

    private GrowthReport sizes() throws IOException {
        long cacheBytes = (quick ? 1 : 64) * CommonOptions.MIB;
        long memtableBytes = (quick ? 1 : 16) * CommonOptions.MIB;
        GrowthSettings settings =
                new GrowthSettings(TIMES_CACHE * cacheBytes, memtableBytes, cacheBytes, 1, common.seed);
        List<SubjectProvider> providers = LARGE.stream()
                .filter(name ->
                        Subjects.all().stream().anyMatch(store -> store.name().equals(name)))
                .map(Subjects::named)
                .toList();
        return new GrowthRunner(
                        settings,
                        providers,
                        1,
                        List.of(JAVA_FOR_LARGE),
                        STEP_LIMIT_SECONDS,
                        common.directory(),
                        common.progress())
                .run("");
    }
}
