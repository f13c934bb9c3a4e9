package kvstore.io.internal;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Operating system detection, for the few places that depend on it. */
public final class OperatingSystem {
    private OperatingSystem() {}

    public static boolean isLinux() {
        return "Linux".equals(System.getProperty("os.name"));
    }

    /**
     * Returns how long the machine has been suspended, or 0 if that is unknown. Only Linux reports it: its uptime
     * includes that time, and its monotonic clock does not.
     */
    public static long suspendedMillis() {
        try {
            String seconds = Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0];
            return (long) (Double.parseDouble(seconds) * 1000) - TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        } catch (IOException | NumberFormatException notLinux) {
            return 0;
        }
    }

    public static boolean isWindows() {
        return File.separatorChar == '\\';
    }
}
