package kvstore.directory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.UnsupportedFormatException;
import kvstore.io.Disk;
import kvstore.io.internal.ProductName;

/**
 * The {@code STORE} file: two lines of text that record the directory's engine and format version.
 *
 * <pre>
 * kvstore lsm format 1
 * crc32c 0x1A2B3C4D        of the first line, its end included
 * </pre>
 */
public record StoreFile(String engine, int format) {
    static final int FIRST_FORMAT = 1;

    /**
     * The format that allows TTLs. A program that knows only format 1 would misread an {@link
     * kvstore.codec.ExpiringValue} as a plain value.
     */
    static final int WITH_EXPIRING_ENTRIES = 2;

    /** The format that allows range tombstones but no TTLs, so that such a store does not pay for TTL support. */
    static final int WITH_RANGE_TOMBSTONES = 3;

    /** The format that allows both TTLs and range tombstones. */
    static final int WITH_BOTH = 4;

    /** The newest format, only of the course's engines: it allows sealed logs, and tables of uncompressed blocks. */
    static final int COURSE_LAYOUT = 5;

    private static final int MAX_BYTES = 256;
    private static final Pattern LINE =
            Pattern.compile(CheckedText.PRODUCT + " ([a-z0-9-]{1,64}) format ([0-9]{1,9})\n");

    StoreFile(String engine) {
        this(engine, FIRST_FORMAT);
    }

    static boolean allowsExpiry(int format) {
        return format == WITH_EXPIRING_ENTRIES || format == WITH_BOTH;
    }

    static boolean allowsRanges(int format) {
        return format == WITH_RANGE_TOMBSTONES || format == WITH_BOTH;
    }

    byte[] encode() {
        return CheckedText.encode(ProductName.VALUE + " " + engine + " format " + format + "\n");
    }

    public static StoreFile read(Disk disk, Path file) throws IOException {
        Matcher line = CheckedText.parts(
                file,
                CheckedText.read(disk, file, MAX_BYTES),
                LINE,
                "the engine's name, a format version and a checksum");
        int version = Integer.parseInt(line.group(2));
        if (version > COURSE_LAYOUT) {
            throw new UnsupportedFormatException(file, "directory format", version, COURSE_LAYOUT);
        }
        return new StoreFile(line.group(1), version);
    }
}
