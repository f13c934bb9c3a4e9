package kvstore.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import kvstore.cluster.v1.Member;
import org.junit.jupiter.api.Test;

class JoiningNodeTest {
    private static final Member OLD = member("n1-aaaaaa");
    private static final Member SUCCESSOR = member("n1-bbbbbb");
    private static final Member JOINING = member("n7-cccccc");

    @Test
    void ambiguousNameIsRejectedWithBothIds() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JoiningNode.idOf("n1", List.of(OLD, SUCCESSOR), JOINING))
                .withMessageContainingAll("use the id of one", OLD.getId(), SUCCESSOR.getId());
    }

    @Test
    void idSelectsOneOfTwoMembersWithTheSameName() {
        assertThat(JoiningNode.idOf(SUCCESSOR.getId(), List.of(OLD, SUCCESSOR), JOINING))
                .isEqualTo(SUCCESSOR.getId());
    }

    @Test
    void resumedReplacementIgnoresItsOwnName() {
        assertThat(JoiningNode.idOf("n1", List.of(SUCCESSOR, OLD), SUCCESSOR)).isEqualTo(OLD.getId());
    }

    @Test
    void completedReplacementHasNoMemberToReplace() {
        assertThat(JoiningNode.idOf("n1", List.of(SUCCESSOR), SUCCESSOR)).isEmpty();
    }

    private static Member member(String id) {
        return Member.newBuilder().setId(id).build();
    }
}
