package kvstore.raft;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** An action for the driver, which must perform all effects of an event, in order, before the next event. */
public sealed interface Effect {
    /**
     * Persist this state atomically, and continue only when it is durable. If that fails, the node must stop.
     *
     * @param from entries from this index on are replaced by {@code entries}
     * @param snapshot a new snapshot, which replaces all entries up to its index; {@code null} to keep the current one
     */
    record Save(
            long term,
            @Nullable String vote,
            long from,
            List<Entry> entries,
            @Nullable Snapshot snapshot) implements Effect {
        public Save {
            entries = List.copyOf(entries);
        }
    }

    /** Send a message. Delivery is not guaranteed. */
    record Send(String to, Message message) implements Effect {}

    /** Apply a committed entry to the state machine. */
    record Apply(Entry entry) implements Effect {}

    /** Restore the state machine from a snapshot. */
    record Restore(Snapshot snapshot) implements Effect {}

    /** Respond to a client, if it is still waiting. */
    record Answer(Request request, Result result) implements Effect {}

    /** A trace record that names a rule that has just been applied. Requires no action. */
    record Because(Rule rule) implements Effect {}

    /** The outcome of a request. */
    enum Result {
        /** The request succeeded, and its result is now available from the state machine. */
        DONE,
        /** The request was not executed, because this node is not the leader. */
        NOT_LEADER,
        /** The node lost leadership: the request's outcome is unknown, and the client should retry it. */
        UNKNOWN
    }
}
