package kvstore.compress;

import java.util.zip.DataFormatException;

/** Creates the exceptions for blocks that fail to decompress. */
final class BlockErrors {
    private BlockErrors() {}

    static DataFormatException because(RuntimeException libraryRefuses) {
        DataFormatException broken =
                new DataFormatException("a block that cannot be decompressed: " + libraryRefuses.getMessage());
        broken.initCause(libraryRefuses);
        return broken;
    }

    static DataFormatException wrongLength(int found, int rawLength) {
        return new DataFormatException("a block of " + found + " bytes when decompressed, instead of " + rawLength);
    }
}
