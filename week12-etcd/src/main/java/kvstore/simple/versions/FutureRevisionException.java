package kvstore.simple.versions;

/** Thrown for a revision that has not been written yet, and whose contents are therefore unknown. */
public final class FutureRevisionException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    FutureRevisionException(long revision, long current) {
        super("the revision is in the future; use at most the current one: revision=" + revision + ", current="
                + current);
    }
}
