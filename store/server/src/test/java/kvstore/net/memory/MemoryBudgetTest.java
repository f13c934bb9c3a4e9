package kvstore.net.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import kvstore.net.link.LimitLog;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    private static final int MIB = 1 << 20;

    private final Queue<Runnable> ticks = new ArrayDeque<>();
    private final List<String> events = new ArrayList<>();
    private final MemoryBudget budget = new MemoryBudget(16 * MIB, ticks::add, new LimitLog(warning -> {}));
    private final Leases leases = new Leases(budget);

    @Test
    void waitingRequestsAreAdmittedInOrderAndNotOvertaken() {
        Lease first = holding(10 * MIB);
        Lease large = awaiting(12 * MIB, "large");
        var _ = awaiting(5 * MIB, "medium");
        assertThat(leases.forWork().tryHold(MIB)).isFalse();

        first.close();
        assertThat(events).containsExactly("large");

        large.close();
        assertThat(events).containsExactly("large", "medium");
    }

    @Test
    void holdersThatNeedMoreDoNotDeadlock() {
        Lease one = holding(8 * MIB);
        Lease other = holding(8 * MIB);

        one.await(16 * MIB, () -> events.add("one"));
        other.await(16 * MIB, () -> events.add("other"));
        one.close();

        assertThat(events).containsExactly("one", "other");
    }

    @Test
    void smallRequestsAndThoseOfNodesPassAFullBudget() {
        var _ = holding(16 * MIB);
        var _ = awaiting(MIB, "waiter");

        assertThat(leases.forWork().tryHold(100_000)).isTrue();
        assertThat(leases.forNode().tryHold(5 * MIB)).isTrue();
    }

    @Test
    void partialRequestsCompleteOneAtATimeWhileTheInputIsFull() {
        Lease one = receiving(3 * MIB, "one");
        Lease other = receiving(3 * MIB, "other");

        assertThat(one.mayReceive(() -> events.add("one's turn"))).isTrue();
        assertThat(other.mayReceive(() -> events.add("other's turn"))).isFalse();
        one.hold(6 * MIB);
        assertThat(one.mayReceive(() -> events.add("one's turn"))).isTrue();
        assertThat(events).isEmpty();

        one.hold(2 * MIB); // its request is answered, and the next one has begun
        assertThat(events).containsExactly("other's turn");
        assertThat(one.mayReceive(() -> {})).isFalse();
    }

    @Test
    void stalledSenderLosesItsTurnWithItsConnection() {
        Lease stalled = receiving(5 * MIB, "stalled");
        assertThat(stalled.mayReceive(() -> {})).isTrue();
        stalled.awaitClient(true);
        assertThat(receiving(MIB, "other").mayReceive(() -> events.add("other's turn")))
                .isFalse();

        tick(MemoryBudget.STALL_TICKS + 1, () -> {});
        stalled.close();

        assertThat(events).containsExactly("stalled is disconnected", "other's turn");
    }

    @Test
    void stalledReadersAreDisconnectedOnlyAsFarAsOthersNeedTheirMemory() {
        var _ = unread(4 * MIB, "small");
        var _ = unread(10 * MIB, "large");
        assertThat(ticks).as("checks while no request waits").isEmpty();

        var _ = awaiting(8 * MIB, "waiter");
        tick(MemoryBudget.STALL_TICKS + 1, () -> {});

        assertThat(events).containsExactly("large is disconnected");
    }

    @Test
    void readerThatTricklesCannotKeepOthersWaitingForever() {
        Lease slow = unread(16 * MIB, "slow");
        var _ = awaiting(MIB, "waiter");

        tick(MemoryBudget.SLOW_TICKS - 1, slow::progressed);
        assertThat(events).isEmpty();

        tick(1, slow::progressed);
        assertThat(events).containsExactly("slow is disconnected");
    }

    @Test
    void stoppedServerLeavesNothingBehind() {
        Lease late = holding(16 * MIB);
        var _ = awaiting(MIB, "waiter");

        leases.close();
        late.hold(MIB);

        assertThat(budget.usedBytes()).isZero();
        assertThat(events).isEmpty();
    }

    private Lease holding(int bytes) {
        Lease lease = leases.forWork();
        assertThat(lease.tryHold(bytes)).isTrue();
        return lease;
    }

    private Lease awaiting(int bytes, String name) {
        Lease lease = leases.forWork();
        lease.await(bytes, () -> events.add(name));
        return lease;
    }

    private Lease receiving(int bytes, String name) {
        Lease lease = leases.forInput(() -> events.add(name + " is disconnected"));
        lease.hold(bytes);
        return lease;
    }

    private Lease unread(int bytes, String name) {
        Lease lease = leases.forReplies(() -> events.add(name + " is disconnected"));
        lease.hold(bytes);
        lease.awaitClient(true);
        return lease;
    }

    private void tick(int count, Runnable beforeEach) {
        for (int i = 0; i < count; i++) {
            beforeEach.run();
            ticks.remove().run();
        }
    }
}
