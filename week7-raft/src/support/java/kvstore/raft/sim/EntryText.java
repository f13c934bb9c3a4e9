package kvstore.raft.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import kvstore.codec.OperationCursor;
import kvstore.raft.Entry;
import kvstore.raft.Members;

/** Formats a log entry as a short label. */
final class EntryText {
    private EntryText() {}

    /**
     * Returns {@code x=1} for a put, {@code -x} for a delete, the members for a configuration, or empty for a no-op
     * entry.
     */
    static Optional<String> of(Entry entry) {
        Members members = entry.members();
        if (members != null) {
            String voters = String.join(" ", members.voters());
            return Optional.of(
                    "{" + (members.isJoint() ? voters + " | " + String.join(" ", members.next()) : voters) + "}");
        }
        if (entry.command() == null) {
            return Optional.empty();
        }
        byte[] change = entry.command().change();
        OperationCursor cursor = new OperationCursor().reset(change, 0, change.length);
        if (!cursor.next()) {
            return Optional.empty();
        }
        String key = new String(cursor.key(), UTF_8);
        return Optional.of(
                switch (cursor.kind()) {
                    case PUT -> key + "=" + new String(cursor.value(), UTF_8);
                    case DELETE -> "-" + key;
                    case DELETE_RANGE -> throw cursor.kind().unsupported();
                });
    }
}
