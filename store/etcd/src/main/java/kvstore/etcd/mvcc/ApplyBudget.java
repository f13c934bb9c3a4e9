package kvstore.etcd.mvcc;

/**
 * Bounds the work and memory of each command, and of each log entry. It counts records and bytes, never time, so every
 * replica rejects and defers the same commands.
 */
final class ApplyBudget implements Budget {
    private static final int BYTES_PER_READ = 1 << 10;
    private static final int FULL_ENTRY_READS = 50_000;
    private static final int FULL_ENTRY_BYTES = 8 << 20;

    private boolean isLimited;
    private long commandReads;
    private long commandBytes;
    private long entryReads;
    private long entryBytes;

    /** Starts a log entry. Its expiry and garbage collection have their own bounds, and must not fail. */
    void beginEntry() {
        entryReads = 0;
        entryBytes = 0;
        isLimited = false;
    }

    void beginCommand() {
        commandReads = 0;
        commandBytes = 0;
        isLimited = true;
    }

    /** Returns whether further commands must wait for another log entry. */
    boolean isEntryFull(long writtenBytes) {
        return entryReads >= FULL_ENTRY_READS || entryBytes + writtenBytes >= FULL_ENTRY_BYTES;
    }

    @Override
    public void read(int bytes) {
        int reads = 1 + bytes / BYTES_PER_READ;
        entryReads += reads;
        commandReads += reads;
        if (isLimited && commandReads > EtcdLimits.MAX_WRITE_READS) {
            throw EtcdError.TOO_LARGE.exception();
        }
    }

    @Override
    public void hold(long bytes) {
        entryBytes += bytes;
        commandBytes += bytes;
        if (isLimited && commandBytes > EtcdLimits.MAX_WRITE_RESPONSE_BYTES) {
            throw EtcdError.TOO_LARGE.exception();
        }
    }
}
