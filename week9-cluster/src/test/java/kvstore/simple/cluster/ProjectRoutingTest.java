package kvstore.simple.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.simple.cluster.TestCluster.keyOf;
import static kvstore.simple.cluster.TestCluster.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kvstore.simple.cluster.SimulatedGroups.Fate;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Reply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The final project without faults. */
@ExtendWith(FailureReport.class)
class ProjectRoutingTest {
    @Test
    void commandsHaveTheRepliesOfOneServer() throws Exception {
        TestCluster cluster = new TestCluster();

        cluster.expect(new Reply.Status("PONG"), "PING");
        cluster.increment(1);
        cluster.delete(2);
        cluster.delete(2);

        cluster.assertContents();
        cluster.assertPlacement(1);
    }

    @Test
    void invalidCommandFailsAndChangesNothing() throws Exception {
        TestCluster cluster = new TestCluster();
        cluster.expect(Reply.ok(), "SET", "word", "fig");

        cluster.expectFailure("INCR", "word");
        cluster.expectFailure("SET", "word");
        cluster.expectFailure("SET", "\0hidden", 1);
        cluster.expectFailure("UNKNOWN", "word");
        cluster.expectFailure("JOIN", 0);
        cluster.expectFailure("JOIN", Groups.COUNT + 1);

        cluster.expect(new Reply.Int(1), "DEL", "word");
        cluster.assertContents();
    }

    @Test
    void joinMovesEveryKeyToItsOwner() throws Exception {
        TestCluster cluster = new TestCluster();
        for (int key = 0; key < 3 * Commands.MAX_RANGE_KEYS; key++) {
            cluster.set(key, key);
        }

        cluster.join(2);
        cluster.join(3);

        cluster.assertContents();
        cluster.assertRange(name(25), 7);
        cluster.assertPlacement(1, 2, 3);
    }

    @Test
    void binaryValuesSurviveAJoin() throws Exception {
        TestCluster cluster = new TestCluster();
        byte[] largest = new byte[Command.MAX_WORD_BYTES];
        Arrays.fill(largest, (byte) 0xff);
        cluster.expect(Reply.ok(), "SET", name(keyOf(2)), largest);
        cluster.expect(Reply.ok(), "SET", name(keyOf(1)), "");

        cluster.join(2);

        cluster.expect(new Reply.Bulk(largest), "GET", name(keyOf(2)));
        cluster.expect(new Reply.Bulk(new byte[0]), "GET", name(keyOf(1)));
    }

    @Test
    void binaryKeysSurviveAJoin() throws Exception {
        TestCluster cluster = new TestCluster();
        for (byte last = 0; last < TestCluster.KEYS; last++) {
            cluster.expect(Reply.ok(), "SET", new byte[] {(byte) 0xff, last}, 1);
        }

        cluster.join(2);

        for (byte last = 0; last < TestCluster.KEYS; last++) {
            cluster.expect(new Reply.Int(2), "INCR", new byte[] {(byte) 0xff, last});
        }
    }

    /** A test cannot add a command, so it expects the error with which the owner's {@link Commands} rejects one. */
    @Test
    void anyOtherCommandReachesTheOwnerOfItsFirstArgument() throws Exception {
        TestCluster cluster = new TestCluster(2);
        Commands oneServer = new Commands(SimulatedGroups.newStore());
        for (int owner = 1; owner <= 2; owner++) {
            Object[] words = {"ADDED", name(keyOf(owner)), "fig"};
            Set<Integer> reached = ConcurrentHashMap.newKeySet();
            cluster.network = (group, node) -> {
                reached.add(group);
                return Fate.DELIVERED;
            };

            Reply reply = cluster.call(words);

            assertThat(reached).as("the groups that received a message").contains(owner);
            assertThat(reply.toString())
                    .as("the reply to ADDED")
                    .contains(catchThrowable(() -> oneServer.handle(Command.of(words)))
                            .getMessage());
        }
    }

    /** The router's commands are your design, so the test records them, and sends them and their tails as a client. */
    @Test
    void clientCannotSendTheRoutersOwnCommands() throws Exception {
        TestCluster cluster = new TestCluster(2);
        cluster.restartRouter();
        cluster.assertContents();
        Commands oneServer = new Commands(SimulatedGroups.newStore());
        Set<String> tried = new HashSet<>(Set.of("JOIN/1", "OWNER/1"));

        for (Command sent : cluster.groups.received()) {
            for (int first = 0; first < sent.words().size(); first++) {
                Command tail =
                        new Command(sent.words().subList(first, sent.words().size()));
                boolean isNew = tried.add(tail.name() + "/" + tail.arguments());
                if (isNew && catchThrowable(() -> oneServer.handle(tail)) != null) {
                    cluster.expectFailure(tail.words().toArray());
                    cluster.expectFailure(tail.words().stream()
                            .map(ProjectRoutingTest::raised)
                            .toArray());
                }
            }
        }

        cluster.assertContents();
        cluster.restartRouter();
        cluster.assertContents();
        cluster.assertPlacement(1, 2);
    }

    /** Raises a number, so that a group cannot reject the command merely because it is outdated. */
    private static byte[] raised(byte[] word) {
        String text = new String(word, UTF_8);
        return text.matches("\\d{1,15}")
                ? Long.toString(Long.parseLong(text) + 1_000).getBytes(UTF_8)
                : word;
    }

    @Test
    void repeatedJoinChangesNothing() throws Exception {
        TestCluster cluster = new TestCluster(2);

        cluster.join(2);
        cluster.join(1);

        cluster.assertContents();
        cluster.assertPlacement(1, 2);
    }

    @Test
    void restartedRouterFindsTheRingOfItsOwnCluster() throws Exception {
        TestCluster cluster = new TestCluster(2);
        TestCluster other = new TestCluster();

        cluster.restartProcess();
        other.restartProcess();

        cluster.expect(new Reply.Int(2), "OWNER", name(keyOf(2)));
        other.expect(new Reply.Int(1), "OWNER", name(keyOf(2)));
        cluster.assertContents();
    }

    @Test
    void writesOfARestartedRouterAreNotMistakenForDuplicates() throws Exception {
        TestCluster cluster = new TestCluster(2);

        for (int restart = 0; restart < 3; restart++) {
            cluster.restartProcess();
            cluster.increment(keyOf(1));
            cluster.increment(keyOf(2));
        }

        cluster.assertContents();
    }
}
