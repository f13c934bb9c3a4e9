package kvstore.consensus;

/**
 * The position of an entry in the Raft log.
 *
 * @param term the term in which the entry was proposed
 * @param index the zero-based log index
 */
public record LogPosition(long term, long index) {
    /** The position before the first entry. */
    public static final LogPosition NONE = new LogPosition(0, -1);
}
