package kvstore.course.compare.engines;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.GcInfo;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;
import kvstore.watch.StoreEvent;
import kvstore.watch.StoreListener;

/**
 * Records the engine's background events and garbage collections during the workloads.
 *
 * <p>Flight Recorder could provide most of this, but starting it costs a second of CPU time in every measured process.
 */
final class EngineEvents implements StoreListener, AutoCloseable {
    private static final double NOTICED_MILLIS = 1;
    private static final double NANOS = 1e6;
    /** Name suffix of the MXBeans that count whole cycles of concurrent collectors. Those durations are not pauses. */
    private static final String CYCLES = "Cycles";

    private final Queue<EventMarker> heard = new ConcurrentLinkedQueue<>();
    private final NotificationListener collections = (notification, handback) -> collected(notification);

    /** Subscribes to garbage collections. To record a store's events, open it with this object as its listener. */
    EngineEvents() {
        collectors().forEach(collector -> collector.addNotificationListener(collections, null, null));
    }

    private static List<NotificationEmitter> collectors() {
        List<NotificationEmitter> emitters = new ArrayList<>();
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (!collector.getName().endsWith(CYCLES) && collector instanceof NotificationEmitter emitter) {
                emitters.add(emitter);
            }
        }
        return emitters;
    }

    @Override
    public void happened(StoreEvent event) {
        if (event instanceof StoreEvent.FlushEnded flush) {
            ended(EventMarker.Kind.FLUSH, flush.nanos());
        } else if (event instanceof StoreEvent.CompactionEnded compaction) {
            ended(EventMarker.Kind.COMPACTION, compaction.nanos());
        } else if (event instanceof StoreEvent.LogRewriteEnded rewrite) {
            ended(EventMarker.Kind.REWRITE, rewrite.nanos());
        } else if (event instanceof StoreEvent.WritersWaited wait) {
            ended(EventMarker.Kind.STALL, wait.nanos());
        }
    }

    private void ended(EventMarker.Kind kind, long nanos) {
        double now = WorkloadResult.clockMillis();
        add(EventMarker.of(kind, now - nanos / NANOS, now));
    }

    private void collected(Notification notification) {
        if (notification.getType().equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION)) {
            GcInfo collection = GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData())
                    .getGcInfo();
            double javaBegan = ManagementFactory.getRuntimeMXBean().getStartTime();
            add(EventMarker.of(
                    EventMarker.Kind.COLLECTION,
                    javaBegan + collection.getStartTime(),
                    javaBegan + collection.getEndTime()));
        }
    }

    private void add(EventMarker sinceEpoch) {
        if (sinceEpoch.millis() >= NOTICED_MILLIS) {
            heard.add(sinceEpoch);
        }
    }

    /** Returns the phases annotated with the events that overlap them. */
    List<WorkloadResult> mark(List<WorkloadResult> phases) {
        return phases.stream().map(this::mark).toList();
    }

    private WorkloadResult mark(WorkloadResult phase) {
        return phase.withMarks(EventMarker.joined(heard.stream()
                .map(mark -> mark.since(phase.begunAtMillis()))
                .filter(mark -> mark.toMillis() > 0 && mark.fromMillis() < phase.wallMillis())
                .toList()));
    }

    @Override
    public void close() {
        for (NotificationEmitter collector : collectors()) {
            try {
                collector.removeNotificationListener(collections);
            } catch (ListenerNotFoundException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
