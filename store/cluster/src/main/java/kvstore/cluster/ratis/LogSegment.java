package kvstore.cluster.ratis;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.io.Disk;

/**
 * A segment file of a Raft log. Ratis appends to the newest segment; when it is full or the term changes, Ratis fsyncs
 * and renames it, and starts a new one.
 *
 * @param first the index of its first entry
 * @param last the index of its last entry; {@link #OPEN} while Ratis writes to it
 */
record LogSegment(Path path, long first, long last) {
    static final long OPEN = Long.MAX_VALUE;

    private static final Pattern NAME = Pattern.compile("log_(?:inprogress_([0-9]{1,18})|([0-9]{1,18})-([0-9]{1,18}))");

    /** Returns the segments in a directory, in index order. */
    static List<LogSegment> in(Path directory, Disk disk) throws IOException {
        List<LogSegment> segments = new ArrayList<>();
        for (String name : disk.list(directory)) {
            Matcher parts = NAME.matcher(name);
            if (parts.matches()) {
                segments.add(
                        parts.group(1) == null
                                ? new LogSegment(directory.resolve(name), number(parts, 2), number(parts, 3))
                                : new LogSegment(directory.resolve(name), number(parts, 1), OPEN));
            }
        }
        segments.sort(Comparator.comparingLong(LogSegment::first));
        return segments;
    }

    private static long number(Matcher parts, int group) {
        return Long.parseLong(parts.group(group));
    }

    /** Returns the file size, or 0 if Ratis has since renamed or deleted the file. */
    long bytes(Disk disk) throws IOException {
        try {
            return disk.size(path);
        } catch (NoSuchFileException gone) {
            return 0;
        }
    }

    boolean isOpen() {
        return last == OPEN;
    }
}
