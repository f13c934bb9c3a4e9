package kvstore.bench.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the CPU time and context switches of other processes, from Linux's per-thread scheduler statistics. JIT
 * compiler threads are counted separately, because they stay busy for minutes if several JVMs share few cores. A thread
 * that exits during the measurement is not counted.
 */
public final class CpuMeter {
    private static final ThreadStats NOT_STARTED = new ThreadStats(false, 0, 0);

    private final List<Path> processes;
    private final Map<String, ThreadStats> atStart = new HashMap<>();
    private final long startNanos = System.nanoTime();

    /**
     * The usage during an interval. Only {@code compilerNanos} includes compiler threads.
     *
     * @param cpuNanos the CPU time of all processes
     * @param busiestNanos the CPU time of the process that used the most
     */
    public record Usage(long elapsedNanos, long cpuNanos, long busiestNanos, long compilerNanos, long switches) {}

    private record ThreadStats(boolean compiler, long nanos, long switches) {}

    /** @param processes their directories in {@code /proc} */
    CpuMeter(List<Path> processes) throws IOException {
        this.processes = processes;
        for (Path process : processes) {
            atStart.putAll(threadsOf(process));
        }
    }

    public static CpuMeter start(List<ProcessHandle> processes) throws IOException {
        return new CpuMeter(processes.stream().map(CpuMeter::directoryOf).toList());
    }

    /** Returns the thread IDs of a JVM's compilers. */
    public static List<String> compilerThreads(ProcessHandle process) throws IOException {
        return threadsOf(directoryOf(process)).entrySet().stream()
                .filter(thread -> thread.getValue().compiler)
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns the usage since the start.
     *
     * @throws IOException if a process has exited
     */
    public Usage read() throws IOException {
        long elapsedNanos = System.nanoTime() - startNanos;
        long cpuNanos = 0;
        long busiestNanos = 0;
        long compilerNanos = 0;
        long switches = 0;
        for (Path process : processes) {
            long processNanos = 0;
            for (var thread : threadsOf(process).entrySet()) {
                ThreadStats before = atStart.getOrDefault(thread.getKey(), NOT_STARTED);
                ThreadStats now = thread.getValue();
                if (now.compiler) {
                    compilerNanos += now.nanos - before.nanos;
                } else {
                    processNanos += now.nanos - before.nanos;
                    switches += now.switches - before.switches;
                }
            }
            cpuNanos += processNanos;
            busiestNanos = Math.max(busiestNanos, processNanos);
        }
        return new Usage(elapsedNanos, cpuNanos, busiestNanos, compilerNanos, switches);
    }

    private static Path directoryOf(ProcessHandle process) {
        return Path.of("/proc", Long.toString(process.pid()));
    }

    private static Map<String, ThreadStats> threadsOf(Path process) throws IOException {
        Map<String, ThreadStats> threads = new HashMap<>();
        try (DirectoryStream<Path> tasks = Files.newDirectoryStream(process.resolve("task"))) {
            for (Path task : tasks) {
                try {
                    threads.put(String.valueOf(task.getFileName()), statsOf(task));
                } catch (IOException e) {
                    if (Files.exists(task)) { // otherwise the thread has just exited
                        throw e;
                    }
                }
            }
        }
        return threads;
    }

    private static ThreadStats statsOf(Path task) throws IOException {
        String name = Files.readString(task.resolve("comm"), StandardCharsets.ISO_8859_1);
        String[] fields = Files.readString(task.resolve("schedstat")).strip().split(" ", -1);
        boolean compiler = name.startsWith("C1 Compiler") || name.startsWith("C2 Compiler");
        return new ThreadStats(compiler, Long.parseLong(fields[0]), Long.parseLong(fields[2]));
    }
}
