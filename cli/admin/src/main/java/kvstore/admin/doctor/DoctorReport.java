package kvstore.admin.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kvstore.StoreOptions;
import kvstore.cli.terminal.Environment;
import kvstore.directory.FileNames;
import kvstore.io.RealDisk;

/**
 * The results of all {@code kv doctor} checks for one store directory.
 *
 * @param directory the directory as the user gave it
 * @param findings in display order
 */
public record DoctorReport(Path directory, List<Finding> findings) {
    /** The number of memtables in memory: one active, one being flushed, and one waiting for its flush. */
    private static final int MEMTABLES = 3;

    public DoctorReport {
        findings = List.copyOf(findings);
    }

    /**
     * Runs all checks.
     *
     * @param engine the engine for a new store
     * @param required whether an existing store must have this engine too
     * @param options the options with which the store would be opened
     */
    public static DoctorReport of(
            Environment environment, Path directory, String engine, boolean required, StoreOptions options)
            throws IOException {
        DirectoryCheck check = new DirectoryCheck(directory, engine, required);
        String opened = check.owner().orElse(engine);
        List<Finding> findings = new ArrayList<>(JavaCheck.look().findings(memoryOf(opened, options)));
        findings.addAll(TerminalCheck.look(environment).findings());
        List<Finding> ofDirectory = check.findings();
        findings.addAll(ofDirectory);
        findings.addAll(AccessCheck.findings(directory));
        List<String> files = files(directory);
        if (files.contains(FileNames.STORE)) {
            ClockCheck.finding(directory, options).ifPresent(findings::add);
        }
        findings.addAll(new TablesCheck(files, opened, options.tables().compression()).findings());
        Optional<Path> there = check.existing().filter(Files::isDirectory);
        if (there.isPresent()) {
            DiskCheck disk = DiskCheck.look(there.get());
            findings.add(disk.fileSystem());
            findings.add(disk.space(storeBytes(directory, files)));
            if (isUsable(ofDirectory)) {
                findings.add(disk.force(RealDisk.instance(), there.get()));
            }
        }
        return new DoctorReport(directory, findings);
    }

    /** Returns the highest severity among the findings. */
    public Severity worst() {
        return findings.stream()
                .map(Finding::severity)
                .max(Comparator.naturalOrder())
                .orElse(Severity.FINE);
    }

    private static boolean isUsable(List<Finding> ofDirectory) {
        return ofDirectory.get(0).severity() != Severity.PROBLEM;
    }

    /**
     * Estimates an engine's memory use. Returns 0 for {@code map}, which keeps all data in memory and cannot be
     * estimated.
     */
    private static long memoryOf(String engine, StoreOptions options) {
        return switch (engine) {
            case "map" -> 0;
            case "leveled" -> MEMTABLES * options.memtableBytes() + options.blockCacheBytes();
            default -> MEMTABLES * options.memtableBytes();
        };
    }

    private static List<String> files(Path directory) throws IOException {
        return Files.isDirectory(directory) && Files.isReadable(directory)
                ? RealDisk.instance().list(directory)
                : List.of();
    }

    /** Returns the total size of the store's files. An open store may delete files concurrently. */
    private static long storeBytes(Path directory, List<String> files) throws IOException {
        long bytes = 0;
        for (String name : files) {
            Path file = directory.resolve(name);
            bytes += FileNames.isData(name) && Files.exists(file) ? Files.size(file) : 0;
        }
        return bytes;
    }
}
