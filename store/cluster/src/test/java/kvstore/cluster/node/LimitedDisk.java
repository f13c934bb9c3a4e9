package kvstore.cluster.node;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Optional;
import kvstore.io.Disk;
import kvstore.io.DiskSpace;
import kvstore.io.RealDisk;

/** The real disk, which reports a capacity of 1,000 MiB and the free space that the test sets. Thread-safe. */
public final class LimitedDisk {
    private static final long SIZE_BYTES = 1_000L << 20;

    private volatile long freeBytes = SIZE_BYTES;

    public void setFreeMegabytes(long megabytes) {
        freeBytes = megabytes << 20;
    }

    public Disk disk() {
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("space")) {
                        return Optional.of(new DiskSpace(freeBytes, SIZE_BYTES));
                    }
                    try {
                        return method.invoke(RealDisk.instance(), arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
