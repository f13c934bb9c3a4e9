package kvstore.cluster.simulated;

import java.io.IOException;
import java.nio.file.Path;

/** A fault in the reads that include one byte of a file. */
final class ReadFault {
    enum Kind {
        FLIPPED_BIT(Integer.MAX_VALUE),
        ONE_READ_ERROR(1),
        /** Enough for a verification and its retry to fail. */
        BRIEF_READ_ERRORS(3),
        BAD_SECTOR(Integer.MAX_VALUE);

        private final int reads;

        Kind(int reads) {
            this.reads = reads;
        }
    }

    private final Kind kind;
    private final long offset;
    private int readsLeft;

    ReadFault(Kind kind, long offset) {
        this.kind = kind;
        this.offset = offset;
        this.readsLeft = kind.reads;
    }

    /** Changes or fails a read that has just been made. */
    void strike(Path file, long position, byte[] bytes, int start, int length) throws IOException {
        if (isOver() || offset < position || offset >= position + length) {
            return;
        }
        readsLeft--;
        if (kind != Kind.FLIPPED_BIT) {
            throw new IOException("cannot read " + file + ": Input/output error");
        }
        bytes[start + (int) (offset - position)] ^= 1;
    }

    boolean isOver() {
        return readsLeft == 0;
    }
}
