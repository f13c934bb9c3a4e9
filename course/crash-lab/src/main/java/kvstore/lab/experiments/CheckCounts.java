package kvstore.lab.experiments;

/** Counts the states, faults, corruptions or reads that an experiment has checked. Not thread-safe. */
final class CheckCounts {
    private long tried;

    void tried() {
        tried++;
    }

    void tried(long cases) {
        tried += cases;
    }

    long count() {
        return tried;
    }
}
