package kvstore.course.distributed;

import java.io.IOException;
import java.time.Duration;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAccumulator;

/** Injects a fault while clients write, and measures how long their writes stall. */
final class Outage {
    /** Each client's writes before the fault, and after it. So many keys include some of every shard. */
    static final int WRITES = 20;

    /** Breaks the store. */
    @FunctionalInterface
    interface Fault {
        void inject() throws IOException, InterruptedException;
    }

    private Outage() {}

    /**
     * Returns the milliseconds of the slowest write, with its retries. Empty if a write failed for the whole timeout.
     * One client injects the fault directly after an acknowledgement, while the writes of the others are in flight.
     */
    static OptionalDouble measure(Ledger ledger, Clients clients, Fault fault, Duration timeout)
            throws IOException, InterruptedException {
        ledger.write(clients, WRITES);
        AtomicBoolean hasBegun = new AtomicBoolean();
        AtomicBoolean isInjected = new AtomicBoolean();
        AtomicBoolean isDown = new AtomicBoolean();
        LongAccumulator slowestNanos = new LongAccumulator(Math::max, 0);
        clients.run(session -> {
            if (!hasBegun.getAndSet(true)) {
                try {
                    for (int written = 0; written < WRITES; written++) {
                        ledger.write(session, Session.TIMEOUT);
                    }
                    fault.inject();
                } finally {
                    isInjected.set(true);
                }
            }
            for (int afterFault = 0; afterFault < WRITES; ) {
                afterFault += isInjected.get() ? 1 : 0;
                long start = System.nanoTime();
                try {
                    ledger.write(session, timeout);
                } catch (IOException unavailable) {
                    isDown.set(true);
                    return;
                }
                slowestNanos.accumulate(System.nanoTime() - start);
            }
        });
        return isDown.get() ? OptionalDouble.empty() : OptionalDouble.of(slowestNanos.get() / 1e6);
    }
}
