package kvstore.cli.command;

import java.io.IOException;
import java.io.PrintStream;
import kvstore.cli.process.ProcessState;
import me.tongfei.progressbar.ProgressBarConsumer;
import org.jline.terminal.spi.SystemStream;
import org.jline.terminal.spi.TerminalProvider;

/**
 * Draws a progress bar on standard error, except while the process is a background job. The library's own consumer opens
 * the terminal and sets its modes, for which the kernel stops a background job.
 */
final class ProgressLine implements ProgressBarConsumer {
    private static final int ASSUMED_COLUMNS = 80;

    private final PrintStream err;
    private final int columns = columns();

    /** Whether the cursor is at the end of a bar. */
    private boolean isShown;

    /** The library's thread may still be rendering a bar when the command closes it. */
    private boolean closed;

    ProgressLine(PrintStream err) {
        this.err = err;
    }

    private static int columns() {
        try {
            int columns = TerminalProvider.load("jni").systemStreamWidth(SystemStream.Error);
            return columns > 0 ? columns : ASSUMED_COLUMNS;
        } catch (IOException | LinkageError noNativeLibrary) {
            return ASSUMED_COLUMNS;
        }
    }

    /** Leaves a margin, because some terminals wrap as soon as the last column is written. */
    @Override
    public int getMaxRenderedLength() {
        return Math.max(0, columns - 2);
    }

    @Override
    public synchronized void accept(String bar) {
        isShown = !closed && !ProcessState.isBackgroundJob();
        if (isShown) {
            err.print("\r" + bar);
        }
    }

    @Override
    public synchronized void clear() {
        accept(" ".repeat(getMaxRenderedLength()) + "\r");
        isShown = false;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (isShown) {
            err.println();
        }
    }
}
