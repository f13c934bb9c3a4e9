package kvstore.bench.parts;

/**
 * The result of one JMH benchmark.
 *
 * @param entries the size of the data structure, or 0 if not applicable
 * @param unit the unit of the score and its error
 * @param allocated bytes allocated per operation or entry
 */
record ComponentResult(
        String part, long entries, int threads, double score, double error, String unit, double allocated) {}
