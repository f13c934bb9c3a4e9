package kvstore.cluster.contacts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class VoterSetTest {
    @Test
    void halfOfTheVotersIsNoQuorum() {
        VoterSet voters = new VoterSet(Set.of("a", "b"), Set.of());

        assertThat(voters.isQuorum(Set.of("a", "learner"))).isFalse();
        assertThat(voters.isQuorum(Set.of("a", "b"))).isTrue();
    }

    @Test
    void membershipChangeNeedsAMajorityOfBothConfigurations() {
        VoterSet voters = new VoterSet(Set.of("a", "b", "d"), Set.of("a", "b", "c"));

        assertThat(voters.isQuorum(Set.of("a", "d"))).isFalse();
        assertThat(voters.isQuorum(Set.of("a", "c"))).isFalse();
        assertThat(voters.isQuorum(Set.of("a", "b"))).isTrue();
    }
}
