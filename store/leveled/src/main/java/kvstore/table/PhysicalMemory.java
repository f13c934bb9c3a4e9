package kvstore.table;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** The memory of the machine or container. A separate class, so that opening a store does not load the management API. */
final class PhysicalMemory {
    /** The size, or {@link Long#MAX_VALUE} if it is unknown. */
    static final long BYTES = query();

    private PhysicalMemory() {}

    private static long query() {
        try {
            return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getTotalMemorySize();
        } catch (RuntimeException | LinkageError | VirtualMachineError unavailable) {
            // The module jdk.management is optional, and a failed class initializer would fail every later flush.
            return Long.MAX_VALUE;
        }
    }
}
