package kvstore.course.compare.engines;

/**
 * The results of opening a copy of the store's files as a kill would leave them.
 *
 * @param millis the time to open the store and complete the first get
 * @param wrong the number of entries that are missing, changed or were never written
 * @param warmMillis the same as {@code millis}, because the JVM has always recovered a store before
 * @param tablesPerGet the mean number of tables in which a get searches a block, or -1 if the engine does not trace gets
 * @param coldGetMicros the result of {@link Probe#READCOLD}, or -1
 */
record RecoveryResult(double millis, long wrong, double warmMillis, double tablesPerGet, double coldGetMicros) {}
