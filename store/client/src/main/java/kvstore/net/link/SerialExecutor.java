package kvstore.net.link;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs tasks sequentially on the callers' threads: the first caller also runs the tasks that others submit meanwhile.
 * No caller ever blocks on another, whatever locks they hold.
 *
 * <p><b>Threads.</b> Thread-safe. Each task happens-before the next. A task's exception goes to the uncaught exception
 * handler.
 */
public final class SerialExecutor implements Executor {
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unfinished = new AtomicInteger();

    @Override
    public void execute(Runnable work) {
        waiting.add(work);
        if (unfinished.getAndIncrement() == 0) {
            do {
                Callbacks.run(waiting.remove());
            } while (unfinished.decrementAndGet() > 0);
        }
    }
}
