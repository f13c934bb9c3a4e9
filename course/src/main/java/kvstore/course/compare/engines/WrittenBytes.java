package kvstore.course.compare.engines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The operating system's counts of the bytes that this process has written. Linux only. */
enum WrittenBytes {
    /** The file pages that system calls or memory mappings have dirtied. */
    PAGES("write_bytes: "),

    /** The bytes passed to system calls. */
    CALLS("wchar: ");

    private static final Path COUNTS = Path.of("/proc/self/io");
    private static final long UNKNOWN = -1;

    private final String field;

    WrittenBytes(String field) {
        this.field = field;
    }

    /** Returns the count since the process started, or -1 if it is unavailable. */
    long now() throws IOException {
        List<String> counts = Files.isReadable(COUNTS) ? Files.readAllLines(COUNTS) : List.of();
        return counts.stream()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.substring(field.length()).strip()))
                .findFirst()
                .orElse(UNKNOWN);
    }

    /** Returns the growth since an earlier count, or -1 if that is unavailable. */
    long since(long before) throws IOException {
        return before == UNKNOWN ? UNKNOWN : now() - before;
    }
}
