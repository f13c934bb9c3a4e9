package kvstore.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

class VoterChangeTest {
    private static final int RANDOM_CHANGES = 1_000;

    @Test
    void newMemberReplacesAnUnreachableOne() {
        assertThat(change("n1 n4 n5", "n1 n2 n3", "n1", "n2").next(Set.of("n5")))
                .containsExactlyInAnyOrder("n1", "n2", "n5");
    }

    /** Without n4 instead, only two of four voters would be reachable. */
    @Test
    void unreachableVoterIsTheFirstOfTwoToLeave() {
        assertThat(change("n1 n2 n3", "n1 n2 n3 n4 n5", "n1", "n2 n4").next(Set.of()))
                .containsExactlyInAnyOrder("n1", "n2", "n3", "n4");
    }

    @Test
    void noVoterLeavesUntilTheNewMemberIsReady() {
        assertThat(change("n1 n2 n4", "n1 n2 old", "n1", "n2").next(Set.of()))
                .containsExactlyInAnyOrder("n1", "n2", "old");
    }

    /** Ratis refuses to swap one of two voters. */
    @Test
    void oneOfTwoLeavesAfterTheNewMemberHasCome() {
        assertThat(change("n1 n3", "n1 n2", "n1", "n2").next(Set.of("n3"))).containsExactlyInAnyOrder("n1", "n2", "n3");
        assertThat(change("n1 n3", "n1 n2 n3", "n1", "n2 n3").next(Set.of())).containsExactlyInAnyOrder("n1", "n3");
    }

    @Test
    void aChangeThatWouldLeaveNoMajorityWaits() {
        VoterChange change = change("n1 n2", "n1 n2 n3", "n1", "n3");

        assertThatThrownBy(() -> change.requireMajority(change.next(Set.of())))
                .isInstanceOf(IOException.class)
                .hasMessage("the remaining voters would have no quorum: n2 cannot be reached");
    }

    @Test
    void everyChangeEndsInStepsWithAMajorityThatHasVotedBefore() {
        Random random = new Random(Setting.seed());
        for (int i = 0; i < RANDOM_CHANGES; i++) {
            Set<String> voters = some(random);
            List<String> wanted = List.copyOf(some(random));
            String leader = voters.iterator().next();
            String path = voters + " to " + wanted;
            while (!voters.equals(Set.copyOf(wanted))) {
                String leading = leader;
                VoterChange change = new VoterChange(wanted, voters, leading::equals, voters);
                Set<String> next = change.next(Set.copyOf(wanted));
                Set<String> kept = new HashSet<>(next);
                kept.retainAll(voters);

                assertThat(next).as(path).isNotEqualTo(voters);
                assertThat(kept.size() * 2).as("%s, by %s", path, next).isGreaterThanOrEqualTo(next.size());
                if (next.contains(leader)) {
                    voters = next;
                } else { // a leader does not remove itself
                    leader =
                            wanted.stream().filter(voters::contains).findFirst().orElseThrow();
                }
            }
        }
    }

    private static Set<String> some(Random random) {
        return random.ints(0, 7)
                .distinct()
                .limit(1 + random.nextInt(3))
                .mapToObj(node -> "n" + node)
                .collect(Collectors.toSet());
    }

    private static VoterChange change(String wanted, String voters, String leader, String present) {
        return new VoterChange(
                List.of(wanted.split(" ", -1)),
                Set.of(voters.split(" ", -1)),
                leader::equals,
                Set.of(present.split(" ", -1)));
    }
}
