package kvstore.naive.election;

import static kvstore.naive.election.NaiveNode.Kind.HEARTBEAT;
import static kvstore.naive.election.NaiveNode.Kind.REQUEST_VOTE;
import static kvstore.naive.election.NaiveNode.Kind.VOTE;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import kvstore.docs.WorkedExample;
import kvstore.naive.election.NaiveNode.Message;
import kvstore.naive.election.NaiveNode.Role;
import org.junit.jupiter.api.Test;

/** Checks the worked examples of chapter 7.0. It is outside the week's module, because a working copy has no chapters. */
class NaiveElectionExamplesTest {
    private final NaiveNode.Disk disk = new NaiveNode.Disk();
    private final List<String> sent = new ArrayList<>();
    private final NaiveNode node = start(0);

    @Test
    void timerExpiresTenTicksAfterTheHeartbeat() throws Exception {
        WorkedExample example = WorkedExample.of("naive-timeout");

        ticks(9);
        example.hasRow("9 ticks", elapsed(), node.role != Role.FOLLOWER);
        node.receive(new Message(HEARTBEAT, "n2", 0));
        example.hasRow("a heartbeat", elapsed(), node.role != Role.FOLLOWER);
        ticks(9);
        example.hasRow("9 more ticks", elapsed(), node.role != Role.FOLLOWER);
        ticks(1);
        example.hasRow("1 more tick", elapsed(), node.role != Role.FOLLOWER);
    }

    @Test
    void candidateWinsWithOneMoreVote() throws Exception {
        WorkedExample example = WorkedExample.of("naive-votes");

        ticks(10);
        example.hasRow("timeout", node.role, node.vote, takeSent());
        node.receive(new Message(REQUEST_VOTE, "n2", node.term));
        example.hasRow("REQUEST_VOTE from n2", node.role, node.vote, takeSent());
        node.receive(new Message(VOTE, "n3", node.term));
        example.hasRow("VOTE from n3", node.role, node.vote, takeSent());
    }

    @Test
    void newTermFreesTheVote() throws Exception {
        WorkedExample example = WorkedExample.of("naive-terms");
        node.term = 1;
        node.vote = "n2";

        for (int term = 1; term <= 2; term++) {
            node.receive(new Message(REQUEST_VOTE, "n3", term));
            example.hasRow("REQUEST_VOTE from n3, term " + term, node.term, node.vote, takeSent());
        }
        ticks(10);
        example.hasRow("timeout", node.term, node.vote, takeSent());
    }

    @Test
    void onlyTheNewerHeartbeatDeposesTheLeader() throws Exception {
        node.term = 2;
        node.role = Role.LEADER;

        for (int term : List.of(1, 3)) {
            node.receive(new Message(HEARTBEAT, "n2", term));
            WorkedExample.of("naive-old-leader").hasRow("term " + term, node.role);
        }
    }

    @Test
    void randomNumberIsAddedToTheTimeout() throws Exception {
        WorkedExample.of("naive-random")
                .contains("returns 4, the timeout is " + WorkedExample.invoke(start(4), "nextTimeout") + " ticks");
    }

    @Test
    void voteSurvivesARestart() throws Exception {
        node.receive(new Message(REQUEST_VOTE, "n2", 3));

        NaiveNode restarted = start(0);

        WorkedExample.of("naive-restart").contains("has term " + restarted.term + " and vote " + restarted.vote);
    }

    private NaiveNode start(int drawn) {
        Random fixed = new Random() {
            private static final long serialVersionUID = 1;

            @Override
            public int nextInt(int bound) {
                return drawn;
            }
        };
        return new NaiveNode("n1", disk, fixed, (to, message) -> sent.add(message.kind() + " to " + to));
    }

    private void ticks(int count) {
        for (int i = 0; i < count; i++) {
            node.tick();
        }
    }

    private int elapsed() throws ReflectiveOperationException {
        Field field = NaiveNode.class.getDeclaredField("elapsed");
        field.setAccessible(true);
        return field.getInt(node);
    }

    private String takeSent() {
        String text = sent.isEmpty() ? "nothing" : String.join(", ", sent);
        sent.clear();
        return text;
    }
}
