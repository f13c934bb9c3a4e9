package kvstore.etcd.server;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Compacts the history that is older than a retention time. Without it, a client that never compacts would fill the
 * disk, because there is no quota. Revisions have no timestamps, so each node samples the revision as time passes; a
 * restart only delays the next compaction.
 *
 * <p>Not thread-safe.
 */
public final class HistoryRetention {
    /** The cluster setting: a number of milliseconds, or 0 to keep the history until a client compacts it. */
    public static final String SETTING = "limit/etcd-history";

    public static final Duration DEFAULT = Duration.ofHours(24);

    /** The history may outlive the retention time by this fraction of it. */
    private static final int SAMPLES = 10;

    private final Deque<Sample> samples = new ArrayDeque<>();

    private record Sample(long nanos, long revision) {}

    HistoryRetention() {}

    /** Returns the retention time in the cluster's settings; zero if automatic compaction is disabled. */
    public static Duration in(Map<String, ByteString> settings) {
        ByteString value = settings.get(SETTING);
        return value == null ? DEFAULT : Duration.ofMillis(Long.parseLong(value.toStringUtf8()));
    }

    /** Encodes a value of {@link #SETTING}. */
    public static ByteString toSetting(Duration retention) {
        return ByteString.copyFromUtf8(Long.toString(retention.toMillis()));
    }

    /** Samples the current revision, and returns a revision to compact at if one has become old enough. */
    OptionalLong poll(long nowNanos, long revision, Duration retention) {
        if (retention.isZero() || revision == 0) {
            samples.clear();
            return OptionalLong.empty();
        }
        Sample last = samples.peekLast();
        if (last == null || (last.revision != revision && isOlder(last, nowNanos, retention.dividedBy(SAMPLES)))) {
            samples.add(new Sample(nowNanos, revision));
        }
        OptionalLong due = OptionalLong.empty();
        while (!samples.isEmpty() && isOlder(samples.getFirst(), nowNanos, retention)) {
            due = OptionalLong.of(samples.removeFirst().revision);
        }
        return due;
    }

    private static boolean isOlder(Sample sample, long nowNanos, Duration age) {
        return Duration.ofNanos(nowNanos - sample.nanos).compareTo(age) >= 0;
    }
}
