package kvstore.bench.process;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Cleanup actions that run at JVM shutdown in reverse order of registration, like nested {@code try} blocks. Separate
 * shutdown hooks would run concurrently, and a directory cannot be deleted while a child process still writes to it.
 *
 * <p>Once shutdown has begun, {@link #make} and {@link #forget} block forever, so that callers do not report the
 * cleanup as a failure.
 */
public final class AtExit {
    private static final Deque<Runnable> LAST_FIRST = new ArrayDeque<>();
    private static boolean ending;

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(AtExit::undoAll));
    }

    private AtExit() {}

    /** Creates a resource that needs cleanup. */
    @FunctionalInterface
    interface Making<T, E extends Exception> {
        T make() throws E;
    }

    /** Creates a resource and registers its cleanup action. */
    static <T, E extends Exception> T make(Making<T, E> making, Function<T, Runnable> undoing) throws E {
        synchronized (LAST_FIRST) {
            stayIfEnding();
            T made = making.make();
            LAST_FIRST.push(undoing.apply(made));
            return made;
        }
    }

    /** Returns a handle that closes a resource. If the JVM shuts down first, the resource is closed then. */
    public static Closeable closing(Closeable resource) {
        Runnable atShutdown = () -> {
            try {
                resource.close();
            } catch (IOException e) {
                System.err.println("kv: could not clean up: " + e.getMessage());
            }
        };
        Closeable handle = () -> {
            forget(atShutdown);
            resource.close();
        };
        return make(() -> handle, made -> atShutdown);
    }

    /** Unregisters an action whose cleanup has already been done. */
    static void forget(Runnable undoing) {
        synchronized (LAST_FIRST) {
            stayIfEnding();
            LAST_FIRST.remove(undoing);
        }
    }

    /** Blocks forever during shutdown. The JVM exits when its hooks finish, regardless of blocked threads. */
    private static void stayIfEnding() {
        while (ending) {
            LockSupport.park();
        }
    }

    private static void undoAll() {
        synchronized (LAST_FIRST) {
            ending = true;
            LAST_FIRST.forEach(Runnable::run);
        }
    }
}
