package kvstore;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Thrown when a file does not contain what was written to it. The store has not used the corrupt data and has changed
 * nothing. Inspect the file, or replace it with an intact copy.
 */
public final class CorruptionException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Path file;
    private final long offset;
    private final String expected;
    private final String found;
    private final String remedy;

    /**
     * @param offset the file offset at which the corruption starts
     * @param expected a description of the expected data, such as {@code header checksum 0x1A2B3C4D}
     * @param found a description of the actual data
     */
    public CorruptionException(Path file, long offset, String expected, String found) {
        this(file, offset, expected, found, "");
    }

    /** @param remedy the suggested action, which ends the message; empty if none */
    public CorruptionException(Path file, long offset, String expected, String found, String remedy) {
        super("damaged file " + file + " at offset " + offset + ": expected " + expected + ", found " + found
                + (remedy.isEmpty() ? "" : "; " + remedy));
        this.remedy = remedy;
        this.file = file;
        this.offset = offset;
        this.expected = expected;
        this.found = found;
    }

    public Path file() {
        return file;
    }

    public long offset() {
        return offset;
    }

    public String expected() {
        return expected;
    }

    public String found() {
        return found;
    }

    public String remedy() {
        return remedy;
    }
}
