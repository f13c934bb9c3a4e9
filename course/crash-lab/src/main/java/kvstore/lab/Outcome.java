package kvstore.lab;

/** Classification of a store's contents after a crash. */
public enum Outcome {
    KEPT_ALL("kept all", "the store has every commit that had begun", false),
    KEPT_OWED("promised", "the store has the promised commits, and no other", false),
    KEPT_MORE("and more", "the store has the promised commits, and some of the others", false),
    REFUSED("REFUSED", "the store cannot be opened", true),
    LOST("LOST", "a promised commit is missing", true),
    WRONG("WRONG", "the store has contents that no prefix of the commits produces", true);

    private final String title;
    private final String meaning;
    private final boolean violation;

    Outcome(String title, String meaning, boolean violation) {
        this.title = title;
        this.meaning = meaning;
        this.violation = violation;
    }

    /** Returns a short label, in upper case for violations. */
    public String title() {
        return title;
    }

    public String meaning() {
        return meaning;
    }

    /** Whether a promise is broken. */
    public boolean isViolation() {
        return violation;
    }

    static Outcome of(int reached, CommitHistory.Bounds bounds) {
        if (reached == bounds.atMost()) {
            return KEPT_ALL;
        }
        return reached == bounds.atLeast() ? KEPT_OWED : KEPT_MORE;
    }

    static Outcome of(BrokenPromise broken) {
        return switch (broken.promise()) {
            case P8 -> REFUSED;
            case P1, P4 -> LOST;
            default -> WRONG;
        };
    }
}
