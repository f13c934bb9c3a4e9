package kvstore.cli.server;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import kvstore.cli.command.CommandContext;

/**
 * Readiness and status notifications for a systemd service of type {@code notify}. Systemd starts dependent units only
 * once the server is ready.
 */
public final class Systemd {
    /**
     * Names systemd's notification socket. Java cannot write to that kind of socket, so {@code systemd-notify} is used.
     */
    private static final String SOCKET = "NOTIFY_SOCKET";

    private static final String PROGRAM = "systemd-notify";
    private static final int MAX_SECONDS = 10;

    private Systemd() {}

    /** Reports that the server accepts requests. A failed notification does not stop the server. */
    public static void notifyReady(CommandContext context) {
        notifySystemd(context, "--ready");
    }

    /**
     * Reports readiness after a delay, unless the returned future is cancelled. After a cluster-wide restart, a node
     * may wait indefinitely for its peers, and must not block its own machine's boot.
     */
    public static Future<?> notifyReadyAfter(CommandContext context, Duration timeout) {
        Executor later = CompletableFuture.delayedExecutor(timeout.toMillis(), TimeUnit.MILLISECONDS);
        return CompletableFuture.runAsync(() -> notifyReady(context), later);
    }

    /** Sets the status line that {@code systemctl status} shows. */
    public static void notifyState(CommandContext context, String line) {
        notifySystemd(context, "--status=" + line);
    }

    private static void notifySystemd(CommandContext context, String what) {
        if (context.environment().variable(SOCKET) == null) {
            return;
        }
        try {
            Process process = new ProcessBuilder(PROGRAM, what).inheritIO().start();
            if (!process.waitFor(MAX_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
                context.note("kv: " + PROGRAM
                        + " could not report that the server is ready; is NotifyAccess=all in the unit?");
            }
        } catch (IOException e) {
            context.note("kv: cannot notify systemd that the server is ready: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
