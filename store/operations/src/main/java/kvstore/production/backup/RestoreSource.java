package kvstore.production.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kvstore.KeyRange;
import kvstore.StoreOptions;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.state.GroupCursor;
import kvstore.cluster.state.GroupSnapshot;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.InitialRevision;
import kvstore.cluster.state.Settings;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.net.Slots;

/** What a restore learns from its backup before it changes the cluster. Not thread-safe. */
final class RestoreSource {
    private static final int MIB_SHIFT = 20;

    private final Map<String, ByteString> settings = new TreeMap<>();
    private final ByteString prefix;

    /** The estimated size on disk of the keys to restore, by slot. */
    private final double[] bytesBySlot = new double[Slots.COUNT];

    private double extensionBytes;
    private long revision;
    private long clients;
    private long extensionKeys;

    private RestoreSource(ByteString prefix) {
        this.prefix = prefix;
    }

    /**
     * Opens every group of a backup.
     *
     * @param readsKeys whether to also read all keys, which verifies their checksums and lets {@link #requireSpace} work
     */
    static RestoreSource read(
            StoredBackup backup, ByteString prefix, boolean readsKeys, Path scratch, StoreOptions options)
            throws IOException {
        RestoreSource found = new RestoreSource(prefix);
        backup.forEachGroup(scratch, options, group -> {
            found.add(group.store());
            if (readsKeys) {
                found.measure(group.store());
            }
        });
        return found;
    }

    private void add(GroupStore store) throws IOException {
        store.settings().forEach((name, value) -> {
            if (!ClusterVersion.isSetting(name)) {
                settings.put(name, value);
            }
        });
        if (Settings.hasExtension(store.settings())) {
            settings.put(Settings.FORMAT, Settings.formatValue(Settings.UPGRADED_EXTENSION));
        }
        clients = Math.max(clients, store.progress().getClients());
        revision = Math.max(
                revision,
                Math.max(store.progress().getRevision(), store.extension().revision()));
        extensionKeys += prefix.isEmpty() ? store.extension().count() : 0;
    }

    /** The keys take their own size, or their share of the tables if those are smaller because of compression. */
    private void measure(GroupStore store) throws IOException {
        long[] wanted = new long[Slots.COUNT];
        long extension = prefix.isEmpty() ? store.extension().liveBytes() : 0;
        long all = extension;
        if (store.slotCount() > 0) {
            try (GroupSnapshot snapshot = store.snapshot();
                    GroupCursor cursor = snapshot.scan(KeyRange.all())) {
                while (cursor.next()) {
                    ByteString key = UnsafeByteOperations.unsafeWrap(cursor.key());
                    int bytes = key.size() + cursor.value().length;
                    all += bytes;
                    wanted[Slots.of(key)] += key.startsWith(prefix) ? bytes : 0;
                }
            }
        }
        double ratio = Math.min(1, (double) store.stats().value("table_size").orElseThrow() / Math.max(1, all));
        extensionBytes += extension * ratio;
        Arrays.setAll(bytesBySlot, slot -> bytesBySlot[slot] + wanted[slot] * ratio);
    }

    /**
     * Throws {@link IllegalArgumentException} if a node's replicas would take it below its limit {@code disk-warn}. The
     * node's present files count as free, because they are at most the deleted keys of an abandoned restore.
     */
    void requireSpace(List<NodeStatus> nodes, Placement placement) {
        for (NodeStatus node : nodes) {
            double needed = extensionBytes + (placement.getGroupsCount() == 0 ? bytesOf(0, Slots.COUNT) : 0);
            for (PlacedGroup shard : placement.getGroupsList()) {
                if (shard.getNodesList().contains(node.getNode())) {
                    needed += bytesOf(shard.getFirstSlot(), shard.getSlots());
                }
            }
            long usable = Math.max(0, node.getDiskFreeBytes() + node.getDiskBytes() - node.getDiskWarnBytes());
            if (node.getDiskSizeBytes() > 0 && needed > usable) {
                throw new IllegalArgumentException("nothing was restored, because node " + NodeName.of(node.getNode())
                        + " needs about " + (((long) needed >> MIB_SHIFT) + 1) + " MiB, and has "
                        + (usable >> MIB_SHIFT) + " MiB free above its limit disk-warn; free up space, enlarge its"
                        + " disk, or shard the cluster across more nodes");
            }
        }
    }

    private double bytesOf(int firstSlot, int slots) {
        return Arrays.stream(bytesBySlot, firstSlot, firstSlot + slots).sum();
    }

    /** Returns the users and limits, and the format if the backup has the etcd API. */
    Map<String, ByteString> settings() {
        return settings;
    }

    /** Returns a revision above all that any cluster can have issued from these data until a time. */
    long revisionAt(Instant time) throws IOException {
        InitialRevision first = new InitialRevision(time);
        first.raiseAbove(revision);
        return first.get();
    }

    long clients() {
        return clients;
    }

    long extensionKeys() {
        return extensionKeys;
    }
}
