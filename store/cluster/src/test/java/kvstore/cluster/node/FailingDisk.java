package kvstore.cluster.node;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.RealDisk;

/**
 * The real disk, limited to a number of modifications. After that nothing is modified, as if the process had crashed.
 */
public final class FailingDisk {
    private static final Set<String> CHANGES = Set.of(
            "createDirectories",
            "create",
            "openLog",
            "rename",
            "link",
            "pointTo",
            "copy",
            "delete",
            "deleteDirectory",
            "forceDirectory",
            "append",
            "force");

    private final AtomicLong changes = new AtomicLong();
    private volatile long allowed = Long.MAX_VALUE;

    /** Allows the given number of further modifications. */
    public void allow(long more) {
        changes.set(0);
        allowed = more;
    }

    /** Returns the number of modifications attempted since the limit was set. */
    long changes() {
        return changes.get();
    }

    public Disk disk() {
        return mortal(RealDisk.instance(), Disk.class);
    }

    private <T> T mortal(T real, Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                FailingDisk.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (CHANGES.contains(method.getName()) && changes.incrementAndGet() > allowed) {
                        throw new IOException("the process has ended");
                    }
                    try {
                        Object result = method.invoke(real, arguments);
                        return result instanceof AppendFile file ? mortal(file, AppendFile.class) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
