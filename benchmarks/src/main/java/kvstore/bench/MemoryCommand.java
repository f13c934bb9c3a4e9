package kvstore.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import kvstore.bench.memory.LongFill;
import kvstore.bench.memory.MemoryReport;
import kvstore.bench.memory.MemorySection;
import kvstore.bench.memory.PauseLog;
import kvstore.bench.process.ChildJob;
import kvstore.bench.process.ChildJvm;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.Measurements;
import kvstore.bench.process.StoreRound;
import kvstore.bench.store.SubjectProvider;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Workload;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kv bench memory}: measures memory use and write pauses during a long fill. */
@Command(
        name = "memory",
        mixinStandardHelpOptions = true,
        description = {
            "Fills a store with many entries in random order, once in a small heap and once in a larger one; shows how much"
                    + " memory was resident, and the longest pauses. In the small heap everything is read again, too.",
            "Default stores: lsm, leveled and rocksdb."
        })
final class MemoryCommand implements Callable<Integer> {
    private static final List<String> DEFAULT_STORES = List.of("lsm", "leveled", "rocksdb");

    @Mixin
    CommonOptions common = new CommonOptions();

    @Option(names = "--num", paramLabel = "N", description = "How many entries. Default ${DEFAULT-VALUE}.")
    long count = 10_000_000;

    @Option(
            names = "--gigabytes",
            paramLabel = "GB",
            description = "Instead of --num: as many entries as have so many gigabytes of keys and values together.")
    @Nullable
    Integer gigabytes;

    @Option(names = "--no-pauses", description = "Only the fill in the small heap, for the memory.")
    boolean withoutPauses;

    @Option(names = "--value-size", paramLabel = "B", description = "Bytes of a value. Default ${DEFAULT-VALUE}.")
    int valueBytes = 100;

    @Option(
            names = "--small-heap",
            split = " ",
            paramLabel = "ARGS",
            description =
                    "Default -Xmx512m, and that no more than a fifth of the heap is kept free: -XX:MinHeapFreeRatio=10"
                            + " -XX:MaxHeapFreeRatio=20. As Java comes, it takes two fifths beyond what is in use.")
    List<String> smallHeap = List.of("-Xmx512m", "-XX:MinHeapFreeRatio=10", "-XX:MaxHeapFreeRatio=20");

    @Option(names = "--large-heap", split = " ", paramLabel = "ARGS", description = "Default -Xmx1g.")
    List<String> largeHeap = List.of("-Xmx1g");

    @Option(
            names = "--limit",
            paramLabel = "S",
            description = "A fill that takes more seconds than this is given up. Default ${DEFAULT-VALUE}.")
    long limit = 300;

    /** Runs the fills and returns exit status 1 if one failed. */
    @Override
    public Integer call() throws IOException {
        common.check(ReportDirectory.MEMORY, null);
        CommonOptions.requireWithin("--num", count, 1, 1_000_000_000);
        CommonOptions.requireWithin("--value-size", valueBytes, 0, 64 * CommonOptions.MIB);
        if (gigabytes != null) {
            CommonOptions.requireWithin("--gigabytes", gigabytes, 1, 1_000_000);
            count = gigabytes * 1_000_000_000L / (Keys.BYTES + valueBytes);
        }
        CommonOptions.requireWithin("--limit", limit, 1, 86_400);
        ChildJvm.requireStarting("--small-heap", smallHeap);
        ChildJvm.requireStarting("--large-heap", largeHeap);
        Plan plan = common.plan(List.of(Workload.FILLRANDOM), count, valueBytes, 1, limit);
        MachineInfo machine = MachineInfo.look(common.directory());
        machine.ramDiskWarning().ifPresent(warning -> common.progress().accept("warning: " + warning));
        Map<String, MemoryReport.Found> stores = new LinkedHashMap<>();
        for (SubjectProvider provider : common.providers(DEFAULT_STORES)) {
            List<String> failures = new ArrayList<>();
            Measurements memory = fill(provider, plan, smallHeap, failures);
            Measurements pauses = withoutPauses ? Measurements.empty() : fill(provider, plan, largeHeap, failures);
            stores.put(provider.name(), new MemoryReport.Found(memory.metrics(), pauses.metrics(), failures));
        }
        MemoryReport report = new MemoryReport(
                common.command(), machine, plan, smallHeap, withoutPauses ? List.of() : largeHeap, stores);
        common.finish(MemorySection.of(report), ReportDirectory.MEMORY, report, null);
        return stores.values().stream().allMatch(found -> found.failures().isEmpty()) ? 0 : 1;
    }

    private Measurements fill(SubjectProvider provider, Plan plan, List<String> heap, List<String> failures)
            throws IOException {
        common.progress().accept("filling " + provider.name() + " with " + String.join(" ", heap));
        StoreRound turn = StoreRound.take(common.directory(), provider.name(), (own, into) -> {
            Path log = own.resolve("pauses.log");
            List<String> java = new ArrayList<>(heap);
            java.addAll(List.of(ChildJob.EXIT_WITHOUT_MEMORY, PauseLog.argument(log)));
            new ChildJob(heap.equals(smallHeap) ? "read" : "fill", provider, plan, own)
                    .run(LongFill.class, java, into, limit);
            PauseLog.read(log).addTo(into);
        });
        if (turn.failed()) {
            common.progress().accept("failed: " + turn.failure());
            failures.add(String.join(" ", heap) + ": " + turn.failure());
        }
        return turn.measured();
    }
}
