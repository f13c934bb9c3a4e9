package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.cluster.v1.Member;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplacementStateTest {
    /** A node is written as {@code ID@port}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # local node | members                   | set aside | state of n2
            ''           | n1-a@1                    | ''        | OUTSIDE
            n2-new@2     | n1-a@1 n22-b@2            | ''        | OUTSIDE
            n2-old@2     | n1-a@1 n2-old@2           | ''        | MEMBER
            n2-old@9     | n1-a@1 n2-old@2           | ''        | MEMBER
            n2-new@2     | n1-a@1 n2-new@2           | n2-old    | MEMBER
            ''           | n1-a@1 n2-old@2           | ''        | LOST
            ''           | n1-a@1 n2-old@2           | n2-old    | LOST
            n2-new@2     | n1-a@1 n2-old@2           | ''        | UNFINISHED
            n2-new@2     | n1-a@1 n2-old@2 n2-new@2  | ''        | UNFINISHED
            n2-new@2     | n1-a@1 n2-new@2 n2-old@2  | ''        | UNFINISHED
            n2-new@9     | n1-a@1 n2-old@2           | n2-old    | UNFINISHED
            n2-old@2     | n1-a@1 n2-new@9           | ''        | SUPERSEDED
            n2-old@2     | n1-a@1 n2-old@2 n2-new@9  | ''        | SUPERSEDED
            n2-new@2     | n1-a@1 n2-third@9         | n2-old    | SUPERSEDED
            """)
    void stateFollowsFromTheLocalNodeAndTheMembers(
            String local, String members, String setAside, ReplacementState expected) {
        Optional<Member> node = parse(local).stream().findFirst();
        List<Member> named = ReplacementState.named("n2", parse(members));

        assertThat(ReplacementState.of(node, named, member -> member.getId().equals(setAside)))
                .isEqualTo(expected);
    }

    private static List<Member> parse(String nodes) {
        return Stream.of(nodes.split(" ", -1))
                .filter(node -> !node.isEmpty())
                .map(node -> node.split("@", -1))
                .map(parts -> Member.newBuilder()
                        .setId(parts[0])
                        .setAddress("127.0.0.1:" + parts[1])
                        .build())
                .toList();
    }
}
