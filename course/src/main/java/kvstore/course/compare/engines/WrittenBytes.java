package kvstore.course.compare.engines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The number of bytes that this process has submitted for writing to disk, that is, file pages dirtied by system calls
 * or through memory mappings. Linux only.
 */
final class WrittenBytes {
    private static final Path COUNTS = Path.of("/proc/self/io");
    private static final String FIELD = "write_bytes: ";
    private static final long UNKNOWN = -1;

    private WrittenBytes() {}

    /** Returns the count since the process started, or -1 if it is unavailable. */
    static long now() throws IOException {
        List<String> counts = Files.isReadable(COUNTS) ? Files.readAllLines(COUNTS) : List.of();
        return counts.stream()
                .filter(line -> line.startsWith(FIELD))
                .mapToLong(line -> Long.parseLong(line.substring(FIELD.length()).strip()))
                .findFirst()
                .orElse(UNKNOWN);
    }

    /** Returns the difference between two counts, or -1 if either is unavailable. */
    static long between(long before, long after) {
        return before == UNKNOWN || after == UNKNOWN ? UNKNOWN : after - before;
    }
}
