package kvstore.course.compare.engines;

/**
 * What a contender's store does at one size, counted in an untimed {@link CountingRun}.
 *
 * @param writtenPerByte the bytes appended to files per byte of keys and values written
 * @param diskPerByte the bytes on disk per byte of live keys and values
 * @param recoveryReadBytes the bytes that opening the store reads after a kill
 * @param filesPerGet the mean number of files from which a get reads
 * @param searchedTables the most tables that a get may search, as the engine reports it, or -1
 * @param tablesPerGet see {@link RecoveryResult}
 * @param wrong the number of wrong results in this run
 */
record Counts(
        String contender,
        int keys,
        double writtenPerByte,
        double fsyncsPerWrite,
        double diskPerByte,
        long recoveryReadBytes,
        double filesPerGet,
        double filesPerMissingGet,
        double filesPerSeek,
        double searchedTables,
        double tablesPerGet,
        long wrong) {}
