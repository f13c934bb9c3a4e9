package kvstore.hashing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.repeat.GateTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

/** Tests replica placement across zones, whose nodes fail together. */
class CopiesInZonesTest {
    @Test
    void noZoneHasTwoCopiesOfAGroupIfThereAreEnoughZones() {
        assertThat(PlacedCluster.SOME).allSatisfy(cluster -> {
            long zones =
                    cluster.nodes().stream().map(ReplicaHost::zone).distinct().count();
            assertThat(cluster.settled()).allSatisfy(group -> {
                assertThat(group).doesNotHaveDuplicates();
                if (zones >= cluster.copies()) {
                    assertThat(group).extracting(name -> cluster.zoneOf(name)).doesNotHaveDuplicates();
                }
            });
        });
    }

    /** Compares against an exhaustive search of all placements in small clusters. */
    @Test
    @GateTest
    void placementIsOptimallyEvenForAnyZones() {
        for (int i = 0; i < Sample.of(60, 2_000); i++) {
            Random random = new Random(Setting.seed() + i);
            PlacedCluster cluster = PlacedCluster.random(1 + random.nextInt(5), 1 + random.nextInt(5), random);
            List<List<String>> settled = cluster.settled();
            List<List<String>> allowed = choices(cluster);

            assertThat(unevenness(cluster.loads(cluster.holders())))
                    .as("copies of %s: %s", cluster, settled)
                    .isEqualTo(least(cluster, Collections.nCopies(settled.size(), allowed)));
            assertThat(unevenness(cluster.loads(cluster.leaders())))
                    .as("leaders of %s: %s", cluster, settled)
                    .isEqualTo(least(
                            cluster,
                            settled.stream()
                                    .map(group -> group.stream().map(List::of).toList())
                                    .toList()));
        }
    }

    /** Returns the node sets on which a shard may be placed. */
    private static List<List<String>> choices(PlacedCluster cluster) {
        List<List<String>> sets = new ArrayList<>(List.of(List.of()));
        for (ReplicaHost node : cluster.nodes()) {
            List.copyOf(sets)
                    .forEach(set -> sets.add(
                            Stream.concat(set.stream(), Stream.of(node.name())).toList()));
        }
        sets.removeIf(set -> set.size() != cluster.copiesOfEach());
        int most = sets.stream().mapToInt(set -> maxInZone(set, cluster)).min().orElseThrow();
        sets.removeIf(set -> maxInZone(set, cluster) > most);
        return sets;
    }

    private static int maxInZone(List<String> set, PlacedCluster cluster) {
        List<String> zones = set.stream().map(name -> cluster.zoneOf(name)).toList();
        return zones.stream()
                .mapToInt(zone -> zone.isEmpty() ? 1 : Collections.frequency(zones, zone))
                .max()
                .orElse(0);
    }

    /** Returns the minimum imbalance over all assignments of each shard to one of its node sets. */
    private static int least(PlacedCluster cluster, List<List<List<String>>> choices) {
        Set<List<Integer>> reached = Set.of(cluster.loads(List.of()));
        for (List<List<String>> sets : choices) {
            Set<List<Integer>> next = new HashSet<>();
            for (List<Integer> loads : reached) {
                for (List<String> set : sets) {
                    List<Integer> more = cluster.loads(set);
                    next.add(IntStream.range(0, loads.size())
                            .mapToObj(node -> loads.get(node) + more.get(node))
                            .toList());
                }
            }
            reached = next;
        }
        return reached.stream().mapToInt(CopiesInZonesTest::unevenness).min().orElseThrow();
    }

    private static int unevenness(List<Integer> loads) {
        return loads.stream().mapToInt(load -> load * load).sum();
    }
}
