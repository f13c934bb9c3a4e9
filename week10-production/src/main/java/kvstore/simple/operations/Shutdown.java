package kvstore.simple.operations;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;

/** Graceful shutdown: counts the commands in progress, so that a server can finish them before it exits. */
public final class Shutdown implements Handler {
    /** The command was not executed, so the client may retry it later or at another node. */
    public static final Reply SHUTTING_DOWN =
            new Reply.Failure("TRYAGAIN the server is shutting down; nothing was changed");

    private final Handler next;

    // Guarded by this handler's lock.
    private boolean isDraining;
    private int inProgress;

    public Shutdown(Handler next) {
        this.next = next;
    }

    /** Executes a command without holding the lock, or rejects it if {@link #drain} has been called. */
    @Override
    public Reply handle(Command command) throws IOException {
        // exercise week10/simple-shutdown
        synchronized (this) {
            if (isDraining) {
                return SHUTTING_DOWN;
            }
            inProgress++;
        }
        try {
            return next.handle(command);
        } finally {
            synchronized (this) {
                inProgress--;
                notifyAll();
            }
        }
        // exercise ends
    }

    /** Rejects all further commands, and waits for those in progress. Returns false if the timeout expires first. */
    public synchronized boolean drain(Duration timeout) throws InterruptedException {
        // exercise week10/simple-shutdown
        isDraining = true;
        long deadline = System.nanoTime() + timeout.toNanos();
        while (inProgress > 0 && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
        return inProgress == 0;
        // exercise ends
    }

    /**
     * Drains, closes the connections, and closes the store. After a timeout the store stays open, because a command
     * still uses it. Returns whether all commands have finished.
     */
    public boolean stop(Closeable connections, Closeable store, Duration timeout)
            throws IOException, InterruptedException {
        // exercise week10/simple-shutdown
        boolean isDrained = drain(timeout);
        connections.close();
        if (isDrained) {
            store.close();
        }
        return isDrained;
        // exercise ends
    }
}
