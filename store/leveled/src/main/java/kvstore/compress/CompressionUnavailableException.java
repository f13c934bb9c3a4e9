package kvstore.compress;

import java.io.IOException;
import kvstore.Compression;

/**
 * Thrown when a compression library cannot be loaded, so its blocks can be neither read nor written on this machine.
 */
public final class CompressionUnavailableException extends IOException {
    private static final long serialVersionUID = 1L;

    CompressionUnavailableException(Compression compression, Throwable cause) {
        super(
                "the compression " + compression + " cannot be used here (" + System.getProperty("os.name") + ", "
                        + System.getProperty("os.arch") + "): its native library does not load (" + firstLine(cause)
                        + "); " + remedy(cause) + ", or another compression for new tables (--compression none)",
                cause);
    }

    private static String remedy(Throwable cause) {
        return cause instanceof IllegalCallerException
                ? "Java denies native access: choose --enable-native-access=ALL-UNNAMED (com.github.luben.zstd_jni on the module path)"
                : "it is unpacked in " + System.getProperty("java.io.tmpdir")
                        + ": choose a directory where programs may run (KV_JAVA_OPTS=-Djava.io.tmpdir=DIR)";
    }

    /** Returns the first line of the message. The remaining lines list the other load attempts. */
    private static String firstLine(Throwable cause) {
        return String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
    }
}
