package kvstore.bench.compare;

/**
 * The results of reopening the store after the measured process has halted.
 *
 * @param millis the time to open the store and complete the first get
 * @param wrong the number of entries that are missing, changed or were never written
 * @param warmMillis like {@code millis}, but in a JVM that has recovered a store before; -1 if there is only one size
 * @param tablesPerGet the mean number of tables in which a get searches a block, or -1 if the engine does not trace gets
 */
record RecoveryResult(double millis, long wrong, double warmMillis, double tablesPerGet) {
    RecoveryResult withWarmMillis(double measured) {
        return new RecoveryResult(millis, wrong, measured, tablesPerGet);
    }
}
