package kvstore.base;

import java.lang.ref.WeakReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A weakly referenced thread-local object, reused to avoid allocation. It is created on a thread's first access, and
 * again if it has been garbage collected.
 *
 * <p>The threads of an application server outlive its applications. A plain {@link ThreadLocal} value would keep its
 * class, and through it all of the application's classes, reachable from the thread. The weak reference avoids that
 * leak.
 *
 * <p><b>Lifecycle.</b> Keep each instance in a static field.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class PerThread<T> {
    private final Supplier<T> maker;

    @SuppressWarnings("ThreadLocalUsage") // each PerThread is itself in a static field
    private final ThreadLocal<@Nullable WeakReference<T>> ofThread = new ThreadLocal<>();

    /** @param maker creates an object, on the thread that will use it */
    public PerThread(Supplier<T> maker) {
        this.maker = maker;
    }

    /** Returns the calling thread's object in the state in which it was left, or a new object. */
    public T get() {
        WeakReference<T> reference = ofThread.get();
        T object = reference == null ? null : reference.get();
        if (object == null) {
            object = maker.get();
            ofThread.set(new WeakReference<>(object));
        }
        return object;
    }
}
