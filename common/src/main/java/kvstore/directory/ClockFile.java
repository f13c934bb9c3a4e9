package kvstore.directory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.UnsupportedFormatException;
import kvstore.io.Disk;
import kvstore.io.internal.ProductName;

/**
 * The file {@code CLOCK}, a persisted high-water mark: keys with a deadline before this time may have been reported as
 * expired.
 *
 * <pre>
 * kvstore clock format 1
 * time 1766461495123 ahead 1000
 * crc32c 0x1A2B3C4D                of all preceding lines
 * </pre>
 *
 * <p>The time is a lower bound for the clock of the next process. Format 2 appends {@code lag} and a number to the second
 * line, and may then append {@code lead} and a number. It is written only if one of them is not 0, so that earlier releases
 * open every other store.
 *
 * @param millis the bound in epoch milliseconds; 0 if there is none
 * @param aheadMillis the maximum by which the bound was in the future when it was written; 0 after a clean close
 * @param lagMillis the machine's time minus the store's, after a step forward
 * @param leadMillis the greatest lag that versions were derived with
 */
public record ClockFile(long millis, long aheadMillis, long lagMillis, long leadMillis) {
    public static final ClockFile NONE = new ClockFile(0, 0, 0, 0);

    private static final int FORMAT_VERSION = 2;
    private static final int MAX_BYTES = 256;
    private static final Pattern LINES = Pattern.compile(CheckedText.PRODUCT
            + " clock format ([0-9]{1,9})\ntime ([0-9]{1,18}) ahead ([0-9]{1,9})"
            + "(?: lag ([0-9]{1,18})(?: lead ([0-9]{1,18}))?)?\n");

    /** Reads the file. Returns a bound of 0 if the file does not exist. */
    public static ClockFile read(Disk disk, Path file) throws IOException {
        if (!disk.exists(file)) {
            return NONE;
        }
        Matcher lines = CheckedText.parts(
                file, CheckedText.read(disk, file, MAX_BYTES), LINES, "a format version, a time and a checksum");
        int version = Integer.parseInt(lines.group(1));
        if (version > FORMAT_VERSION) {
            throw new UnsupportedFormatException(file, "clock format", version, FORMAT_VERSION);
        }
        long lag = lines.group(4) == null ? 0 : Long.parseLong(lines.group(4));
        long lead = lines.group(5) == null ? 0 : Long.parseLong(lines.group(5));
        return new ClockFile(Long.parseLong(lines.group(2)), Long.parseLong(lines.group(3)), lag, lead);
    }

    /** Returns whether the file records a step forward, and so needs format 2. */
    public boolean hasStep() {
        return lagMillis != 0 || leadMillis != 0;
    }

    public byte[] encode() {
        return CheckedText.encode(ProductName.VALUE + " clock format " + (hasStep() ? 2 : 1) + "\ntime " + millis
                + " ahead " + aheadMillis + (hasStep() ? " lag " + lagMillis : "")
                + (leadMillis == 0 ? "" : " lead " + leadMillis) + "\n");
    }
}
