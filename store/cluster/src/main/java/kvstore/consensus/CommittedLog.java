package kvstore.consensus;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Read access to the committed entries of a running member's log. The member installs no snapshot until it is closed. */
public interface CommittedLog extends AutoCloseable {
    /** Receives state machine entries, in order. */
    @FunctionalInterface
    interface Reader {
        void take(long term, long index, ByteBuffer entry) throws IOException;
    }

    /** Passes a committed entry to the reader, unless it is internal to the log. */
    void read(long index, Reader reader) throws IOException;

    /** Returns whether the log cannot continue before the member has installed a snapshot from the leader. */
    boolean awaitsSnapshot();

    @Override
    void close();
}
