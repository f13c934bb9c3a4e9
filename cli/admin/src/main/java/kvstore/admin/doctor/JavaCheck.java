package kvstore.admin.doctor;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.base.MemoryPlan;
import kvstore.cli.terminal.ByteSize;

/**
 * Checks the running JVM and the resources available to it.
 *
 * @param version such as {@code 25.0.3}
 * @param bits the address width that the JVM reports
 * @param heapBytes the maximum heap size
 * @param memoryBytes the memory that the JVM sees: the container's limit, if there is one
 * @param machineBytes the host's physical memory; 0 if unknown
 */
record JavaCheck(
        String version,
        String bits,
        int processors,
        long heapBytes,
        long memoryBytes,
        long machineBytes,
        boolean assertions) {
    private static final Path MEMORY = Path.of("/proc/meminfo");
    private static final Pattern TOTAL = Pattern.compile("MemTotal: +([0-9]+) kB");

    /** Heap needed in addition to the store's. */
    private static final long OTHER_BYTES = 64L << 20;

    static JavaCheck look() throws IOException {
        OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        return new JavaCheck(
                System.getProperty("java.version", "?"),
                System.getProperty("sun.arch.data.model", "?"),
                Runtime.getRuntime().availableProcessors(),
                MemoryPlan.OF_PROCESS.heapBytes(),
                system.getTotalMemorySize(),
                machine(),
                JavaCheck.class.desiredAssertionStatus());
    }

    private static long machine() throws IOException {
        Matcher total = TOTAL.matcher(Files.isReadable(MEMORY) ? Files.readString(MEMORY) : "");
        return total.find() ? Long.parseLong(total.group(1)) << 10 : 0;
    }

    /** @param storeBytes the estimated memory use of an open store */
    List<Finding> findings(long storeBytes) {
        return List.of(java(), memory(storeBytes).with("heap_bytes", heapBytes).with("memory_bytes", memoryBytes));
    }

    private Finding java() {
        String found =
                version + ", " + bits + " bit, " + (processors == 1 ? "1 processor" : processors + " processors");
        if (bits.equals("32")) {
            return Finding.warning(
                    "java",
                    found + ": large tables do not fit into its address space",
                    "install a 64-bit JDK, 25 or later, and set JAVA_HOME");
        }
        if (assertions) {
            return Finding.note(
                    "java",
                    found + ", with assertions, which make everything slower",
                    "start Java without -ea (KV_JAVA_OPTS, JAVA_TOOL_OPTIONS, JDK_JAVA_OPTIONS)");
        }
        if (processors == 1) {
            return Finding.note(
                    "java",
                    found + ": flushes and compactions compete with requests for it",
                    "give the machine or the container a second one");
        }
        return Finding.fine("java", found);
    }

    private Finding memory(long storeBytes) {
        boolean limited = machineBytes > 0 && memoryBytes < machineBytes - machineBytes / 16;
        String of = limited
                ? " that this container may use, of " + ByteSize.rounded(machineBytes) + " of the machine"
                : " of the machine";
        String found =
                "the heap may grow to " + ByteSize.rounded(heapBytes) + ", of " + ByteSize.rounded(memoryBytes) + of;
        if (heapBytes < storeBytes + OTHER_BYTES) {
            return Finding.warning(
                    "memory",
                    found + "; memtables and cache may need " + ByteSize.rounded(storeBytes),
                    "use a smaller --memtable-size (or --cache-size, with leveled), or more memory: KV_JAVA_OPTS=-Xmx"
                            + ByteSize.exact((storeBytes / OTHER_BYTES + 2) * OTHER_BYTES)
                                    .replace("MiB", "m")
                                    .replace("GiB", "g"));
        }
        return Finding.fine("memory", found);
    }
}
