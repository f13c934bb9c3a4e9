package kvstore.cluster.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.v1.Member;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

class MembersTest {
    private static final int STEPS = 2_000;

    @Test
    void aNodeThatComesGetsAVoteTogetherWithTheNextOne() {
        Members one = members("n1", "");

        Members two = settled(one.with(member("n2")), List.of("n2"));
        Members three = settled(two.with(member("n3")), List.of("n2", "n3"));
        Members four = settled(three.with(member("n4")), List.of("n4"));

        assertThat(two).isEqualTo(members("n1", "n2"));
        assertThat(three).isEqualTo(members("n1 n2 n3", ""));
        assertThat(four).isEqualTo(members("n1 n2 n3", "n4"));
    }

    /** Until the last promotion there are two voters, and the new node is unproven. */
    @Test
    void theNewNodeGetsItsVoteLast() {
        Optional<Members> next = members("n1", "n3 n2").withNextVote(List.of("n2", "n3"));

        assertThat(next).contains(members("n1 n2", "n3"));
    }

    @Test
    void downLearnerIsNotPromoted() {
        assertThat(members("n1", "n2 n3").withNextVote(Set.of("n3"))).isEmpty();
    }

    @Test
    void learnerReplacesALeavingVoter() {
        assertThat(members("n1 n2 n3", "n4").without("n2", Set.of("n4"))).isEqualTo(members("n1 n3 n4", ""));
        assertThat(members("n1 n2 n3", "n4").without("n4", Set.of("n4"))).isEqualTo(members("n1 n2 n3", ""));
        assertThat(members("n1 n2 n3 n4", "n5").without("n2", Set.of("n5"))).isEqualTo(members("n1 n3 n4", "n5"));
    }

    @Test
    void newNodeReplacesAnother() {
        Members joined = members("n1 n2 n3", "").with(member("new"));

        assertThat(joined.withInPlaceOf("n2", member("new"))).isEqualTo(members("n1 new n3", ""));
    }

    @Test
    void interruptedReplacementOnlyRemovesTheOldNode() {
        assertThat(members("n1 n2 n3 new", "n5").withInPlaceOf("n2", member("new")))
                .isEqualTo(members("n1 n3 new", "n5"));
    }

    /** Otherwise a leader failure midway could leave voters that do not know each other. */
    @Test
    void aMajorityOfTheVotersHasVotedBeforeWhateverComesAndGoes() {
        Random random = new Random(Setting.seed());
        Members now = members("n0", "");
        for (int i = 1; i < STEPS; i++) {
            List<String> ids = now.all().stream().map(Member::getId).toList();
            Set<String> ready = ids.stream().filter(id -> random.nextBoolean()).collect(Collectors.toSet());
            String some = ids.get(random.nextInt(ids.size()));
            boolean grow = ids.size() < 2 || (ids.size() < 9 && random.nextBoolean());
            if (!grow && now.voters().size() == 1 && now.isVoter(some)) {
                continue; // the only voter cannot leave until another node is promoted
            }
            Members next = grow ? now.with(member("n" + i)) : now.without(some, ready);
            checkStep(now, next);
            Optional<Members> vote = next.withNextVote(ready);
            vote.ifPresent(more -> checkStep(next, more));
            now = vote.orElse(next);
        }
    }

    private static void checkStep(Members before, Members after) {
        Set<Member> kept = new HashSet<>(after.voters());
        kept.retainAll(before.voters());

        assertThat(kept.size() * 2)
                .as("%s, then %s", before, after)
                .isGreaterThanOrEqualTo(after.voters().size());
        assertThat(after.voters()).hasSizeLessThanOrEqualTo(Members.MAX_VOTERS);
        assertThat(after.all()).doesNotHaveDuplicates();
    }

    private static Members settled(Members members, List<String> ready) {
        Members now = members;
        for (Optional<Members> next = Optional.of(now); next.isPresent(); next = now.withNextVote(ready)) {
            now = next.get();
        }
        return now;
    }

    private static Members members(String voters, String learners) {
        return new Members(all(voters), all(learners));
    }

    private static List<Member> all(String ids) {
        return Stream.of(ids.split(" "))
                .filter(id -> !id.isEmpty())
                .map(MembersTest::member)
                .toList();
    }

    private static Member member(String id) {
        return Member.newBuilder().setId(id).build();
    }
}
