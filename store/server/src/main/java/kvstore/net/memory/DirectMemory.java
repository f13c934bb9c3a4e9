package kvstore.net.memory;

import io.grpc.netty.shaded.io.netty.util.internal.PlatformDependent;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;

/** Measures direct buffers. Depending on the JVM's options, either the JDK or Netty counts them against the limit. */
final class DirectMemory implements MemoryGuard.Gauge {
    private final List<BufferPoolMXBean> pools = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .filter(pool -> pool.getName().equals("direct"))
            .toList();

    @Override
    public String name() {
        return "direct memory";
    }

    @Override
    public long limitBytes() {
        return PlatformDependent.maxDirectMemory();
    }

    @Override
    public long usedBytes(long thresholdBytes, boolean hasReleased) {
        long ofJdk = pools.stream().mapToLong(BufferPoolMXBean::getMemoryUsed).sum();
        return Math.max(ofJdk, PlatformDependent.usedDirectMemory());
    }
}
