package kvstore.admin.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.node.ClusterNode;
import kvstore.io.RealDisk;

/** Checks that local node directories belong to one cluster. Mixed nodes would wait for each other when started. */
final class ClusterIds {
    private ClusterIds() {}

    /** @param directory the parent of the node directories */
    static void requireOne(Path directory, List<LocalNode> nodes) throws IOException {
        Map<UUID, List<Path>> clusters = new LinkedHashMap<>();
        for (LocalNode node : nodes) {
            if (node.isDamaged()) {
                continue; // skip a corrupt node: its peers still list it as a member
            }
            clusters.merge(
                    ClusterNode.clusterOf(node.directory(), RealDisk.instance()),
                    List.of(node.directory()),
                    ClusterIds::joined);
        }
        if (clusters.size() > 1) {
            List<List<Path>> bySize = clusters.values().stream()
                    .sorted(Comparator.comparingInt((List<Path> members) -> -members.size()))
                    .toList();
            String others = bySize.stream()
                    .skip(1)
                    .flatMap(Collection::stream)
                    .map(Path::toString)
                    .collect(Collectors.joining(", "));
            throw new IOException("nodes of " + clusters.size() + " clusters are in " + directory
                    + "; move each cluster's nodes to a separate directory: " + others);
        }
    }

    private static List<Path> joined(List<Path> first, List<Path> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
