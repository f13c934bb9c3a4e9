package kvstore.lab.damage;

/** Classification of a store's response to corruption. */
public enum CorruptionOutcome {
    /** Both the store and {@code verify} report the corrupt file and the location. */
    DETECTED("detected and named"),
    /** All reads return the same data as before. */
    HARMLESS("harmless"),
    /** Commits were lost, but none of them was durable. */
    LEGAL_LOSS("legal loss"),
    /** Commits were lost in a known, documented case: see {@link DetectionLimit}. */
    LIMIT("known limit"),
    /** Any other behavior, which violates a guarantee. */
    BROKEN("promise broken");

    private final String title;

    CorruptionOutcome(String title) {
        this.title = title;
    }

    /** Returns a short description. */
    public String title() {
        return title;
    }
}
