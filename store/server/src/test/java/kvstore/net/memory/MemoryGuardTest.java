package kvstore.net.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import kvstore.net.link.LimitLog;
import org.junit.jupiter.api.Test;

class MemoryGuardTest {
    private static final int MIB = 1 << 20;

    private final List<String> events = new ArrayList<>();
    private final LimitLog log = new LimitLog(warning -> {});
    private final MemoryBudget budget = new MemoryBudget(16 * MIB, tick -> {}, log);
    private final Leases leases = new Leases(budget);
    private long usedBytes;
    private long nanos;

    private final MemoryGuard.Gauge gauge = new MemoryGuard.Gauge() {
        @Override
        public String name() {
            return "heap";
        }

        @Override
        public long limitBytes() {
            return 100 * MIB;
        }

        @Override
        public long usedBytes(long thresholdBytes, boolean hasReleased) {
            return usedBytes;
        }
    };
    private final MemoryGuard guard = new MemoryGuard(budget, List.of(gauge), check -> {}, () -> nanos, log);

    @Test
    void nothingLargeIsAdmittedUntilTheMemoryIsFreeAgain() {
        measure(90);
        leases.forWork().await(MIB, () -> events.add("work"));
        assertThat(leases.forInput(() -> {}).tryReceiveDeclared(0, MIB, () -> events.add("input")))
                .isFalse();
        assertThat(events).isEmpty();

        measure(80);

        assertThat(events).containsExactly("work", "input");
    }

    @Test
    void smallRequestsAndThoseOfNodesContinue() {
        measure(90);

        assertThat(leases.forWork().tryHold(100_000)).isTrue();
        assertThat(leases.forInput(() -> {}).tryReceiveDeclared(0, 100_000, null))
                .isTrue();
        assertThat(leases.forNode().tryHold(5 * MIB)).isTrue();
    }

    @Test
    void largestClientsAreDisconnectedWhetherOrNotTheyWereCharged() {
        connect("small", MIB);
        connect("uncharged", 12 * MIB);
        Lease charged = leases.forReplies(() -> events.add("charged"));
        charged.hold(10 * MIB);
        charged.awaitClient(true);
        measure(84);
        assertThat(events).isEmpty();

        measure(90);

        assertThat(events).containsExactly("uncharged", "charged");
    }

    @Test
    void heapThatIsFullOfDataCostsNoConnectionAndStillServesLargeRequests() {
        connect("innocent", MIB);
        measure(90);
        Lease first = leases.forWork();
        first.await(10 * MIB, () -> events.add("first"));
        leases.forWork().await(MIB, () -> events.add("second"));

        nanos += MemoryGuard.ACUTE_NANOS;
        measure(90);
        assertThat(events).containsExactly("first");

        first.close();
        assertThat(events).containsExactly("first", "second");
    }

    private void measure(int usedMebibytes) {
        usedBytes = (long) usedMebibytes * MIB;
        guard.check();
    }

    private void connect(String name, long bytes) {
        guard.add(new MemoryGuard.Client() {
            @Override
            public long heldBytes() {
                return bytes;
            }

            @Override
            public void disconnect() {
                events.add(name);
            }
        });
    }
}
