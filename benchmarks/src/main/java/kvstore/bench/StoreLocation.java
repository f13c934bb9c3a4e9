package kvstore.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.bench.process.MachineInfo;
import org.jspecify.annotations.Nullable;

/** Chooses the directory in which benchmarks create their stores, and thus the disk that they measure. */
public final class StoreLocation {
    /** The description of the option {@code --in}. */
    public static final String HELP =
            "Directory for the temporary stores; its disk is measured. Default: TMPDIR, or else"
                    + " a temporary directory that is not a RAM disk.";

    private static final String JAVA_DEFAULT = "/tmp";

    private StoreLocation() {}

    /**
     * Returns the directory that the user chose, or else a temporary directory, on a disk if possible.
     *
     * @param option the value of {@code --in}
     * @param variable the value of {@code TMPDIR}, which Java ignores on Linux
     * @throws IllegalArgumentException if the directory is not writable and cannot be created
     */
    public static Path choose(@Nullable Path option, @Nullable String variable) throws IOException {
        if (option != null) {
            return checked("--in", option);
        }
        String property = System.getProperty("kvstore.bench.directory", System.getProperty("java.io.tmpdir"));
        if (!property.equals(JAVA_DEFAULT)) {
            return checked("java.io.tmpdir", Path.of(property));
        }
        if (variable != null && !variable.isEmpty() && !variable.equals(JAVA_DEFAULT)) {
            return checked("TMPDIR", Path.of(variable));
        }
        return checked(
                "--in",
                firstOnDisk(List.of(
                        Path.of(JAVA_DEFAULT), Path.of("/var/tmp"), Path.of("").toAbsolutePath())));
    }

    /** Returns the first writable directory that is not on a RAM disk, or else the first candidate. */
    static Path firstOnDisk(List<Path> candidates) throws IOException {
        for (Path candidate : candidates) {
            if (Files.isWritable(candidate)
                    && !MachineInfo.isRamDisk(Files.getFileStore(candidate).type())) {
                return candidate;
            }
        }
        return candidates.get(0);
    }

    private static Path checked(String source, Path directory) {
        OutputPaths.directory(source, directory);
        return directory;
    }
}
