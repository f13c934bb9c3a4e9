package kvstore.course.compare.engines;

/**
 * What a contender's store does at one size, counted in an untimed {@link CountingRun}. A negative number is unknown.
 *
 * @param writtenPerByte the bytes appended to files per byte of keys and values written
 * @param diskPerByte the bytes on disk per byte of live keys and values
 * @param filledPerByte the same before any overwrite, when only compression can bring it below 1
 * @param recoveryReadBytes the bytes that opening the store reads after a kill
 * @param filesPerGet the mean number of files from which a get reads in a store that has just been opened
 * @param filesPerHotGet the same after the keys have been read once, as are the next two
 * @param searchedTables the most tables that a get may search, as the engine reports it
 * @param tablesPerGet see {@link RecoveryResult}
 * @param lostPercent the share of acknowledged puts that a simulated power cut loses
 * @param wrong the number of wrong results in this run
 */
record Counts(
        String contender,
        int keys,
        double writtenPerByte,
        double fsyncsPerWrite,
        double diskPerByte,
        double filledPerByte,
        long recoveryReadBytes,
        double filesPerGet,
        double filesPerHotGet,
        double filesPerMissingGet,
        double filesPerSeek,
        double searchedTables,
        double tablesPerGet,
        double lostPercent,
        long wrong) {}
