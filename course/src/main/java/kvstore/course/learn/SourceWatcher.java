package kvstore.course.learn;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Detects saved Java files by polling, which also works in the shared folders of containers and virtual machines. */
public final class SourceWatcher {
    private static final Duration INTERVAL = Duration.ofMillis(400);

    private final List<Path> directories;
    private Map<File, Stamp> seen;

    private record Stamp(long modified, long size) {}

    SourceWatcher(List<Path> directories) {
        this.directories = List.copyOf(directories);
        this.seen = scan();
    }

    /** Blocks until a source has changed since the previous call, and the editor has finished writing. */
    public void awaitChange() throws InterruptedException {
        while (!poll()) {
            Thread.sleep(INTERVAL.toMillis());
        }
        do {
            Thread.sleep(INTERVAL.toMillis());
        } while (poll());
    }

    /** Returns whether a source was added, changed or removed since the previous poll. */
    boolean poll() {
        Map<File, Stamp> before = seen;
        seen = scan();
        return !seen.equals(before);
    }

    private Map<File, Stamp> scan() {
        Map<File, Stamp> stamps = new HashMap<>();
        directories.forEach(directory -> collect(directory.toFile(), stamps));
        return stamps;
    }

    /** Uses {@link File}, which tolerates files that an editor removes during the scan. */
    private static void collect(File file, Map<File, Stamp> stamps) {
        if (LastFailure.FILES
                .matcher(file.getPath().replace(File.separatorChar, '/'))
                .matches()) {
            return; // the check itself writes it
        }
        if (file.getName().endsWith(".java") && !file.getName().startsWith(".")) {
            stamps.put(file, new Stamp(file.lastModified(), file.length()));
            return;
        }
        for (File child : Objects.requireNonNullElse(file.listFiles(), new File[0])) {
            collect(child, stamps);
        }
    }
}
