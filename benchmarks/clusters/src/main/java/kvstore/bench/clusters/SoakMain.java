package kvstore.bench.clusters;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.bench.process.Jcmd;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.Program;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.report.Provenance;
import kvstore.bench.report.Trends;
import kvstore.bench.workload.Threads;
import kvstore.net.KvClient;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * {@code benchmarks/run soak [MINUTES] [SVG]}: runs a {@link MixedLoad} and backups on three nodes. Prints a Markdown
 * table, plots the samples, and exits with status 3 if the use of any resource keeps growing.
 */
public final class SoakMain {
    private static final int THREADS = 16;
    private static final int FIRST_HTTP_PORT = 19_201;
    private static final int SAMPLES_PER_MINUTE = 6;
    private static final Duration INTERVAL = Duration.ofMinutes(1).dividedBy(SAMPLES_PER_MINUTE);
    private static final double MEBIBYTE = 1 << 20;

    private final LaunchedCluster cluster;
    private final MixedLoad load;
    private final Recorder latencies = new Recorder(3);
    private final Trends trends;
    private final CountDownLatch finished = new CountDownLatch(1);

    /** The nodes' heaps after their last full collection, because garbage could hide a leak. Set by the sampler. */
    private long liveHeapBytes;

    private SoakMain(LaunchedCluster cluster, MixedLoad load, Trends trends) {
        this.trends = trends;
        this.cluster = cluster;
        this.load = load;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length > 2 || (arguments.length > 0 && !arguments[0].matches("[1-9]\\d{0,3}"))) {
            System.err.println("usage: benchmarks/run soak [MINUTES] [SVG], with 1 to 9999 minutes");
            System.exit(2);
        }
        int minutes = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 60;
        Path parent = Path.of(System.getProperty("kvstore.bench.directory"));
        Path plot = arguments.length > 1 ? Path.of(arguments[1]) : parent.resolve("soak.svg");
        MachineInfo machine = MachineInfo.look(parent);
        Trends trends = new Trends(INTERVAL);
        try (ScratchDirectory scratch = ScratchDirectory.in(parent, "soak");
                LaunchedCluster cluster = new LaunchedCluster(scratch.path().resolve("nodes"));
                JetcdLoad etcd = new JetcdLoad(cluster.startWithEtcd("--http-port=" + FIRST_HTTP_PORT));
                KvClient own = KvClient.connect(cluster.address())) {
            new SoakMain(cluster, new MixedLoad(etcd, own), trends)
                    .run(minutes, scratch.path().resolve("backups"));
        } finally {
            Files.writeString(plot, trends.svg());
            System.err.println("the plots are in " + plot);
        }
        System.out.print(trends.markdown(Provenance.of(machine, "benchmarks/run soak " + minutes)));
        if (!trends.growing().isEmpty()) {
            System.out.println("\n**Still growing: " + String.join("; ", trends.growing()) + ".**");
            System.exit(3);
        }
    }

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    private void run(int minutes, Path backups) throws IOException, InterruptedException {
        List<Callable<Boolean>> tasks = new ArrayList<>();
        IntStream.range(0, THREADS)
                .forEach(thread -> tasks.add(every(Duration.ZERO, () -> {
                    long began = System.nanoTime();
                    load.runOne(thread);
                    latencies.recordValue(System.nanoTime() - began);
                })));
        tasks.add(every(Duration.ofMinutes(1), load::compact));
        tasks.add(every(
                Duration.ofMinutes(2),
                () -> Program.kv("backup", backups.toString(), "--keep=2", "--connect", cluster.address())
                        .output()));
        tasks.add(every(INTERVAL, () -> {
            sample();
            if (trends.samples() == minutes * SAMPLES_PER_MINUTE) {
                finished.countDown();
            }
        }));
        var _ = Threads.together(tasks);
        load.verify();
    }

    /** Returns a task that repeats a step at a fixed rate. Its failure ends all tasks. */
    private Callable<Boolean> every(Duration period, Step step) {
        return () -> {
            try {
                long due = System.nanoTime() + period.toNanos();
                for (; !finished.await(due - System.nanoTime(), TimeUnit.NANOSECONDS); due += period.toNanos()) {
                    step.run();
                }
                return true;
            } finally {
                finished.countDown();
            }
        };
    }

    private void sample() throws IOException, InterruptedException {
        Histogram interval = latencies.getIntervalHistogram();
        List<String> metrics = new ArrayList<>();
        for (int node = 0; node < LaunchedCluster.NODES; node++) {
            try (InputStream page = URI.create("http://127.0.0.1:" + (FIRST_HTTP_PORT + node) + "/metrics")
                    .toURL()
                    .openStream()) {
                new String(page.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(metrics::add);
            }
        }
        if (trends.samples() % SAMPLES_PER_MINUTE == 0) { // rarely, because the pauses add to the latency
            liveHeapBytes = 0;
            for (ProcessHandle node : cluster.processes()) {
                liveHeapBytes += Jcmd.liveHeapBytes(node);
            }
        }
        trends.addRate("operations/s", (double) interval.getTotalCount() / INTERVAL.toSeconds());
        trends.addCost("p99 latency, ms", interval.getValueAtPercentile(99) / 1e6);
        trends.addCost("live heap, MiB", liveHeapBytes / MEBIBYTE);
        trends.addCost("direct memory, MiB", sum(metrics, "jvm_buffer_pool_used_bytes{pool=\"direct\"}") / MEBIBYTE);
        trends.addCost("resident memory, MiB", Measurement.memoryMebibytes(cluster.processes()));
        trends.addCost("threads", sum(metrics, "jvm_threads_current"));
        trends.addCost("file descriptors", (double) fileDescriptors());
        trends.addCost("disk, MiB", cluster.diskBytes() / MEBIBYTE);
        System.err.println(trends.latest());
    }

    private static double sum(List<String> metrics, String name) throws IOException {
        return metrics.stream()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> Double.valueOf(line.substring(name.length())))
                .reduce(Double::sum)
                .orElseThrow(() -> new IOException("the nodes do not export " + name));
    }

    private long fileDescriptors() throws IOException {
        long count = 0;
        for (ProcessHandle node : cluster.processes()) {
            try (Stream<Path> open = Files.list(Path.of("/proc", Long.toString(node.pid()), "fd"))) {
                count += open.count();
            }
        }
        return count;
    }
}
