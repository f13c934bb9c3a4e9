package kvstore.bench;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import kvstore.bench.growth.GrowthNotes;
import kvstore.bench.growth.GrowthPages;
import kvstore.bench.growth.GrowthReport;
import kvstore.bench.growth.GrowthRunner;
import kvstore.bench.growth.GrowthSettings;
import kvstore.bench.process.ChildJvm;
import kvstore.bench.store.Subjects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kv bench sizes}: measures how throughput drops as a store outgrows its cache. */
@Command(
        name = "sizes",
        mixinStandardHelpOptions = true,
        description = {
            "Shows how the speed of reading falls as a store grows, from a quarter of its cache to many times "
                    + "as much.",
            "At each step all entries are scanned once more, and checked. Default stores: leveled "
                    + "and rocksdb-bloom. With --report DIR, the text in DIR/sizes-notes.md stands below the plots."
        })
final class SizesCommand implements Callable<Integer> {
    private static final List<String> DEFAULT_STORES = List.of("leveled", Subjects.ROCKSDB_FILTERED);

    @Mixin
    CommonOptions common = new CommonOptions(16, 64);

    @Option(
            names = "--most",
            paramLabel = "TIMES",
            description = "How far the data grow, as a multiple of the cache. Default ${DEFAULT-VALUE}.")
    int mostTimes = 20;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "How long each workload is looked at, at each step. Default ${DEFAULT-VALUE}.")
    long seconds = 1;

    @Option(names = "--rounds", paramLabel = "R", description = "How often; medians are shown. Default 1.")
    int rounds = 1;

    @Option(
            names = "--limit",
            paramLabel = "S",
            description = "A step that takes more seconds than this is given up. Default ${DEFAULT-VALUE}.")
    long limit = 300;

    @Option(
            names = "--java",
            split = " ",
            paramLabel = "ARGS",
            description = "What each Java machine is started with. Default ${DEFAULT-VALUE}.")
    List<String> jvmArguments = List.of("-Xmx512m"); // a heap smaller than the data

    /** Runs the sweep and returns exit status 1 if a step failed with a wrong result or a timeout. */
    @Override
    public Integer call() throws IOException {
        common.check(ReportDirectory.SIZES, null);
        CommonOptions.requireWithin("--cache", common.cache, 1, 1 << 20);
        CommonOptions.requireWithin("--most", mostTimes, 1, 100);
        CommonOptions.requireWithin("--seconds", seconds, 1, 3600);
        CommonOptions.requireWithin("--rounds", rounds, 1, 100);
        CommonOptions.requireWithin("--limit", limit, 1, 86_400);
        ChildJvm.requireStarting("--java", jvmArguments);
        long cacheBytes = common.cache * CommonOptions.MIB;
        GrowthSettings settings = new GrowthSettings(
                mostTimes * cacheBytes, common.memtable * CommonOptions.MIB, cacheBytes, seconds, common.seed);
        GrowthReport report = new GrowthRunner(
                        settings,
                        common.providers(DEFAULT_STORES),
                        rounds,
                        jvmArguments,
                        limit,
                        common.directory(),
                        common.progress())
                .run(common.command());
        common.finish(new GrowthPages(report, GrowthNotes.parse("")).markdown(), ReportDirectory.SIZES, report, null);
        return report.gaps().isEmpty() ? 0 : 1;
    }
}
