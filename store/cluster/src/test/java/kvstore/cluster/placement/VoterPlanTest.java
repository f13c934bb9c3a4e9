package kvstore.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.group.Members;
import kvstore.cluster.v1.Member;
import kvstore.hashing.ReplicaHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first letter of a node's name is its zone, except that {@code n} means none. The first voter leads. */
class VoterPlanTest {
    private static final int MAX_STEPS = 10;

    @ParameterizedTest
    @CsvSource({
        "a1 a2 a3 b1 b2, c1, aabbc",
        "a1 a2 b1, c1, abc",
        "a1 a2 a3, b1, aab",
        "a1 a2 a3 a4 a5, b1 c1 d1 e1, abcde",
        "a1 a2 a3 b1 c1, '', abc",
        "a1 a2 a3 a4 a5, b1 c1, abc",
        "a1 a2 b1 c1, '', abc",
        "a1 a2 a3 b1 b2 c1, '', aabbc",
        "a1 b1 c1, a2 a3 b2, aabbc",
        "a1 a2 a3 b1 b2, a4 b3, aaabb"
    })
    void votersEndUpSpreadOverTheZones(String voters, String learners, String zones) {
        Members now = members(voters, learners);
        for (int step = 0; step < MAX_STEPS; step++) {
            VoterPlan plan = plan(now, "", "");
            Members next = plan.next()
                    .or(() -> VoterPlan.nextPromotion(plan.members(), plan.zones(), plan.maxVoters(), plan.ready()))
                    .orElse(now);

            assertThat(next.all()).containsExactlyInAnyOrderElementsOf(now.all());
            assertThat(next.voters()).contains(now.voters().get(0));
            assertThat(next.voters()).filteredOn(now.learners()::contains).hasSizeLessThan(2);
            now = next;
        }

        assertThat(plan(now, "", "").next()).isEmpty();
        assertThat(now.voters().stream()
                        .map(voter -> voter.getId().substring(0, 1))
                        .sorted()
                        .collect(Collectors.joining()))
                .isEqualTo(zones);
    }

    @ParameterizedTest
    @CsvSource({"a2 a3, a2 a3, ''", "a2 a3 b2, a2 a3, ''", "a2 a3 b2, a2 a3 b2, a2 b2", "a2 a3 d1, a2 a3 d1, d1 a2"})
    void promotionsGiveNoZoneAMajority(String learners, String ready, String promoted) {
        Members now = members("a1 b1 c1", learners);
        VoterPlan plan = plan(now, "", "");
        for (int step = 0; step < MAX_STEPS; step++) {
            now = VoterPlan.nextPromotion(now, plan.zones(), plan.maxVoters(), List.of(ready.split(" ", -1)))
                    .orElse(now);
        }

        assertThat(now.voters()).isEqualTo(nodes("a1 b1 c1 " + promoted));
    }

    @Test
    void clusterWithoutZonesKeepsItsVoters() {
        assertThat(next("n1 n2 n3", "n4", "", "")).isEmpty();
        assertThat(next("n1 n2 n3 n4", "", "", "")).isEmpty();
    }

    @Test
    void unreachableNodesNeitherGainNorLoseAVote() {
        assertThat(next("a1 a2 b1", "c1", "c1", "")).isEmpty();
        assertThat(next("a1 a2 b1", "c1", "a2", "")).isEmpty();
    }

    @Test
    void numberOfVotersIsNotReducedDuringAnOutage() {
        assertThat(next("a1 a2 a3 b1 c1", "", "b1", "")).isEmpty();
    }

    @Test
    void learnerTakesTheVoteOfADeadNode() {
        assertThat(next("n1 n2 n3", "n4", "n2", "n2")).contains(members("n1 n3 n4", "n2"));
        assertThat(next("a1 b1 c1", "a2 c2", "c1", "c1")).contains(members("a1 b1 c2", "a2 c1"));
    }

    @Test
    void deadVoterAmongFourIsDemoted() {
        assertThat(next("n1 n2 n3 n4", "", "n2", "")).isEmpty();
        assertThat(next("n1 n2 n3 n4", "", "n2", "n2")).contains(members("n1 n3 n4", "n2"));
    }

    @Test
    void interruptedSwapOfADeadVoterIsCompleted() {
        assertThat(next("n1 n2 n3 n4 n5 n6", "", "n2", "n2")).contains(members("n1 n3 n4 n5 n6", "n2"));
    }

    @Test
    void fiveVotersShrinkOnlyIfTwoAreDead() {
        assertThat(next("n1 n2 n3 n4 n5", "", "n4", "n4")).isEmpty();
        assertThat(next("n1 n2 n3 n4 n5", "", "n4 n5", "n4")).isEmpty();
        assertThat(next("n1 n2 n3 n4 n5", "", "n4 n5", "n4 n5")).contains(members("n1 n2 n3 n5", "n4"));
    }

    @Test
    void reachableVoterIsNotSwappedDuringAnOutage() {
        assertThat(next("a1 a2 b1", "c1", "b1", "")).isEmpty();
    }

    @Test
    void deadNodeKeepsItsVoteIfNoLearnerPreservesTheZones() {
        assertThat(next("a1 b1 c1", "a2", "c1", "c1")).isEmpty();
    }

    private static Optional<Members> next(String voters, String learners, String unreachable, String dead) {
        return plan(members(voters, learners), unreachable, dead).next();
    }

    private static VoterPlan plan(Members members, String unreachable, String dead) {
        List<String> all = members.all().stream().map(Member::getId).toList();
        Zones zones = new Zones(all.stream()
                .map(node -> new ReplicaHost(node, node.startsWith("n") ? "" : node.substring(0, 1)))
                .toList());
        Set<String> ready = new HashSet<>(all.subList(1, all.size()));
        ready.removeAll(Set.of(unreachable.split(" ", -1)));
        return new VoterPlan(members, zones, VoterPlan.maxVoters(all, zones), ready, Set.of(dead.split(" ", -1)));
    }

    private static Members members(String voters, String learners) {
        return new Members(nodes(voters), nodes(learners));
    }

    private static List<Member> nodes(String names) {
        return Stream.of(names.split(" ", -1))
                .filter(name -> !name.isEmpty())
                .map(name -> Member.newBuilder().setId(name).build())
                .toList();
    }
}
