package kvstore.operator;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kvstore.net.KvClient;
import kvstore.waiting.Overload;

/** Checks that new clients can read and write all keys soon after a fault, and from then on. */
final class Availability {
    static final int RECOVERY_MILLIS = 30_000;

    /** A request that takes longer counts as an outage. It allows for a leadership transfer. */
    private static final int REQUEST_MILLIS = 5_000;

    /** The time without an outage after which the cluster counts as recovered. */
    private static final int STABLE_MILLIS = 3_000;

    private final Session session;
    private final String addresses;
    private final ColdData data;
    private final Entries entries;
    private final boolean writesConditionally;

    Availability(Session session, ColdData data, Entries entries, boolean writesConditionally) throws IOException {
        this.session = session;
        this.addresses = session.addresses();
        this.data = data;
        this.entries = entries;
        this.writesConditionally = writesConditionally;
    }

    /** Returns a client whose calls time out even if a node keeps the connection alive. */
    static KvClient connect(String addresses, int timeoutMillis) throws IOException {
        Duration timeout = Duration.ofMillis(timeoutMillis);
        return KvClient.connect(addresses, timeout).withTimeout(timeout);
    }

    /** Waits until the cluster has recovered, and fails at an outage that begins after the recovery time. */
    void requireRecovery() throws IOException, InterruptedException {
        watch(Deadline.after(RECOVERY_MILLIS), Deadline.after(0));
    }

    /** Like {@link #requireRecovery}, with a given recovery time, and for at least the given duration. */
    void watch(Deadline recovery, Deadline duration) throws IOException, InterruptedException {
        Overload overload = new Overload();
        Deadline allowed = recovery;
        Optional<Deadline> stable = Optional.empty();
        while (stable.filter(Deadline::hasPassed).isEmpty() || !duration.hasPassed()) {
            boolean isLate = allowed.hasPassed();
            Optional<String> outage = outage();
            if (outage.isEmpty()) {
                stable = stable.or(() -> Optional.of(Deadline.after(STABLE_MILLIS)));
                TimeUnit.MILLISECONDS.sleep(STABLE_MILLIS / 6);
                continue;
            }
            session.log("outage: " + outage.get());
            stable = Optional.empty();
            if (isLate && !overload.allowsRetry()) {
                throw new AssertionError("P17: a quorum is healthy, but the cluster is unavailable more than "
                        + recovery + " after the fault: " + outage.get() + " (" + overload + ")");
            }
            allowed = isLate ? Deadline.after(RECOVERY_MILLIS) : allowed;
            var _ = allowed.pause();
        }
        session.log("all keys are available");
    }

    /** Reads every key and writes to every shard, and returns the first failure. */
    Optional<String> outage() throws InterruptedException {
        String step = "connecting";
        try (KvClient client = connect(addresses, REQUEST_MILLIS)) {
            step = "a conditional write";
            if (writesConditionally
                    && !client.update(ColdData.conditionalOn(ColdData.FAULTY)).isDone()) {
                throw new AssertionError("P20: a condition does not find an acknowledged key");
            }
            step = "accessing the keys of all shards";
            entries.read(client, REQUEST_MILLIS);
            entries.write(client, REQUEST_MILLIS);
            step = "reading the cold keys";
            data.read(client);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(step + " fails: " + e.getMessage());
        }
    }
}
