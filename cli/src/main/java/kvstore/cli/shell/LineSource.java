package kvstore.cli.shell;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import kvstore.cli.command.Confirmation;
import org.jspecify.annotations.Nullable;

/** A source of input lines for the shell. */
public interface LineSource extends Closeable {
    /** The prompt outside a transaction. */
    String PROMPT = "> ";

    /** The next line without its line feed, or {@code null} at the end. */
    byte @Nullable [] next() throws IOException;

    /** Returns whether the next read may block, in which case pending output must be flushed first. */
    boolean mayWait() throws IOException;

    /** Returns whether input has arrived that {@link #next} has not returned. Does not block. */
    default boolean hasUnreadInput() throws IOException {
        return false;
    }

    /** Returns the page size for scans in an interactive session. */
    default ScanPage page() {
        return ScanPage.LONG;
    }

    /** Sets the prompt of the following lines. Sources without a prompt ignore it. */
    default void setPrompt(String prompt) {}

    /** Returns whether further lines were pasted with the current one, and will run whatever its result. */
    default boolean hasPastedLines() {
        return false;
    }

    /** Prompts for confirmation in an interactive session. By default, reads the response from the next line. */
    default boolean confirm() throws IOException {
        byte[] response = next();
        return response != null && Confirmation.isYes(new String(response, StandardCharsets.UTF_8));
    }

    @Override
    void close() throws IOException;
}
