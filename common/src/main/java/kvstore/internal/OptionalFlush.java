package kvstore.internal;

import java.io.IOException;

/** A flush that only saves later work, such as the replay of a long log. The LSM engines implement it. */
public interface OptionalFlush {
    /** Flushes a memtable of at least this size, unless its table might not fit on the disk. */
    void flushBeyond(long bytes) throws IOException;
}
