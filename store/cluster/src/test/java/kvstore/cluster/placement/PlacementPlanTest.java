package kvstore.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.hashing.ReplicaHost;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

class PlacementPlanTest {
    private static final int RANDOM_CLUSTERS = 300;
    private static final int MAX_STEPS = 200;

    @Test
    void replicaOfARemovedNodeIsRebuiltOnAnother() {
        PlacementPlan plan = plan("n1 n2 n3", "", settled("n1 n2 old"));

        assertThat(plan.repair()).contains(List.of(List.of("n1", "n2", "n3")));
    }

    @Test
    void lowerReplicationFactorDropsTheUnreachableReplicaFirst() {
        PlacementPlan plan = plan("n1 n2 n3 n4", "n2", settled("n1 n2 n3 n4"));

        assertThat(plan.even()).contains(List.of(List.of("n1", "n3", "n4")));
    }

    /** The placement names a node that left before the replica could be moved there. */
    @Test
    void aPlacementThatNamesANodeThatHasLeftHoldsNothingUp() {
        PlacementPlan plan = plan("n1 n2 n3", "", moving("n2 old", "n1 n2 old"), settled("n1 n2"));

        assertThat(plan.repair()).contains(List.of(List.of("n2", "n1", "n3"), List.of("n1", "n2")));
    }

    @Test
    void aGroupWithTooFewCopiesGetsMore() {
        assertThat(plan("n1 n2 n3", "", settled("n1 n2")).repair()).contains(List.of(List.of("n1", "n2", "n3")));
        assertThat(plan("n1 n2", "", settled("n1 n2")).repair()).isEmpty();
    }

    @Test
    void aCopyMovesWhenTheLastOneHasArrived() {
        PlacementPlan plan = plan("n1 n2 n3 n4", "", moving("n1 n2 n4", "n1 n2 n3"), settled("n1 n2 old"));

        assertThat(plan.repair()).isEmpty();
        assertThat(plan.isMoving()).isTrue();
    }

    @Test
    void aGroupThatHasLostItsMajorityHoldsNoOtherUp() {
        PlacementPlan.Group lost =
                new PlacementPlan.Group(List.of("n1", "old", "older"), Set.of("n1", "old", "older"), false, true);
        PlacementPlan plan = plan("n1 n2 n3", "", lost, settled("n1 n2 old"));

        assertThat(plan.repair()).contains(List.of(lost.wanted(), List.of("n1", "n2", "n3")));
    }

    @Test
    void downNodeKeepsItsReplicasAndGetsNoNewOnes() {
        assertThat(plan("n1 n2 n3 n4", "n3", settled("n1 n2 n3")).repair()).isEmpty();
        assertThat(plan("n1 n2 n3 n4", "n3", settled("n1 n2 old")).repair())
                .contains(List.of(List.of("n1", "n2", "n4")));
        assertThat(plan("n1 n2 n3 n4", "n3", moving("n1 n2 n3", "n1 n2 n4")).repair())
                .contains(List.of(List.of("n1", "n2", "n4")));
    }

    /** Nodes leave at any moment, and in any state of the groups. */
    @Test
    void everyGroupGetsItsCopiesWhateverWasLeftOver() {
        Random random = new Random(Setting.seed());
        for (int i = 0; i < RANDOM_CLUSTERS; i++) {
            List<String> nodes = IntStream.rangeClosed(1, 1 + random.nextInt(6))
                    .mapToObj(node -> "n" + node)
                    .toList();
            List<String> known =
                    Stream.concat(nodes.stream(), Stream.of("old", "older")).toList();
            List<PlacementPlan.Group> groups = new ArrayList<>();
            for (int group = 0; group < 8; group++) {
                groups.add(moving(some(known, random), some(known, random)));
            }

            checkRepaired(nodes, groups);
        }
    }

    private static String some(List<String> nodes, Random random) {
        List<String> some = nodes.stream().filter(node -> random.nextBoolean()).toList();
        return some.isEmpty() ? nodes.get(0) : String.join(" ", some.subList(0, Math.min(3, some.size())));
    }

    private static void checkRepaired(List<String> nodes, List<PlacementPlan.Group> begin) {
        List<PlacementPlan.Group> groups = begin;
        for (int step = 0; ; step++) {
            assertThat(step).as("steps from %s on %s", begin, nodes).isLessThan(MAX_STEPS);
            PlacementPlan plan = plan(String.join(" ", nodes), "", groups.toArray(PlacementPlan.Group[]::new));
            Optional<List<List<String>>> next = plan.repair();
            if (next.isEmpty() && !plan.isMoving()) {
                break;
            }
            // Pending moves complete before the next step, unless there already is a next step.
            groups = next.map(placed -> IntStream.range(0, placed.size())
                            .mapToObj(group -> new PlacementPlan.Group(
                                    placed.get(group), plan.groups().get(group).there(), true, false))
                            .toList())
                    .orElseGet(() -> plan.wanted().stream()
                            .map(wanted -> settled(String.join(" ", wanted)))
                            .toList());
        }
        for (PlacementPlan.Group group : groups) {
            assertThat(nodes).containsAll(group.there());
            assertThat(group.there())
                    .as("copies, from %s", begin)
                    .hasSize(Math.min(PlacementPlan.COPIES, nodes.size()));
        }
    }

    private static PlacementPlan.Group settled(String nodes) {
        return moving(nodes, nodes);
    }

    private static PlacementPlan.Group moving(String wanted, String there) {
        return new PlacementPlan.Group(List.of(wanted.split(" ", -1)), Set.of(there.split(" ", -1)), true, false);
    }

    /** @param away the nodes that are down */
    private static PlacementPlan plan(String nodes, String away, PlacementPlan.Group... groups) {
        List<ReplicaHost> holders = Stream.of(nodes.split(" ", -1))
                .map(node -> new ReplicaHost(node, ""))
                .toList();
        Set<String> silent =
                Stream.of(away.split(" ", -1)).filter(node -> !node.isEmpty()).collect(Collectors.toSet());
        Set<String> answering = new HashSet<>(List.of(nodes.split(" ", -1)));
        answering.removeAll(silent);
        return new PlacementPlan(List.of(groups), holders, answering, silent);
    }
}
