package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.cluster.v1.Checksum;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.Login;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class DataCheckTest {
    private static final long COPIED = 7;

    /** The log index at which each of two nodes computes its checksum. */
    private final List<Long> entries = new ArrayList<>(List.of(0L, 0L));

    /** The number of further status requests during which both nodes are still computing their checksums. */
    private int pollsUntilDone;

    @Test
    void slowChecksumIsRequestedOnlyOnce() throws Exception {
        pollsUntilDone = 5;
        List<String> requests = new ArrayList<>();
        DataCheck check = new DataCheck(
                new TwoNodes(),
                (through, group) -> {
                    requests.add(group);
                    entries.replaceAll(entry -> COPIED);
                    return COPIED;
                },
                0);

        assertThat(check.compare()).containsExactly(List.of(checksum(COPIED), checksum(COPIED)));
        assertThat(requests).hasSize(1);
    }

    @Test
    void aCopyThatArrivedLaterThanTheQuestionIsAskedAgain() throws Exception {
        DataCheck check = new DataCheck(new TwoNodes(), (through, group) -> take(), 0);

        assertThat(check.compare()).containsExactly(List.of(checksum(COPIED + 1), checksum(COPIED + 1)));
    }

    /**
     * Simulates a checksum request and returns its log index. The second node's snapshot starts at {@link #COPIED}, so
     * that node has no checksum for an earlier index.
     */
    private long take() {
        long entry = entries.get(0) == 0 ? COPIED - 1 : COPIED + 1;
        entries.set(0, entry);
        if (entry > COPIED) {
            entries.set(1, entry);
        }
        return entry;
    }

    private static Checksum checksum(long entry) {
        return Checksum.newBuilder().setIndex(entry).build();
    }

    private final class TwoNodes implements ClusterNodes {
        @Override
        public Login login() {
            return Login.NONE;
        }

        @Override
        public ClusterState state() {
            pollsUntilDone--;
            return new ClusterState(List.of(node("n1", entries.get(0)), node("n2", entries.get(1))));
        }

        private NodeState node(String name, long entry) {
            GroupStatus group = GroupStatus.newBuilder()
                    .setGroup("a")
                    .setApplied(COPIED + 1)
                    .setRunningChecksum(pollsUntilDone > 0 ? entry : 0)
                    .setChecksum(checksum(pollsUntilDone > 0 ? 0 : entry))
                    .build();
            return NodeState.remote(
                    Member.newBuilder().setId(name).build(),
                    Optional.of(NodeStatus.newBuilder().addGroups(group).build()));
        }

        @Override
        public <T> T ask(Question<T> question) {
            throw new AssertionError("nothing else is asked");
        }
    }
}
