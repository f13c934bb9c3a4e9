package kvstore.net.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import kvstore.net.link.LimitLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    void urgentLeasePassesTheQueueButCannotStarveIt() {
        Lease holder = holding(8 * MIB);
        Lease whole = awaiting(16 * MIB, "whole");
        Lease scan = leases.forWork();
        scan.makeUrgent();

        for (int page = 0; page <= Pool.MAX_OVERTAKES; page++) {
            scan.await(MIB, () -> events.add("page"));
        }
        assertThat(events).hasSize(Pool.MAX_OVERTAKES).containsOnly("page");

        events.clear();
        holder.close();
        whole.close();
        assertThat(events).containsExactly("whole", "page");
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

    @ParameterizedTest
    @CsvSource({"1, 100", "3, 100", "9, 100", "16, 100", "9, 50"})
    void hundredFrozenReadersDelayARequestByAtMostThirtySeconds(int megabytes, int place) {
        for (int i = 0; i <= 100; i++) {
            if (i == place) {
                var _ = awaiting(megabytes * MIB, "healthy");
            } else {
                Lease frozen = frozenClient(leases::forReplies);
                frozen.await((long) megabytes * MIB, () -> frozen.awaitClient(true));
            }
        }

        assertThat(secondsUntil("healthy")).isLessThanOrEqualTo(30);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void hundredFrozenSendersDelayARequestByAtMostThirtySeconds(int megabytes) {
        for (int i = 0; i < 100; i++) {
            Lease frozen = frozenClient(leases::forInput);
            frozen.awaitClient(frozen.tryReceiveDeclared(0, (long) megabytes * MIB, () -> frozen.awaitClient(true)));
        }
        assertThat(leases.forInput(() -> {}).tryReceiveDeclared(0, MIB, () -> events.add("healthy")))
                .isFalse();

        assertThat(secondsUntil("healthy")).isLessThanOrEqualTo(30);
    }

    @Test
    void oneFrozenClientDoesNotShortenTheTimeoutOfOthers() {
        Lease frozen = frozenClient(leases::forReplies);
        frozen.hold(2 * MIB);
        frozen.awaitClient(true);
        Lease pausing = unread(14 * MIB, "pausing");
        for (int i = 0; i < 100; i++) {
            var _ = awaiting(16 * MIB, "waiter");
        }

        tick(MemoryBudget.STALL_TICKS + 2, pausing::progressed);
        tick(MemoryBudget.STALL_TICKS - 1, () -> {});

        assertThat(frozen.isClosed()).isTrue();
        assertThat(events).isEmpty();
    }

    @Test
    void thousandsOfDeclaredRequestsExceedTheInputPoolByAtMostTwo() {
        int bytes = 320 << 10;
        Queue<Lease> admitted = new ArrayDeque<>();
        for (int i = 0; i < 3_000; i++) {
            Lease lease = leases.forInput(() -> {});
            if (lease.tryReceiveDeclared(0, bytes, () -> admitted.add(lease))) {
                admitted.add(lease);
            }
        }

        for (int i = 0; i < 3_000; i++) {
            assertThat(budget.usedBytes())
                    .isEqualTo((long) admitted.size() * bytes)
                    .isLessThan(4 * MIB + 2 * bytes);
            admitted.remove().close();
        }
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

    /** Returns the lease of a client that closes when it is disconnected. */
    private static Lease frozenClient(Function<Runnable, Lease> kind) {
        AtomicReference<Lease> lease = new AtomicReference<>();
        Lease created = kind.apply(() -> Objects.requireNonNull(lease.get()).close());
        lease.set(created);
        return created;
    }

    private int secondsUntil(String event) {
        int count = 0;
        for (; !events.contains(event); count++) {
            ticks.remove().run();
        }
        return Math.ceilDiv(count, MemoryBudget.TICKS_PER_SECOND);
    }

    private void tick(int count, Runnable beforeEach) {
        for (int i = 0; i < count; i++) {
            beforeEach.run();
            ticks.remove().run();
        }
    }
}
