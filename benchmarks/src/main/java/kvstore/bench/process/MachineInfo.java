package kvstore.bench.process;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A description of the benchmark machine. It contains no host name or path. */
public record MachineInfo(
        String processor, int cores, long memoryBytes, String system, String fileSystem, String java, double load) {
    /**
     * Inspects the current machine.
     *
     * @param directory the parent directory of the stores; created if missing
     */
    public static MachineInfo look(Path directory) throws IOException {
        Path existing = Files.createDirectories(directory);
        com.sun.management.OperatingSystemMXBean system =
                (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        return new MachineInfo(
                processorName(),
                system.getAvailableProcessors(),
                system.getTotalMemorySize(),
                system.getName() + " " + system.getVersion().replaceAll("-.*", ""),
                Files.getFileStore(existing).type(),
                System.getProperty("java.vm.name") + " " + System.getProperty("java.runtime.version"),
                loadAverage(system.getSystemLoadAverage()));
    }

    /** Prefers the load that {@code benchmarks/publish} has sampled, because the system's includes the previous benchmark. */
    private static double loadAverage(double ofLastMinute) {
        String sampled = System.getProperty("kvstore.bench.load", "");
        return sampled.isEmpty() ? ofLastMinute : Double.parseDouble(sampled);
    }

    /** Whether the load average exceeded half the number of cores. */
    public boolean busy() {
        return load > cores * 0.5;
    }

    /** Whether a file system of this type keeps its files only in memory. */
    public static boolean isRamDisk(String fileSystem) {
        return fileSystem.equals("tmpfs") || fileSystem.equals("ramfs");
    }

    /** Returns a warning with a suggested action if the stores were not on a disk. */
    public Optional<String> ramDiskWarning() {
        return isRamDisk(fileSystem)
                ? Optional.of("the stores were on a RAM disk (" + fileSystem
                        + "), where an fsync costs nothing: choose a directory on a disk with --in DIR.")
                : Optional.empty();
    }

    /** Returns the warnings for a report in Markdown, or an empty string. */
    public String warning() {
        return (busy() ? " **The machine was busy, so these results may be unreliable.**" : "")
                + ramDiskWarning().map(warning -> " **Warning:** " + warning).orElse("");
    }

    public String describe() {
        return String.format(
                Locale.ROOT,
                "%s, %d cores, %.1f GiB of memory, %s, %s; %s; load average before the run %.1f",
                processor,
                cores,
                (double) memoryBytes / (1 << 30),
                system,
                fileSystem,
                java,
                load);
    }

    private static String processorName() throws IOException {
        Path info = Path.of("/proc/cpuinfo");
        List<String> lines = Files.isReadable(info) ? Files.readAllLines(info) : List.of();
        return lines.stream()
                .filter(line -> line.startsWith("model name"))
                .map(line -> line.substring(line.indexOf(':') + 1).trim())
                .findFirst()
                .orElse(System.getProperty("os.arch"));
    }
}
