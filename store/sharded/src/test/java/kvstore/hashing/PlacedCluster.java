package kvstore.hashing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;

/**
 * A cluster whose replica placement has been run to convergence.
 *
 * @param steps the successive placements, starting with the initial one
 */
record PlacedCluster(List<List<List<String>>> steps, List<ReplicaHost> nodes, int copies) {
    /** Random clusters, with and without zones, starting from arbitrary placements. */
    static final List<PlacedCluster> SOME = IntStream.range(0, Sample.of(100, 2_000))
            .mapToObj(i -> {
                Random random = new Random(Setting.seed() + i);
                return random(1 + random.nextInt(12), 1 + random.nextInt(12), random);
            })
            .toList();

    static final List<PlacedCluster> WITHOUT_ZONES = SOME.stream()
            .map(cluster -> PlacedCluster.from(
                    cluster.start(),
                    cluster.nodes().stream()
                            .map(node -> new ReplicaHost(node.name(), ""))
                            .toList(),
                    cluster.copies()))
            .toList();

    /** Returns a random cluster whose shards start either unplaced or placed at random. */
    static PlacedCluster random(int groups, int nodes, Random random) {
        int zones = random.nextInt(6);
        List<ReplicaHost> holders = IntStream.range(0, nodes)
                .mapToObj(i -> new ReplicaHost(
                        "n" + i + "-" + random.nextInt(1000), zones == 0 ? "" : "zone" + random.nextInt(zones)))
                .toList();
        List<String> names = new ArrayList<>(List.of("gone1", "gone2"));
        holders.forEach(node -> names.add(node.name()));
        int copies = 1 + random.nextInt(5);
        boolean empty = random.nextBoolean();
        List<List<String>> start = IntStream.range(0, groups)
                .mapToObj(group -> random.ints(empty ? 0 : random.nextInt(copies + 3), 0, names.size())
                        .mapToObj(names::get)
                        .toList())
                .toList();
        return from(start, holders, copies);
    }

    /** Runs placement from {@code start}, and fails if it does not converge. */
    static PlacedCluster from(List<List<String>> start, List<ReplicaHost> nodes, int copies) {
        List<List<List<String>>> steps = new ArrayList<>(List.of(start));
        Optional<List<List<String>>> next = ReplicaPlacement.next(start, nodes, copies);
        while (next.isPresent()) {
            steps.add(next.get());
            assertThat(steps.size())
                    .as("steps from %s on %s", start, nodes)
                    .isLessThan(20 * start.size() * (copies + 3));
            next = ReplicaPlacement.next(next.get(), nodes, copies);
        }
        return new PlacedCluster(steps, nodes, copies);
    }

    List<List<String>> start() {
        return steps.get(0);
    }

    List<List<String>> settled() {
        return steps.getLast();
    }

    /** Returns this cluster rebalanced after nodes have joined or left. */
    PlacedCluster with(List<ReplicaHost> others) {
        return PlacedCluster.from(settled(), others, copies);
    }

    int copiesOfEach() {
        return Math.min(copies, nodes.size());
    }

    double average() {
        return (double) start().size() * copiesOfEach() / nodes.size();
    }

    List<Integer> loads(Collection<String> named) {
        return nodes.stream()
                .map(node -> Collections.frequency(named, node.name()))
                .toList();
    }

    /** Returns the node of every replica, once per replica. */
    List<String> holders() {
        return settled().stream().flatMap(List::stream).toList();
    }

    List<String> leaders() {
        return leaders(settled());
    }

    static List<String> leaders(List<List<String>> placement) {
        return placement.stream().map(group -> group.get(0)).toList();
    }

    String zoneOf(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow()
                .zone();
    }
}
