package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;

/** Remembers the sources with which the main path of a working copy has passed its check. */
record PassRecord(WorkingCopy copy) {
    /** Holds the fingerprint of the sources that last passed; after a merge, that of each clone. */
    static final String FILE = ".passed";

    /** Returns a checksum of the Java sources and tests, other than those of {@link Track#OWN}. */
    String fingerprint() throws IOException {
        StringBuilder sources = new StringBuilder();
        for (String file : copy.sources()) {
            if (file.endsWith(".java") && !Track.isOwn(file)) {
                sources.append(copy.files().unstamped(file));
            }
        }
        return Long.toHexString(Checksums.crc(sources.toString().getBytes(ISO_8859_1)));
    }

    /** Records the result of a check of the whole main path, for the sources with the given fingerprint. */
    void write(String fingerprint, boolean passed) throws IOException {
        copy.files().write(FILE, passed ? fingerprint + "\n" : "");
    }

    /** Whether the main path has passed its check with the current sources. */
    boolean isCurrent() throws IOException {
        return copy.files().read(FILE).lines().anyMatch(fingerprint()::equals);
    }
}
