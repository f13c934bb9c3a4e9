package kvstore.fork;

/**
 * The timeout for one test invocation.
 *
 * @param millis the default timeout; 0 disables timeouts
 * @param patientMillis the timeout for Lincheck tests, which explore many interleavings and are expected to be slow
 */
record TimeLimit(long millis, long patientMillis) {
    long millisOf(String test) {
        return test.contains("LincheckTest#") ? Math.max(millis, patientMillis) : millis;
    }
}
