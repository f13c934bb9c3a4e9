package kvstore.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.cluster.contacts.VotingRight;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import org.junit.jupiter.api.Test;

/** Tests when a node may vote while its peers may still have a different address for it. */
class CloneWatchTest {
    private static final Member HERE =
            Member.newBuilder().setId("n2-1").setAddress("10.0.0.2:7401").build();
    private static final Member BEFORE =
            HERE.toBuilder().setAddress("10.0.0.1:7401").build();

    private final VotingRight vote = new VotingRight();
    private final AtomicLong nanos = new AtomicLong();
    private final List<NodeStatus> answers = new ArrayList<>();

    private CloneWatch begin(Member known, boolean listensElsewhere) {
        return new CloneWatch(HERE, List.of(known), listensElsewhere, vote, addresses -> answers, nanos::get);
    }

    @Test
    void aNodeThatIsWhereOthersKnowItVotesAtOnce() {
        begin(HERE, false);

        assertThat(vote.isSuspended()).isFalse();
    }

    @Test
    void relocatedNodeVotesWhenNoCloneAnswersAtItsAddress() {
        CloneWatch watch = begin(BEFORE, false);
        watch.look(List.of(BEFORE), false);
        assertThat(vote.isSuspended()).isTrue();

        nanos.addAndGet(TimeUnit.SECONDS.toNanos(3));
        watch.look(List.of(BEFORE), false);

        assertThat(vote.isSuspended()).isFalse();
        assertThat(watch.found()).isEmpty();
    }

    @Test
    void aCopyOfTheNodeThatOthersReachNeverVotes() {
        CloneWatch watch = begin(BEFORE, false);
        answers.add(NodeStatus.newBuilder()
                .setNode(HERE.getId())
                .setAddress(BEFORE.getAddress())
                .setStart(-1)
                .build());

        watch.look(List.of(BEFORE), false);
        answers.clear();
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(3));
        watch.look(List.of(BEFORE), false);

        assertThat(vote.isSuspended()).isTrue();
        assertThat(watch.found()).contains("is already running at " + BEFORE.getAddress());
    }

    @Test
    void aNodeBehindAForwardedPortVotesAsSoonAsItReachesItself() {
        CloneWatch watch = begin(HERE, true);
        assertThat(vote.isSuspended()).isTrue();
        answers.add(NodeStatus.newBuilder()
                .setNode(HERE.getId())
                .setStart(watch.start())
                .build());

        watch.look(List.of(HERE), false);

        assertThat(vote.isSuspended()).isFalse();
    }
}
