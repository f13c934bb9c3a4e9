package kvstore.production.node;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.StoreOptions;
import kvstore.cluster.node.StoppedNode;
import kvstore.cluster.state.GroupStore;

/**
 * Pre-upgrade check that this release can read a stopped node's data. Tables are only linked, and the node's files are
 * not modified.
 */
public final class ReleaseCheck {
    private ReleaseCheck() {}

    /**
     * Opens each Raft group, replays its whole log and scans its keys. Returns the total number of keys.
     *
     * @param scratch a directory that does not exist yet; the caller deletes it
     */
    public static long run(StoppedNode node, Path scratch, StoreOptions options) throws IOException {
        long entries = 0;
        for (String group : node.groups()) {
            try (StoppedNode.Data data = node.open(group, scratch.resolve(group), options, (store, next) -> {})) {
                boolean servesKeys =
                        data.store().slotCount() > 0 && !data.store().progress().getRestoring();
                entries += servesKeys ? count(data.store()) : 0;
            }
        }
        return entries;
    }

    private static long count(GroupStore store) throws IOException {
        long entries = 0;
        try (Snapshot all = store.snapshot();
                Cursor cursor = all.scan(KeyRange.all())) {
            while (cursor.next()) {
                entries++;
            }
        }
        return entries;
    }
}
