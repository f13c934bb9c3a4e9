package kvstore.waiting;

import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs slow blocking operations in parallel, such as shutting down the nodes of a cluster. */
public final class InParallel {
    private InParallel() {}

    /** Closes each resource on its own thread and waits for all of them. */
    public static void close(Collection<? extends Closeable> all) throws IOException {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<Void>> closing =
                    threads.invokeAll(all.stream().map(InParallel::closing).toList());
            for (Future<Void> each : closing) {
                each.get();
            }
        } catch (ExecutionException e) {
            throw new IOException("one of " + all.size() + " did not close: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while closing", e);
        } finally {
            threads.shutdown();
        }
    }

    private static Callable<Void> closing(Closeable one) {
        return () -> {
            one.close();
            return null;
        };
    }
}
