package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import kvstore.cluster.v1.BalanceReply;
import org.junit.jupiter.api.Test;

class RebalanceDriverTest {
    private static final BalanceReply EVEN =
            BalanceReply.newBuilder().setEven(true).build();

    private static final RebalanceDriver.Asked NOBODY = () -> {
        throw new IOException("no leader");
    };

    private final List<Integer> movesLeft = new ArrayList<>();

    private static RebalanceDriver answering(RebalanceDriver.Asked... answers) {
        Deque<RebalanceDriver.Asked> left = new ArrayDeque<>(List.of(answers));
        return new RebalanceDriver(() -> left.remove().ask(), 0);
    }

    private static RebalanceDriver.Asked moving(int left) {
        return () -> BalanceReply.newBuilder().setMovesLeft(left).build();
    }

    @Test
    void pollsUntilBalancedAndReportsProgress() throws Exception {
        BalanceReply last =
                answering(moving(3), moving(1), () -> EVEN).finish(state -> movesLeft.add(state.getMovesLeft()));

        assertThat(last).isEqualTo(EVEN);
        assertThat(movesLeft).containsExactly(3, 1);
    }

    @Test
    void continuesAfterABriefLossOfTheLeader() throws Exception {
        BalanceReply last = answering(moving(3), NOBODY, NOBODY, () -> EVEN).finish(state -> {});

        assertThat(last).isEqualTo(EVEN);
    }

    @Test
    void timesOutWithTheLastErrorIfNoNodeResponds() {
        RebalanceDriver balancing = new RebalanceDriver(NOBODY, 0);

        assertThatThrownBy(() -> balancing.finish(state -> {})).hasMessage("no leader");
    }
}
