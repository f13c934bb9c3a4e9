package kvstore.cluster.hosting;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import kvstore.StoreOptions;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.ratis.RatisMember;
import kvstore.cluster.state.Directories;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.io.Disk;

/**
 * The local checkpoint of the cluster's first group from which new shards are created. Each shard starts as a copy with
 * hard-linked SSTables. An interrupted split is rerun and keeps the shards that are complete.
 *
 * <p><b>Threads.</b> Different shards may be created concurrently.
 */
final class ShardSeed implements Closeable {
    private final HostedGroup first;
    private final Path node;
    private final NodeIdentity identity;
    private final StoreOptions options;
    private final long placement;
    private final GroupStore data;

    private ShardSeed(HostedGroup first, Path node, NodeIdentity identity, StoreOptions options, long placement)
            throws IOException {
        this.first = first;
        this.node = node;
        this.identity = identity;
        this.options = options.withoutCompaction(); // it would replace shared tables with private ones
        this.placement = placement;
        this.data = GroupStore.open(first.member().divided(placement), this.options);
    }

    /**
     * Opens the checkpoint. Returns empty if there is none, or if all its shards have been created.
     *
     * @param options those of the shards, so that all links to a table share its index and filter
     * @param placement the placement version at which the shards started
     */
    static Optional<ShardSeed> find(
            HostedGroup first, Path node, NodeIdentity identity, StoreOptions options, long placement)
            throws IOException {
        return options.disk().isDirectory(first.member().divided(placement))
                ? Optional.of(new ShardSeed(first, node, identity, options, placement))
                : Optional.empty();
    }

    /** Creates a shard's initial data, if this node is an initial member and does not have the data yet. */
    void make(PlacedGroup group) throws IOException {
        Disk disk = options.disk();
        Path directory = node.resolve(group.getGroup());
        boolean here = group.getFirstMembersList().stream()
                .anyMatch(member -> member.getId().equals(identity.self().getId()));
        // A repair at startup can replay the split. A replica that has since been removed must not return as a voter.
        if (!here || NodeIdentity.isIn(directory, disk) || RatisMember.isForgotten(directory, disk)) {
            return;
        }
        Directories.remove(disk, directory);
        disk.createDirectories(directory);
        Path copy = new StateDirectories(directory.resolve("data"), disk).current();
        data.copyTo(copy);
        try (GroupStore own = GroupStore.open(copy, options)) {
            own.become(group);
            own.flush();
        }
        ForeignKeys.note(directory, disk);
        new NodeIdentity(
                        identity.cluster(),
                        UUID.fromString(group.getGroup()),
                        identity.self(),
                        group.getFirstMembersList())
                .write(directory, disk);
    }

    /**
     * Deletes the checkpoint. Call once all shards are created and before any leaves this node, or it would be created
     * again.
     */
    void remove() throws IOException {
        data.close();
        remove(first, placement, options.disk());
    }

    /** Deletes a checkpoint that is not open. */
    static void remove(HostedGroup first, long placement, Disk disk) throws IOException {
        first.member()
                .use(
                        store -> { // otherwise log replay would repeat the split after a restart
                            store.flush();
                            return store;
                        });
        ForeignKeys.note(first.directory(), disk);
        new StateDirectories(first.directory().resolve("data"), disk).removeDivided(placement);
    }

    @Override
    public void close() throws IOException {
        data.close();
    }
}
