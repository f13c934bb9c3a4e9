package kvstore.files;

/**
 * The totals of an {@link ObservedDisk}.
 *
 * @param bytesWritten the appended bytes, without a log's preallocated space
 * @param fsyncs those of files and of directories
 * @param filesDeleted includes files that a rename replaced
 */
public record DiskCounts(
        long reads, long bytesRead, long bytesWritten, long fsyncs, long filesCreated, long filesDeleted) {
    /** Returns what was counted after an earlier reading. */
    public DiskCounts minus(DiskCounts earlier) {
        return new DiskCounts(
                reads - earlier.reads,
                bytesRead - earlier.bytesRead,
                bytesWritten - earlier.bytesWritten,
                fsyncs - earlier.fsyncs,
                filesCreated - earlier.filesCreated,
                filesDeleted - earlier.filesDeleted);
    }
}
