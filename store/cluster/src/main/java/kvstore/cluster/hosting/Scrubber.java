package kvstore.cluster.hosting;

import static kvstore.cluster.contacts.TimingOption.SCRUB_INTERVAL;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import kvstore.CorruptionException;
import kvstore.StoreStats;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.peers.Housekeeping;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.cluster.v1.ReplicaHealth;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the corruption that no request meets: verifies the tables of all replicas on this node at a limited rate, and
 * looks for the cause of a failed compaction or read. A finding marks the store, and {@link ReplicaRepair} reacts to it.
 *
 * <p><b>Threads.</b> Runs as one periodic task; any thread may call the public methods.
 */
public final class Scrubber implements Closeable {
    /** The cluster setting for the rate of each node, in bytes a second; 0 turns scrubbing off. */
    public static final String RATE_SETTING = "limit/scrub-rate";

    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final long DEFAULT_RATE = 8 << 20;
    private static final long FAILURE_CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Shorter pauses are combined, to save wake-ups. */
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final HostedGroups groups;
    private final Housekeeping housekeeping = new Housekeeping(LOG::warn);
    private final AtomicLong scrubbedBytes = new AtomicLong();

    /** The stores that have been verified because their compaction has stopped. */
    private final Set<GroupStore> examined = Collections.newSetFromMap(new WeakHashMap<>());

    private volatile boolean closed;
    private long failureCheckDueNanos = System.nanoTime() + FAILURE_CHECK_NANOS;
    private long failureCheckNanos;
    private long rate;

    /** The time at which the rate allows the bytes that have been read so far. */
    private long allowedNanos = System.nanoTime();

    public Scrubber(HostedGroups groups) {
        this.groups = groups;
    }

    public void start() {
        housekeeping.repeat("cannot scrub a table", this::scrub);
    }

    /** Returns the rate in bytes a second, or 0 if scrubbing is off. */
    public static long rateIn(Map<String, ByteString> settings) {
        String rate = settings.getOrDefault(RATE_SETTING, ByteString.EMPTY).toStringUtf8();
        return rate.matches("[0-9]{1,18}") ? Long.parseLong(rate) : DEFAULT_RATE;
    }

    private long configuredRate() {
        return closed ? 0 : rateIn(groups.first().member().settings());
    }

    /** Returns the number of bytes verified since the node started. */
    public long scrubbedBytes() {
        return scrubbedBytes.get();
    }

    /** Returns a warning if a pass over this much data takes longer than the default interval. */
    public Optional<String> warning(long storeBytes) {
        long configured = configuredRate();
        long needed = storeBytes / ClusterTiming.DEFAULT.get(SCRUB_INTERVAL).toSeconds();
        return configured == 0 || configured >= needed
                ? Optional.empty()
                : Optional.of("the scrub is too slow to find corruption within a day; run 'kv cluster set scrub-rate "
                        + ((needed >> 20) + 1) + "MiB'");
    }

    private void scrub() throws IOException {
        for (boolean hasMore = true; hasMore; ) {
            hasMore = false;
            boolean checksFailures = System.nanoTime() - failureCheckDueNanos > 0;
            try {
                for (HostedGroup group : groups.all()) {
                    hasMore |= scrub(group, checksFailures);
                }
            } finally {
                if (checksFailures) { // a full disk also causes failures, each of which leads to a verification
                    failureCheckDueNanos = System.nanoTime() + FAILURE_CHECK_NANOS + 10 * failureCheckNanos;
                    failureCheckNanos = 0;
                }
            }
        }
    }

    /** Returns whether a table was due. */
    private boolean scrub(HostedGroup group, boolean checksFailures) throws IOException {
        if (!group.member().isAlive() || group.member().health() != ReplicaHealth.INTACT) {
            return false;
        }
        try {
            return group.member().use(store -> {
                if (checksFailures) {
                    long started = System.nanoTime();
                    checkFailures(store);
                    failureCheckNanos += System.nanoTime() - started;
                }
                rate = configuredRate();
                return rate > 0
                        && group.scrub()
                                .verifyNext(StoreIntegrity.of(store), System.currentTimeMillis(), this::throttle);
            });
        } catch (CorruptionException | IllegalStateException e) {
            LOG.debug("the scrub of group {} has found corruption, or was canceled", group.id(), e);
            return false;
        }
    }

    /** The engine stops compacting after a checksum error, and keeps retrying after reading a truncated table. */
    private void checkFailures(GroupStore store) throws IOException {
        StoreStats stats = store.stats();
        boolean hasStopped = stats.value("compaction_stopped").orElseThrow() > 0 && examined.add(store);
        if (hasStopped || StoreIntegrity.of(store).hasUnexplainedFailure()) {
            StoreIntegrity.of(store).verifyTables();
        } else if (stats.value("compactions_given_up").orElseThrow() > 0) {
            StoreIntegrity.of(store).verifySizes();
        }
    }

    private void throttle(int bytes) {
        scrubbedBytes.addAndGet(bytes);
        long now = System.nanoTime();
        long pause = Math.max(0, allowedNanos - now) + TimeUnit.SECONDS.toNanos(bytes) / rate;
        allowedNanos = now + pause;
        if (pause > MIN_PAUSE_NANOS) {
            LockSupport.parkNanos(pause);
            rate = configuredRate();
            if (rate == 0) {
                throw new CancellationException("scrubbing has been turned off");
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        housekeeping.close();
    }
}
