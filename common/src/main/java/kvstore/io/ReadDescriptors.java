package kvstore.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file descriptors that mapped files may hold for positional reads: an eighth of the process's limit, which is half
 * of what a server keeps free for its store. Thread-safe.
 */
final class ReadDescriptors {
    private static final int SHARE_OF_LIMIT = 8;
    private static final int DEFAULT_LIMIT = 1024;
    private static final Semaphore FREE = new Semaphore(processLimit() / SHARE_OF_LIMIT);

    private ReadDescriptors() {}

    static boolean areAvailable() {
        return FREE.availablePermits() > 0;
    }

    static boolean tryAcquire() {
        return FREE.tryAcquire();
    }

    static void release() {
        FREE.release();
    }

    /** Reads the limit from procfs, because the management API would load JMX into every embedded store. */
    private static int processLimit() {
        try {
            Matcher limit = Pattern.compile("Max open files +(\\d{1,9})")
                    .matcher(Files.readString(Path.of("/proc/self/limits")));
            return limit.find() ? Integer.parseInt(limit.group(1)) : DEFAULT_LIMIT;
        } catch (IOException noProcFileSystem) {
            return DEFAULT_LIMIT;
        }
    }
}
