package kvstore.cli.transfer;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A sequential reader of the entries in an import file. */
public interface EntrySource {
    /**
     * Returns the next entry, or {@code null} at the end.
     *
     * @throws IllegalArgumentException if the input is malformed; the message gives the reason
     */
    @Nullable
    ImportEntry next() throws IOException;

    /** Returns the 1-based line on which the last entry, or the malformed input, began. */
    long lineNumber();

    /** Returns the number of bytes read from the file. */
    long bytesRead();

    /** Returns a note for the user about lines that were skipped. */
    default Optional<String> remark() {
        return Optional.empty();
    }
}
