package kvstore.simple.versions;

/** Thrown for a revision whose history has been discarded. A retry cannot succeed. */
public final class CompactedRevisionException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    CompactedRevisionException(long revision, long oldest) {
        super("the revision is compacted; read the keys again at the current revision: revision=" + revision
                + ", oldest=" + oldest);
    }
}
