package kvstore.raft;

/** Leader-side batching of entries. There is one instance per follower and term, so it may keep state in fields. */
final class Batching {
    /**
     * Returns true to delay a follower's unsent entries, or false to send them now, in one request. The leader calls this
     * after each write and each response, once the follower has acknowledged an entry of this term.
     *
     * @param match the last index that the follower has acknowledged
     * @param next the first unsent index; it goes back after a rejection
     * @param last the last index in the leader's log, at least {@code next}
     */
    boolean delays(long match, long next, long last) {
        // exercise week8/message-budget
        long inFlight = next - 1 - match;
        return inFlight >= 8; // a few writes are pipelined, and a full window turns further ones into a batch
        // exercise ends
    }
}
