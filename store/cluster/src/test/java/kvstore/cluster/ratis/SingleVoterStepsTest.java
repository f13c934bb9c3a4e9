package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import kvstore.consensus.Configuration;
import kvstore.consensus.Peer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A configuration is written as its voters, a slash, and its learners, with one letter for each member. */
class SingleVoterStepsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"abc/ abc/d", "abc/ abcd/ abd/", "abc/de abcd/e abd/ce", "a/bc ab/c abc/", "abcde/ abce/d abc/de"
            })
    void eachStepAddsOrRemovesOneVoterAndAdditionsComeFirst(String path) {
        List<Configuration> steps =
                Stream.of(path.split(" ", -1)).map(step -> parse(step, "host")).toList();
        Configuration wanted = steps.getLast();

        assertThat(Stream.iterate(steps.get(0), step -> SingleVoterSteps.next(step, wanted))
                        .limit(steps.size()))
                .isEqualTo(steps);
    }

    @Test
    void newAddressIsNotANewVoter() {
        assertThat(SingleVoterSteps.next(parse("abc/", "old"), parse("abc/", "new")))
                .isEqualTo(parse("abc/", "new"));
    }

    private static Configuration parse(String members, String address) {
        String[] roles = members.split("/", -1);
        return new Configuration(peers(roles[0], address), peers(roles[1], address));
    }

    private static List<Peer> peers(String ids, String address) {
        return ids.chars()
                .mapToObj(id -> new Peer(Character.toString(id), address, address))
                .toList();
    }
}
