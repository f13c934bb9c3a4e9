package kvstore.bench.clusters;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import kvstore.bench.process.AtExit;
import kvstore.bench.process.CpuMeter;

/**
 * Limits the CPU time of processes through cgroup v1, in new groups below this process's own. JIT compiler threads share
 * one group without a quota, so that unfinished compilation does not count as the cost of requests.
 *
 * <p><b>Lifecycle.</b> Closing removes the groups. The processes must have exited by then.
 */
final class CpuQuotas implements Closeable {
    /** A throttled process pauses until its next period. The default of 100 ms would leave its peers idle. */
    private static final long PERIOD_MICROS = 20_000;

    private final Optional<Path> parent;
    private final Deque<Path> groups = new ConcurrentLinkedDeque<>();
    private final Closeable removal = AtExit.closing(this::removeGroups);

    CpuQuotas() throws IOException {
        this.parent = Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .map(line -> line.split(":", 3))
                .filter(fields -> List.of(fields[1].split(",", -1)).contains("cpu"))
                .map(fields -> Path.of("/sys/fs/cgroup/cpu", fields[2]))
                .filter(own -> Files.isWritable(own) && Files.exists(own.resolve("cpu.cfs_quota_us")))
                .findFirst();
    }

    boolean areAvailable() {
        return parent.isPresent();
    }

    /** Limits each process to a number of cores, which may be a fraction. */
    void limit(List<ProcessHandle> processes, double cores) throws IOException {
        Path compilers = newGroup();
        for (ProcessHandle process : processes) {
            Path group = newGroup();
            Files.writeString(group.resolve("cpu.cfs_period_us"), Long.toString(PERIOD_MICROS));
            Files.writeString(group.resolve("cpu.cfs_quota_us"), Long.toString(Math.round(cores * PERIOD_MICROS)));
            Files.writeString(group.resolve("cgroup.procs"), Long.toString(process.pid()));
            for (String thread : CpuMeter.compilerThreads(process)) {
                Files.writeString(compilers.resolve("tasks"), thread);
            }
        }
    }

    private Path newGroup() throws IOException {
        Path group = Files.createTempDirectory(parent.orElseThrow(), "kv-bench-");
        groups.add(group);
        return group;
    }

    private void removeGroups() throws IOException {
        while (!groups.isEmpty()) {
            Files.delete(groups.remove());
        }
    }

    @Override
    public void close() throws IOException {
        removal.close();
    }
}
