package kvstore.etcd.server;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.net.Durations;
import kvstore.production.metrics.Scrape;

/** Counts the calls of each method, with the names and labels of etcd's gRPC metrics. Thread-safe. */
final class CallMetrics {
    private final List<OfMethod> methods = new CopyOnWriteArrayList<>();

    /** The calls of one method. */
    static final class OfMethod {
        private final MethodDescriptor<?, ?> method;
        private final LongAdder started = new LongAdder();
        private final AtomicLongArray endedByCode = new AtomicLongArray(Status.Code.values().length);
        private final Durations durations = new Durations();

        private OfMethod(MethodDescriptor<?, ?> method) {
            this.method = method;
        }

        /** Counts the start of a call, and returns the time for {@link #end}. */
        long start() {
            started.increment();
            return System.nanoTime();
        }

        void end(long startNanos, Status status) {
            endedByCode.incrementAndGet(status.getCode().value());
            durations.addSince(startNanos);
        }

        private Labels labels() {
            String type = switch (method.getType()) {
                case UNARY -> "unary";
                case SERVER_STREAMING -> "server_stream";
                default -> "bidi_stream";
            };
            String[] name = method.getFullMethodName().split("/", 2);
            return Labels.of("grpc_type", type, "grpc_service", name[0], "grpc_method", name[1]);
        }
    }

    OfMethod register(MethodDescriptor<?, ?> method) {
        OfMethod calls = new OfMethod(method);
        methods.add(calls);
        return calls;
    }

    /** Adds zeros too, because Prometheus would otherwise miss the first increase of a counter. */
    void addTo(Scrape page) {
        Map<Labels, Long> started = new HashMap<>();
        Map<Labels, Long> ended = new HashMap<>();
        Map<Labels, List<Durations>> durations = new HashMap<>();
        for (OfMethod calls : methods) {
            Labels labels = calls.labels();
            started.put(labels, calls.started.sum());
            // etcd's alert on slow unary calls would fire for every contended lock.
            if (!CallLimits.awaitsOtherClients(calls.method)) {
                durations.put(labels, List.of(calls.durations));
            }
            for (Status.Code code : Status.Code.values()) {
                ended.put(labels.add("grpc_code", nameInGo(code)), calls.endedByCode.get(code.value()));
            }
        }
        page.counter("grpc_server_started", "Calls that have started.", started);
        page.counter("grpc_server_handled", "Calls that have ended, by status.", ended);
        page.histogram("grpc_server_handling_seconds", "Duration of the calls that have ended.", durations);
    }

    private static String nameInGo(Status.Code code) {
        return switch (code) {
            case OK -> "OK";
            case CANCELLED -> "Canceled";
            default ->
                Stream.of(code.name().split("_", -1))
                        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining());
        };
    }
}
