package kvstore.cli.coordination;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ShutdownHook;
import kvstore.cli.process.ProcessTree;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.recipes.Lease;

/**
 * Supervises a child process that runs under a distributed lock. If the lock is lost or the JVM shuts down, the whole
 * process tree is terminated before the lock is released. If the child exits normally, its background processes keep
 * running.
 */
final class LockedCommand implements Closeable {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final int FIRST_SIGNAL = 128 + 1;
    private static final int LAST_SIGNAL = 128 + 64;

    private final ProcessTree command;
    private final Lease lease;
    private final Duration timeToLive;
    private final CommandContext context;

    LockedCommand(ProcessTree command, Lease lease, Duration timeToLive, CommandContext context) {
        this.command = command;
        this.lease = lease;
        this.timeToLive = timeToLive;
        this.context = context;
    }

    /** Blocks until the command has exited and the lock is released, and returns the command's exit status. */
    int await() throws IOException, InterruptedException {
        Closeable guard = guard();
        ShutdownHook atEnd = ShutdownHook.closes(this, context.environment().err());
        try {
            CompletableFuture.anyOf(command.root().onExit(), lease.lost()).get();
        } catch (ExecutionException e) {
            throw new IOException("cannot determine whether the command has exited", e);
        } catch (InterruptedException e) {
            close();
            throw e;
        } finally {
            atEnd.close();
        }
        boolean lost = lease.lost().isDone() && !atEnd.hasBegun();
        if (lost || atEnd.hasBegun() || wasKilled()) {
            close();
        } else {
            guard.close();
            lease.close();
        }
        if (lost) {
            context.note("kv: the lock was lost, so the command was terminated");
            return ExitStatus.IO_ERROR;
        }
        return command.root().waitFor();
    }

    /** Starts a watchdog that terminates the process tree if this JVM is killed. */
    private Closeable guard() throws IOException {
        try {
            return command.guard(gracePeriod());
        } catch (IOException e) {
            close();
            throw new IOException("the command was terminated, because its watchdog cannot be started", e);
        }
    }

    /** Returns whether a signal killed the command, which then could not clean up its children. */
    private boolean wasKilled() {
        int status = command.root().exitValue();
        return status >= FIRST_SIGNAL && status <= LAST_SIGNAL;
    }

    /** Terminates the process tree, then releases the lease if no process survives. */
    @Override
    public void close() throws IOException {
        try {
            List<ProcessHandle> remaining = command.end(gracePeriod());
            if (remaining.isEmpty()) {
                lease.close();
            } else {
                context.note("kv: process " + remaining.get(0).pid()
                        + " cannot be terminated and is still running under the lock; the lock expires after "
                        + timeToLive.toSeconds()
                        + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns how long the child process gets to terminate, at most {@link #TIMEOUT}. Once a lease is reported lost, a
     * third of its TTL remains before another client can acquire the lock, so the wait must end within that time. The
     * limit also applies while the lease is held, because it may be lost during the wait.
     */
    private Duration gracePeriod() {
        Duration left = timeToLive.dividedBy(lease.isHeld() ? 3 : 6);
        return left.compareTo(TIMEOUT) < 0 ? left : TIMEOUT;
    }
}
