package kvstore.directory;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import kvstore.StoreOptions;
import kvstore.TimeSource;
import kvstore.io.Disk;

/**
 * Empty files such as {@code CLOCK.1766461495123}, with which readers raise the bound of the {@link ClockFile}. A reader
 * cannot replace that file without the lock, which would exclude other readers. Creating a name needs no lock, and cannot
 * lower the bound. The next writer moves the highest mark into the file.
 */
public final class ClockMarks {
    private static final String PREFIX = FileNames.CLOCK + ".";
    private static final Pattern NAME = Pattern.compile(Pattern.quote(PREFIX) + "[0-9]{1,18}");

    private ClockMarks() {}

    /** Returns options with which a read-only store leaves a mark in its directory before it reports a key as expired. */
    public static StoreOptions leftIn(Path directory, StoreOptions options) {
        return options.withTimeSource(new Marking(options.timeSource(), options.disk(), directory));
    }

    public static List<String> names(Disk disk, Path directory) throws IOException {
        return disk.list(directory).stream()
                .filter(name -> name.startsWith(PREFIX) && NAME.matcher(name).matches())
                .toList();
    }

    public static void delete(Disk disk, Path directory, List<String> marks) throws IOException {
        for (String mark : marks) {
            disk.delete(directory.resolve(mark));
        }
    }

    /** Returns the file with a bound that is at least as high as each of the marks. */
    public static ClockFile raise(ClockFile file, List<String> marks) {
        long highest = 0;
        for (String mark : marks) {
            highest = Math.max(highest, Long.parseLong(mark.substring(PREFIX.length())));
        }
        return highest > file.millis() ? new ClockFile(highest, 0, file.lagMillis(), file.leadMillis()) : file;
    }

    /** The clocks of a reader, with the real disk, which the engine of a read-only store does not have. */
    public record Marking(TimeSource source, Disk disk, Path directory) implements TimeSource {
        public void mark(long boundMillis) throws IOException {
            try {
                disk.create(directory.resolve(PREFIX + boundMillis)).close();
            } catch (FileAlreadyExistsException e) {
                // Another reader has found the same deadline.
            }
            disk.forceDirectory(directory);
        }

        @Override
        public long wallMillis() {
            return source.wallMillis();
        }

        @Override
        public long steadyNanos() {
            return source.steadyNanos();
        }

        @Override
        public long steadyMillis() {
            return source.steadyMillis();
        }

        @Override
        public long suspendedMillis() {
            return source.suspendedMillis();
        }

        @Override
        public void sleep(long millis) {
            source.sleep(millis);
        }
    }
}
