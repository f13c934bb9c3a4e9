package kvstore.admin.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import kvstore.cli.command.CommandContext;
import org.jspecify.annotations.Nullable;

/**
 * Readiness and status notifications for a systemd service of type {@code notify}. Systemd starts dependent units only
 * once the server is ready.
 */
public final class Systemd {
    /**
     * Names systemd's notification socket. Java cannot write to that kind of socket, so {@code systemd-notify} is used.
     */
    private static final String SOCKET = "NOTIFY_SOCKET";

    /**
     * Sends one notification per input line, and exits with this JVM. The shell is started only once, because a JVM
     * cannot start processes after an upgrade has replaced its runtime with another version.
     */
    private static final String RELAY = """
            while IFS= read -r argument; do
                systemd-notify "$argument" < /dev/null ||
                    echo "kv: systemd-notify $argument failed; is NotifyAccess=all in the unit?" >&2
            done
            """;

    private static @Nullable Process relay;

    private Systemd() {}

    /** Returns whether systemd has started this process and expects notifications. */
    public static boolean isService(CommandContext context) {
        return context.environment().variable(SOCKET) != null;
    }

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

    private static synchronized void notifySystemd(CommandContext context, String argument) {
        if (!isService(context)) {
            return;
        }
        try {
            if (relay == null || !relay.isAlive()) {
                relay = new ProcessBuilder("/bin/sh", "-c", RELAY)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
            }
            relay.getOutputStream().write((argument.replace('\n', ' ') + "\n").getBytes(StandardCharsets.UTF_8));
            relay.getOutputStream().flush();
        } catch (IOException e) {
            context.note("kv: cannot notify systemd: " + e.getMessage());
        }
    }
}
