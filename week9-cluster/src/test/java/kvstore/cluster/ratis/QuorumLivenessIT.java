package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import kvstore.cluster.group.Members;
import kvstore.cluster.v1.Member;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Liveness of real Ratis members: after outages and membership changes, any quorum of the voters commits writes. */
@LongTest
@Timeout(1_200)
class QuorumLivenessIT {
    @TempDir
    private Path directory;

    /** A replica move adds an unknown member. A voter swap promotes one that the absent voter knows as a learner. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void voterThatMissedAChangeElectsTheNewMember(boolean wasLearner) throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            List<Member> first = group.members();
            Member added = TestGroup.newMember("n4");
            group.start(added, List.of());
            if (wasLearner) {
                change(group, new Members(first, List.of(added)));
                Eventually.isTrue(
                        () -> group.member("n1").configuration().members().has("n4"));
            }
            group.stop("n1");
            replace(group, first, first.get(2), added);

            group.stop("n2");
            group.start("n1");

            assertCommits(group, "n1 and n4 are up");
        }
    }

    @Test
    void anyQuorumCommitsAfterRandomOutagesAndMoves() throws Exception {
        Random random = new Random(Setting.seed());
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            List<Member> voters = new ArrayList<>(group.members());
            Member down = voters.get(0);
            group.stop(down.getId());
            for (int round = 0; round < Sample.of(4, 12); round++) {
                for (int moves = 1 + random.nextInt(2); moves > 0; moves--) {
                    Member added = TestGroup.newMember("m" + round + "x" + moves);
                    group.start(added, List.of());
                    voters = replace(group, voters, anyExcept(down, voters, random), added);
                }
                Member returning = down;
                down = anyExcept(returning, voters, random);

                group.stop(down.getId());
                group.start(returning, group.members().contains(returning) ? group.members() : List.of());

                assertCommits(
                        group, "round " + round + ": " + returning.getId() + " is back, " + down.getId() + " is down");
            }
        }
    }

    private static Member anyExcept(Member excluded, List<Member> voters, Random random) {
        return voters.stream().filter(voter -> !voter.equals(excluded)).toList().get(random.nextInt(voters.size() - 1));
    }

    /** Replaces a voter, stops it, and returns the new voters. */
    private static List<Member> replace(TestGroup group, List<Member> voters, Member removed, Member added)
            throws Exception {
        List<Member> all = new ArrayList<>(voters);
        all.add(added);
        change(group, new Members(all, List.of()));
        if (group.nameOf(group.leader()).equals(removed.getId())) {
            group.leader().handOver(added.getId());
        }
        all.remove(removed);
        change(group, new Members(all, List.of()));
        group.stop(removed.getId());
        return all;
    }

    private static void change(TestGroup group, Members members) throws Exception {
        group.write(TestGroup.put("key", "value")); // a new member needs some state to fetch
        group.leader().configuration().change(members);
    }

    private static void assertCommits(TestGroup group, String situation) {
        assertThatCode(() -> group.write(TestGroup.put("situation", situation)))
                .as(situation)
                .doesNotThrowAnyException();
    }
}
