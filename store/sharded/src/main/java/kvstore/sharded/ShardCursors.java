package kvstore.sharded;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kvstore.net.v1.GroupRevision;
import kvstore.net.v1.WatchCursor;

/**
 * Combines the watch cursors of several servers into one cursor. Each server's positions are prefixed with the store
 * ID, the {@link ListRecord#epoch epoch} and the server name, so a cursor from before a rebalance or from another store
 * matches no server.
 */
final class ShardCursors {
    private final ListRecord record;
    private final Map<Server, WatchCursor> byServer = new HashMap<>();

    ShardCursors(ListRecord record) {
        this.record = record;
    }

    /** Extracts one server's part of a combined cursor, if there is one. */
    Optional<WatchCursor> partOf(WatchCursor all, Server server) {
        String prefix = prefix(server);
        WatchCursor.Builder part = WatchCursor.newBuilder();
        for (GroupRevision position : all.getRevisionsList()) {
            if (position.getGroup().startsWith(prefix)) {
                part.addRevisions(
                        position.toBuilder().setGroup(position.getGroup().substring(prefix.length())));
            }
        }
        return part.getRevisionsCount() == 0 ? Optional.empty() : Optional.of(part.build());
    }

    void set(Server server, WatchCursor part) {
        byServer.put(server, part);
    }

    /** Returns the combined cursor of the given servers, or empty until each of them has a cursor. */
    Optional<WatchCursor> of(List<Server> servers) {
        WatchCursor.Builder all = WatchCursor.newBuilder();
        for (Server server : servers) {
            WatchCursor part = byServer.get(server);
            if (part == null) {
                return Optional.empty();
            }
            for (GroupRevision position : part.getRevisionsList()) {
                all.addRevisions(position.toBuilder().setGroup(prefix(server) + position.getGroup()));
            }
        }
        return Optional.of(all.build());
    }

    /** Returns the server's cursor prefix. A space is a safe separator because names cannot contain spaces. */
    private String prefix(Server server) {
        return record.store() + " " + record.epoch() + " " + server.name() + " ";
    }
}
