package kvstore.admin.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.CorruptionException;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;

/** Discovers the node directories in a cluster's directory. Each is named after its node. */
final class NodeDirectories {
    private NodeDirectories() {}

    /**
     * Returns the nodes, sorted by name. A node whose {@code NODE} file is corrupt is identified from its peers' member
     * lists.
     *
     * @throws CorruptionException if the {@code NODE} files of all nodes are corrupt
     */
    static List<LocalNode> in(Path directory) throws IOException {
        List<LocalNode> nodes = new ArrayList<>();
        List<Path> damaged = new ArrayList<>();
        Optional<CorruptionException> damage = Optional.empty();
        for (Path node : candidates(directory)) {
            try {
                nodes.add(LocalNode.in(node));
            } catch (CorruptionException e) {
                damaged.add(node);
                damage = Optional.of(e);
            }
        }
        if (nodes.isEmpty() && damage.isPresent()) {
            throw damage.get();
        }
        for (Path node : damaged) { // if no peer lists it, it has left the cluster
            named(node.getFileName().toString(), List.copyOf(nodes))
                    .ifPresent(self -> nodes.add(new LocalNode(node, self)));
        }
        nodes.sort((one, other) -> NodeNames.IN_ORDER.compare(one.self(), other.self()));
        return nodes;
    }

    private static List<Path> candidates(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        List<Path> nodes = new ArrayList<>();
        try (Stream<Path> inside = Files.list(directory)) {
            for (Path node : inside.toList()) {
                boolean removed = node.getFileName().toString().startsWith(LocalMembers.REMOVED);
                if (!removed && Files.isDirectory(node) && ClusterNode.isNode(node, RealDisk.instance())) {
                    nodes.add(node);
                }
            }
        }
        return List.copyOf(nodes);
    }

    private static Optional<Member> named(String name, List<LocalNode> others) throws IOException {
        for (LocalNode other : others) {
            Optional<Member> found = ClusterNode.membersOf(other.directory(), RealDisk.instance()).stream()
                    .filter(member -> NodeName.of(member.getId()).equals(name))
                    .findFirst();
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }
}
