package kvstore.cluster.health;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long a call to the node's disk has been in progress. It finds the hangs for which no log entry
 * waits, as in a client's read, a flush, a scrub or a snapshot transfer.
 *
 * <p><b>Threads.</b> Thread-safe. A call only counts in its own thread's slot, and {@link #sample} reads the slots.
 */
public final class DiskCalls {
    /** The methods that may copy a whole file, which takes long on a healthy disk too. */
    private static final Set<String> COPYING = Set.of("copy", "link", "pointTo");

    private final Map<Thread, Slot> slots = new ConcurrentHashMap<>();
    private final ThreadLocal<Slot> own;
    private volatile Duration longest = Duration.ZERO;
    private volatile boolean isReadHung;

    /**
     * @param steps is odd during a call
     * @param isRead whether the last call reads an open file
     */
    private record Slot(AtomicLong steps, AtomicBoolean isRead, StallClock clock) {
        void step() {
            steps.setOpaque(steps.getPlain() + 1);
        }

        Duration observe() {
            long now = steps.getOpaque();
            return clock.observe(now, now % 2 == 1);
        }
    }

    public DiskCalls(LongSupplier nanoTime) {
        own = ThreadLocal.withInitial(() -> slots.computeIfAbsent(
                Thread.currentThread(),
                thread -> new Slot(new AtomicLong(), new AtomicBoolean(), new StallClock(nanoTime))));
    }

    /** Returns a disk whose calls are measured, as are those of its files. */
    public Disk over(Disk disk) {
        return watched(disk, Disk.class);
    }

    private <T> T watched(T real, Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> call(real, method, arguments)));
    }

    private @Nullable Object call(Object real, Method method, Object @Nullable [] arguments) throws Throwable {
        Slot slot = own.get();
        slot.isRead.setOpaque(real instanceof ReadFile);
        boolean isMeasured = !COPYING.contains(method.getName());
        if (isMeasured) {
            slot.step();
        }
        try {
            Object result = method.invoke(real, arguments);
            if (method.getReturnType() == ReadFile.class) {
                return watched((ReadFile) result, ReadFile.class);
            }
            return method.getReturnType() == AppendFile.class ? watched((AppendFile) result, AppendFile.class) : result;
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        } finally {
            if (isMeasured) {
                slot.step();
            }
        }
    }

    /** Call periodically. Does not wait for the disk. */
    public void sample() {
        slots.keySet().removeIf(thread -> !thread.isAlive());
        longest = slots.values().stream()
                .map(Slot::observe)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        isReadHung = slots.values().stream()
                .anyMatch(slot -> slot.isRead.getOpaque() && slot.observe().compareTo(Stalls.MAX_DISK_CALL) > 0);
    }

    /** Returns the age of the oldest call in progress, as of the last {@link #sample}. */
    public Duration longestCall() {
        return longest;
    }

    /** Returns whether a read has exceeded {@link Stalls#MAX_DISK_CALL}, which on a working disk only an fsync does. */
    public boolean isReadHung() {
        return isReadHung;
    }
}
