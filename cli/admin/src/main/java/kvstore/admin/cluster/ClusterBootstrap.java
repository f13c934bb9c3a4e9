package kvstore.admin.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import kvstore.StoreOptions;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.RealDisk;

/** Bootstraps the first node of a cluster. Idempotent, because a service requests it on every start. */
public final class ClusterBootstrap {
    private static final String DEFAULT_NAME = "n1";
    private static final String GROUP = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";

    private ClusterBootstrap() {}

    /**
     * Initializes a node directory, unless it is already initialized.
     *
     * @param name the node's name; empty for the default
     * @param place the node's addresses
     * @throws IllegalArgumentException if the directory belongs to another node
     */
    public static void in(Path directory, Optional<String> name, Member place) throws IOException {
        in(directory, name, place, false);
    }

    /**
     * Creates the first node of a new cluster in a directory, unless it exists already.
     *
     * @param forRestore whether a new cluster serves no clients until a backup has been restored into it
     */
    public static void in(Path directory, Optional<String> name, Member place, boolean forRestore) throws IOException {
        if (ClusterNode.isNode(directory, RealDisk.instance())) {
            String there = NodeName.of(
                    ClusterNode.selfOf(directory, RealDisk.instance()).getId());
            if (!name.orElse(there).equals(there)) {
                throw new IllegalArgumentException("the node in " + directory + " is " + there + ", not " + name.get()
                        + "; leave out --name, or choose another directory with --data");
            }
            return;
        }
        Member self = place.toBuilder()
                .setId(NodeName.newId(name.orElse(DEFAULT_NAME)))
                .build();
        if (forRestore) {
            RestoredNodeBuilder.awaitingRestore(directory, self, StoreOptions.defaults());
        } else {
            requireNoData(directory);
            ClusterNode.create(
                    directory, UUID.randomUUID(), UUID.randomUUID(), self, List.of(self), RealDisk.instance());
        }
    }

    /**
     * Throws unless a node's cluster awaits a restore or has had one, so that {@code --for-restore} can be repeated.
     *
     * @param remedy how to get a new cluster
     */
    public static void requireForRestore(NodeStatus node, String remedy) {
        if (!node.getGroups(0).hasRestore()) {
            throw new IllegalArgumentException(
                    "--for-restore needs a new cluster, but this one already existed, and is running; " + remedy);
        }
    }

    /** Prevents a node that has lost its {@code NODE} identity file from bootstrapping a second cluster. */
    private static void requireNoData(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (Stream<Path> inside = Files.list(directory)) {
            if (inside.anyMatch(file -> file.getFileName().toString().matches(GROUP))) {
                throw new IOException("found a node's data in " + directory
                        + ", but its NODE file is missing; choose another directory with --data, or replace the node");
            }
        }
    }
}
