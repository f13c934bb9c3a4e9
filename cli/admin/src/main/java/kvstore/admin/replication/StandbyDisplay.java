package kvstore.admin.replication;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Escaping;
import kvstore.replication.Progress;

/** Shows a standby's progress: one line per state change and, on a terminal, the replication lag once a second. */
public final class StandbyDisplay implements AutoCloseable {
    private static final long LOOK_MILLIS = 200;
    private static final int LOOKS_IN_A_SECOND = 5;

    private final PrintStream err;
    private final boolean terminal;
    private final Supplier<Progress> progress;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread named = new Thread(work, "kv-display");
        named.setDaemon(true);
        return named;
    });

    // Confined to the display thread.
    private String said = "";
    private int looks;

    public StandbyDisplay(Environment environment, Supplier<Progress> progress) {
        this.err = environment.err();
        this.terminal = environment.terminals().err();
        this.progress = progress;
        Future<?> _ = thread.scheduleWithFixedDelay(this::look, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void look() {
        Progress now = progress.get();
        String state = state(now);
        if (!state.equals(said)) {
            err.println((terminal ? "\r\033[K" : "") + "kv: " + state);
            said = state;
        }
        if (terminal && looks++ % LOOKS_IN_A_SECOND == 0) {
            err.print("\r\033[K" + lag(now));
            err.flush();
        }
    }

    /** Describes the replication phase, or the connection failure. */
    static String state(Progress now) {
        if (!now.trouble().isEmpty()) {
            return "the leader is unavailable, retrying: " + Escaping.visible(now.trouble());
        }
        return switch (now.phase()) {
            case COPYING -> "copying the entries";
            case CATCHING_UP -> "the entries are copied; catching up";
            case FOLLOWING -> "following";
        };
    }

    /** Describes the replication lag, or the progress of the initial copy. */
    static String lag(Progress now) {
        if (now.phase() == Progress.Phase.COPYING) {
            return String.format(Locale.ROOT, "%,d entries copied", now.copiedEntries());
        }
        return ByteSize.rounded(now.lagBytes()) + " and "
                + now.lag().map(StandbyDisplay::seconds).orElse("an unknown time") + " behind, at operation "
                + now.position();
    }

    private static String seconds(Duration lag) {
        return String.format(Locale.ROOT, "%.1f s", lag.toMillis() / 1000.0);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        if (terminal) {
            err.println();
        }
    }
}
