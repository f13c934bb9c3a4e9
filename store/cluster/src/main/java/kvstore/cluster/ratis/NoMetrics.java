package kvstore.cluster.ratis;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kvstore.net.Durations;
import org.apache.ratis.metrics.LongCounter;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.util.TimeDuration;

/**
 * A Ratis metrics provider that records only the log's fsync latency. By default Ratis times every step of every entry,
 * which costs more than some of the steps. Ratis loads this class as a service.
 */
public final class NoMetrics extends MetricRegistries {
    private static final LongCounter COUNTER = new LongCounter() {
        @Override
        public void inc(long more) {}

        @Override
        public void dec(long less) {}

        @Override
        public long getCount() {
            return 0;
        }
    };

    private static final Timekeeper.Context RUNNING = () -> 0;
    private static final Timekeeper TIMER = () -> RUNNING;

    /** The fsync latency of all Raft logs in this process. */
    public static final Durations FORCES = new Durations();

    private static final Timekeeper FORCE_TIMER = () -> {
        long begun = System.nanoTime();
        return () -> FORCES.addSince(begun);
    };

    private record Registry(MetricRegistryInfo getMetricRegistryInfo) implements RatisMetricRegistry {
        @Override
        public Timekeeper timer(String name) {
            return name.equals(SegmentedRaftLogMetrics.RAFT_LOG_SYNC_TIME) ? FORCE_TIMER : TIMER;
        }

        @Override
        public LongCounter counter(String name) {
            return COUNTER;
        }

        @Override
        public boolean remove(String name) {
            return true;
        }

        @Override
        public <T> void gauge(String name, Supplier<Supplier<T>> value) {}
    }

    @Override
    public RatisMetricRegistry create(MetricRegistryInfo info) {
        return new Registry(info);
    }

    @Override
    public Optional<RatisMetricRegistry> get(MetricRegistryInfo info) {
        return Optional.empty();
    }

    @Override
    public boolean remove(MetricRegistryInfo info) {
        return true;
    }

    @Override
    public Set<MetricRegistryInfo> getMetricRegistryInfos() {
        return Set.of();
    }

    @Override
    public Collection<RatisMetricRegistry> getMetricRegistries() {
        return Set.of();
    }

    @Override
    public void clear() {}

    @Override
    public void addReporterRegistration(Consumer<RatisMetricRegistry> start, Consumer<RatisMetricRegistry> stop) {}

    @Override
    public void enableJmxReporter() {}

    @Override
    public void enableConsoleReporter(TimeDuration rate) {}
}
