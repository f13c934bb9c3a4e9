package kvstore.compress;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A pool of native library contexts, each used by one thread at a time. Creating a context costs more than processing a
 * block. The pool retains as many contexts as were in use concurrently, up to a limit. Contexts hold off-heap memory,
 * so they are not thread-local: a thread might never use its context again.
 *
 * <p><b>Threads.</b> Thread-safe and non-blocking.
 */
final class ContextPool<T> {
    private static final int SLOTS = 64;

    private final AtomicReferenceArray<T> idle = new AtomicReferenceArray<>(SLOTS);
    private final Supplier<T> maker;
    private final Consumer<T> closer;

    ContextPool(Supplier<T> maker, Consumer<T> closer) {
        this.maker = maker;
        this.closer = closer;
    }

    /** Returns a context for exclusive use. The caller must return it with {@link #giveBack}. */
    T take() {
        for (int slot = 0; slot < SLOTS; slot++) {
            if (idle.get(slot) != null) {
                T context = idle.getAndSet(slot, null);
                if (context != null) {
                    return context;
                }
            }
        }
        return maker.get();
    }

    void giveBack(T context) {
        for (int slot = 0; slot < SLOTS; slot++) {
            if (idle.get(slot) == null && idle.compareAndSet(slot, null, context)) {
                return;
            }
        }
        closer.accept(context);
    }
}
