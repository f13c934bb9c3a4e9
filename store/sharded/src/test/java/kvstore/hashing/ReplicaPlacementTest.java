package kvstore.hashing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

/** Tests replica placement on many clusters of all sizes. */
class ReplicaPlacementTest {
    @Test
    void convergesFromAnyStart() {
        assertThat(PlacedCluster.SOME)
                .allSatisfy(cluster -> assertThat(cluster.settled())
                        .allSatisfy(group -> assertThat(group).hasSize(cluster.copiesOfEach())));
    }

    @Test
    void equalNodesHaveTheSameNumberOfCopiesButForOne() {
        assertThat(PlacedCluster.WITHOUT_ZONES)
                .allSatisfy(cluster -> assertThat(cluster.loads(cluster.holders()))
                        .allSatisfy(load -> assertThat((double) load)
                                .isBetween(Math.floor(cluster.average()), Math.ceil(cluster.average()))));
    }

    @Test
    void equalNodesLeadTheSameNumberOfGroupsButForOne() {
        assertThat(PlacedCluster.WITHOUT_ZONES).allSatisfy(cluster -> {
            List<Integer> leads = cluster.loads(cluster.leaders());
            assertThat(Collections.max(leads) - Collections.min(leads)).isLessThanOrEqualTo(1);
        });
    }

    @Test
    void aNewNodeGetsItsShareAndNothingElseMoves() {
        assertThat(PlacedCluster.WITHOUT_ZONES.stream()
                        .filter(cluster -> cluster.nodes().size() >= cluster.copies()))
                .allSatisfy(cluster -> {
                    List<ReplicaHost> more = new ArrayList<>(cluster.nodes());
                    more.add(new ReplicaHost("new", ""));
                    PlacedCluster grown = cluster.with(more);

                    List<String> come = moved(grown);

                    assertThat(come).hasSize((int) grown.average()).allMatch("new"::equals);
                });
    }

    @Test
    void aNewNodeTakesTheLeadOfFewGroups() {
        int changed = 0;
        int groups = 0;
        for (PlacedCluster cluster : PlacedCluster.WITHOUT_ZONES) {
            List<ReplicaHost> more = new ArrayList<>(cluster.nodes());
            more.add(new ReplicaHost("new", ""));
            List<List<List<String>>> steps = cluster.with(more).steps();
            for (int i = 1; i < steps.size(); i++) {
                changed += PlacedCluster.leaders(steps.get(i - 1)).equals(PlacedCluster.leaders(steps.get(i))) ? 0 : 1;
            }
            groups += Collections.frequency(PlacedCluster.leaders(steps.getLast()), "new");
        }

        assertThat((double) changed / groups).isBetween(1.0, 1.25);
    }

    @Test
    void removingANodeMovesFewOtherReplicas() {
        int lost = 0;
        int moved = 0;
        for (PlacedCluster cluster : PlacedCluster.WITHOUT_ZONES.stream()
                .filter(cluster -> cluster.nodes().size() > cluster.copies())
                .toList()) {
            PlacedCluster shrunk =
                    cluster.with(cluster.nodes().subList(1, cluster.nodes().size()));
            lost += Collections.frequency(
                    cluster.holders(), cluster.nodes().get(0).name());
            moved += moved(shrunk).size();
        }

        assertThat((double) moved / lost).isBetween(1.0, 1.25);
    }

    /** Returns the nodes that received a replica, once per replica. */
    private static List<String> moved(PlacedCluster cluster) {
        List<String> moved = new ArrayList<>();
        List<List<List<String>>> steps = cluster.steps();
        for (int i = 1; i < steps.size(); i++) {
            for (int group = 0; group < cluster.start().size(); group++) {
                List<String> come = new ArrayList<>(steps.get(i).get(group));
                come.removeAll(steps.get(i - 1).get(group));
                moved.addAll(come);
            }
        }
        return moved;
    }

    @Test
    void aStepChangesOneCopyAndKeepsAllOthers() {
        assertThat(PlacedCluster.SOME).allSatisfy(cluster -> {
            List<List<List<String>>> steps = cluster.steps();
            for (int i = 1; i < steps.size(); i++) {
                List<List<String>> before = steps.get(i - 1);
                List<List<String>> after = steps.get(i);
                List<Integer> changed = IntStream.range(0, before.size())
                        .filter(group -> !before.get(group).equals(after.get(group)))
                        .boxed()
                        .toList();
                assertThat(changed).hasSize(1);
                checkStep(before.get(changed.get(0)), after.get(changed.get(0)), cluster);
            }
        });
    }

    private static void checkStep(List<String> before, List<String> after, PlacedCluster cluster) {
        List<String> gone = new ArrayList<>(before);
        after.forEach(gone::remove);
        List<String> come = new ArrayList<>(after);
        before.forEach(come::remove);
        assertThat(gone).hasSizeLessThanOrEqualTo(1);
        assertThat(come).hasSizeLessThanOrEqualTo(1);
        boolean loses = cluster.nodes().stream().anyMatch(node -> gone.contains(node.name()));
        assertThat(before.size() - gone.size())
                .as("copies of %s that stay in %s", before, after)
                .isGreaterThanOrEqualTo(loses ? cluster.copiesOfEach() - 1 : 0);
    }

    @Test
    void underReplicatedShardsGoFirst() {
        List<ReplicaHost> nodes = Stream.of("a", "b", "c", "d")
                .map(name -> new ReplicaHost(name, ""))
                .toList();
        List<List<String>> now = List.of(
                List.of("a", "b", "c"),
                List.of("a", "b", "gone"),
                List.of("a", "b", "c"),
                List.of("b", "gone", "gone2"));

        List<List<String>> next = ReplicaPlacement.next(now, nodes, 3).orElseThrow();

        assertThat(next.subList(0, 3)).isEqualTo(now.subList(0, 3));
        assertThat(next.get(3)).startsWith("b", "gone2").hasSize(3);
    }

    @Test
    void theOrderOfTheNodesDoesNotMatter() {
        assertThat(PlacedCluster.SOME).allSatisfy(cluster -> {
            List<ReplicaHost> shuffled = new ArrayList<>(cluster.nodes());
            Collections.shuffle(shuffled, new Random(Setting.seed()));

            assertThat(PlacedCluster.from(cluster.start(), shuffled, cluster.copies())
                            .settled())
                    .isEqualTo(cluster.settled());
        });
    }

    @Test
    void nodesHaveDifferentNames() {
        ReplicaHost node = new ReplicaHost("a", "");

        assertThatThrownBy(() -> ReplicaPlacement.next(List.of(), List.of(node, node), 3))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("duplicate node: nodes=[a, a]");
    }
}
