package kvstore.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kvstore.cluster.group.Members;
import kvstore.cluster.v1.Member;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepRuleTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            # voters and learners before and after the step; the working members; the start of the obstacle
            a b c/d, a b d/c, a b d,
            a b c/d, a b d/c, a b,   d cannot become a voter
            a b c/d, a b d/c, a b c, d cannot become a voter
            a/b c,   a b/c,   a c,   b cannot become a voter
            a b c/d, a b/d,   a b,
            a b c/,  a b/,    a c,   the voters would have no quorum
            a b c/,  a b x/,  a b,
            a b c/d, a b c/,  a,
            """)
    void stepNeedsWorkingNewVotersAndAWorkingQuorum(String now, String next, String working, String obstacle) {
        assertThat(StepRule.obstacle(members(now), members(next), Set.of(working.split(" ", -1)))
                        .map(text -> text.split(",", -1)[0])
                        .orElse(null))
                .isEqualTo(obstacle);
    }

    private static Members members(String text) {
        String[] parts = text.split("/", -1);
        return new Members(nodes(parts[0]), nodes(parts[1]));
    }

    private static List<Member> nodes(String ids) {
        return Stream.of(ids.split(" ", -1))
                .filter(id -> !id.isEmpty())
                .map(id -> Member.newBuilder().setId(id).build())
                .toList();
    }
}
