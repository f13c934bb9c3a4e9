package kvstore.cluster.hosting;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.members.RemovalRule;
import kvstore.cluster.ratis.MemberFiles;
import kvstore.cluster.state.Bootstrap;
import kvstore.cluster.state.Directories;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.io.Disk;
import org.jspecify.annotations.Nullable;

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
    private @Nullable GroupStore data;

    /**
     * @param options those of the shards, so that all links to a table share its root
     * @param placement the placement version at which the shards started
     */
    ShardSeed(HostedGroup first, Path node, NodeIdentity identity, StoreOptions options, long placement) {
        this.first = first;
        this.node = node;
        this.identity = identity;
        this.options = options.withoutCompaction(); // it would replace shared tables with private ones
        this.placement = placement;
    }

    private synchronized GroupStore data() throws IOException {
        if (data == null) {
            data = StoreIntegrity.open(first.member().divided(placement), options);
        }
        return data;
    }

    /** Creates a shard's initial data, if this node is an initial member and does not have the data yet. */
    void make(PlacedGroup group) throws IOException {
        Disk disk = options.disk();
        Path directory = node.resolve(group.getGroup());
        boolean here = group.getFirstMembersList().stream()
                .anyMatch(member -> member.getId().equals(identity.self().getId()));
        // A repair at startup can replay the split. A replica that has since been removed must not return as a voter.
        if (!here || NodeIdentity.isIn(directory, disk) || MemberFiles.isForgotten(directory, disk)) {
            return;
        }
        Path copy = emptyStoreOf(group);
        data().copyTo(copy);
        try (GroupStore own = GroupStore.open(copy, options)) {
            own.become(group);
            own.flush();
        }
        ForeignKeys.note(directory, disk);
        complete(group, group.getFirstMembersList());
    }

    /**
     * The {@link RepairDriver.Remedy} for a corrupt checkpoint. A shard that has a leader sends a snapshot, as to any new
     * replica. Otherwise it may need this replica's vote, so the initial data is copied from another member.
     */
    boolean makeFromPeers(PlacedGroup group, CompletableFuture<?> cancelled) throws IOException {
        Contacts contacts = first.member().contacts();
        RepairSources sources =
                RepairSources.of(group.getGroup(), first.neighbours()::members, contacts, options.disk());
        sources.tryEach(source -> {
            Path copy = emptyStoreOf(group);
            if (RemovalRule.observe(first.member().members(), contacts)
                    .committedView(group.getGroup(), 0)
                    .isPresent()) {
                complete(group, List.of());
                return;
            }
            options.disk().createDirectories(copy);
            sources.snapshots().fetch(source, copy, cancelled);
            try (GroupStore fetched = GroupStore.open(copy, options)) {
                if (!Bootstrap.isInitial(fetched)) {
                    throw new IOException("the shard has started, and needs a leader to send a snapshot");
                }
                StoreIntegrity.of(fetched).verifyTables();
            }
            ForeignKeys.note(node.resolve(group.getGroup()), options.disk());
            complete(group, group.getFirstMembersList());
        });
        return true;
    }

    /** Deletes what an earlier attempt has left, and returns the store's directory, which does not exist. */
    private Path emptyStoreOf(PlacedGroup group) throws IOException {
        Path directory = node.resolve(group.getGroup());
        Directories.remove(options.disk(), directory);
        return new StateDirectories(directory.resolve(HostedGroup.STORE), options.disk()).current();
    }

    /** @param firstMembers empty for a replica without data, which must not vote */
    private void complete(PlacedGroup group, List<Member> firstMembers) throws IOException {
        new NodeIdentity(identity.cluster(), UUID.fromString(group.getGroup()), identity.self(), firstMembers)
                .write(node.resolve(group.getGroup()), options.disk());
    }

    /**
     * Deletes the checkpoint. Call once all shards are created and before any leaves this node, or it would be created
     * again.
     */
    void remove() throws IOException {
        close();
        Disk disk = options.disk();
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
    public synchronized void close() throws IOException {
        if (data != null) {
            data.close();
        }
    }
}
