package kvstore.outages;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.etcd.v3.Compare;
import kvstore.etcd.v3.Event.EventType;
import kvstore.etcd.v3.KVGrpc;
import kvstore.etcd.v3.LeaseGrantRequest;
import kvstore.etcd.v3.LeaseGrpc;
import kvstore.etcd.v3.LeaseKeepAliveRequest;
import kvstore.etcd.v3.LeaseKeepAliveResponse;
import kvstore.etcd.v3.PutRequest;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RangeResponse;
import kvstore.etcd.v3.RequestOp;
import kvstore.etcd.v3.TxnRequest;
import kvstore.etcd.v3.WatchCreateRequest;
import kvstore.etcd.v3.WatchGrpc;
import kvstore.etcd.v3.WatchRequest;
import kvstore.etcd.v3.WatchResponse;
import kvstore.linearizable.Event;
import kvstore.linearizable.History;
import kvstore.waiting.Eventually;
import org.jspecify.annotations.Nullable;

/**
 * Concurrent clients of the etcd API under one key prefix: four that read and write, one that lets leases expire, and
 * one that watches. Each moves to another node after an error, and every value is unique.
 */
final class EtcdWorkload implements Outages.Clients, AutoCloseable {
    static final long TTL_SECONDS = 2;

    private static final int WRITERS = 4;
    private static final int KEYS = 3;
    private static final int SOME_CALLS = 100;
    private static final long CALL_MILLIS = 1_500;

    private final List<ManagedChannel> nodes;
    private final String prefix;
    private final long firstRevision;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> clients = new ArrayList<>();
    private final Queue<Event> calls = new ConcurrentLinkedQueue<>();
    private final AtomicInteger answered = new AtomicInteger();
    private final Future<?> watcher;

    /** What the watcher received, across all its streams. */
    private final List<kvstore.etcd.v3.Event> watched = new CopyOnWriteArrayList<>();

    /** When each leased key's lease was last granted or renewed; taken before the request was sent. */
    private final Map<ByteString, Long> renewedNanos = new ConcurrentHashMap<>();

    private final Queue<Duration> leaseLifetimes = new ConcurrentLinkedQueue<>();
    private volatile boolean isStopping;

    /**
     * The outcome.
     *
     * @param stored the events as the cluster reports them afterwards
     */
    record Result(
            History history,
            List<kvstore.etcd.v3.Event> watched,
            List<kvstore.etcd.v3.Event> stored,
            List<Duration> leaseLifetimes) {}

    EtcdWorkload(List<ManagedChannel> nodes, String prefix, long seed) throws Exception {
        this.nodes = nodes;
        this.prefix = prefix;
        this.firstRevision = put("start") + 1;
        for (int i = 0; i < WRITERS; i++) {
            int client = i;
            clients.add(threads.submit(() -> readAndWrite(client, new Random(seed + client))));
        }
        clients.add(threads.submit(() -> useLeases(new Random(seed))));
        this.watcher = threads.submit(() -> {
            watch(watched, true);
            return true;
        });
    }

    private ByteString key(String name) {
        return ByteString.copyFromUtf8(prefix + name);
    }

    private KVGrpc.KVBlockingStub kv(int node) {
        return KVGrpc.newBlockingStub(nodes.get(node % nodes.size()))
                .withDeadlineAfter(CALL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Puts a marker key, with retries, and returns its revision. */
    private long put(String name) throws Exception {
        AtomicInteger node = new AtomicInteger();
        return Eventually.present(() -> {
            try {
                return Optional.of(kv(node.getAndIncrement())
                        .put(PutRequest.newBuilder().setKey(key(name)).build())
                        .getHeader()
                        .getRevision());
            } catch (StatusRuntimeException e) {
                requireUnavailable(e.getStatus());
                return Optional.empty();
            }
        });
    }

    /** Fails on any error that an outage does not explain. Otherwise backs off for a moment. */
    private static void requireUnavailable(Status status) {
        assertThat(status.getCode()).as("%s", status).isIn(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }

    private void readAndWrite(int client, Random random) {
        Map<String, @Nullable String> known = new HashMap<>();
        for (int i = 0, node = client; !isStopping; i++) {
            String name = "k" + random.nextInt(KEYS);
            String value = client + "." + i;
            int kind = random.nextInt(4);
            try {
                if (kind == 0) {
                    known.put(name, get(client, kv(node), name));
                } else if (kind == 1) {
                    known.putAll(read(client, kv(node)));
                } else {
                    write(client, kv(node), name, value, kind == 2 ? known.get(name) : null);
                }
                answered.incrementAndGet();
                node += random.nextInt(20) == 0 ? 1 : 0;
            } catch (StatusRuntimeException e) {
                requireUnavailable(e.getStatus());
                node++;
            }
        }
    }

    private Map<String, @Nullable String> read(int client, KVGrpc.KVBlockingStub node) {
        long called = System.nanoTime();
        RangeResponse found = node.range(
                RangeRequest.newBuilder().setKey(key("k")).setRangeEnd(key("l")).build());
        Map<String, @Nullable String> seen = new HashMap<>();
        IntStream.range(0, KEYS).forEach(i -> seen.put("k" + i, null));
        found.getKvsList()
                .forEach(pair -> seen.put(
                        pair.getKey().toStringUtf8().substring(prefix.length()),
                        pair.getValue().toStringUtf8()));
        calls.add(new Event(client, "range", Event.Kind.READ, seen, called, System.nanoTime()));
        return seen;
    }

    private @Nullable String get(int client, KVGrpc.KVBlockingStub node, String name) {
        long called = System.nanoTime();
        RangeResponse found =
                node.range(RangeRequest.newBuilder().setKey(key(name)).build());
        String value =
                found.getKvsCount() == 0 ? null : found.getKvs(0).getValue().toStringUtf8();
        calls.add(new Event(
                client, "get", Event.Kind.READ, Collections.singletonMap(name, value), called, System.nanoTime()));
        return value;
    }

    /** @param expected the value to compare with; {@code null} for an unconditional put */
    private void write(int client, KVGrpc.KVBlockingStub node, String name, String value, @Nullable String expected) {
        TxnRequest.Builder txn = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(
                                PutRequest.newBuilder().setKey(key(name)).setValue(ByteString.copyFromUtf8(value))));
        Map<String, @Nullable String> before = new HashMap<>();
        if (expected != null) {
            txn.addCompare(Compare.newBuilder()
                    .setKey(key(name))
                    .setTarget(Compare.CompareTarget.VALUE)
                    .setValue(ByteString.copyFromUtf8(expected)));
            before.put(name, expected);
        }
        Event.Kind kind = expected == null ? Event.Kind.WRITE : Event.Kind.SWAP;
        long called = System.nanoTime();
        try {
            boolean succeeded = node.txn(txn.build()).getSucceeded();
            calls.add(
                    succeeded
                            ? new Event(client, "txn", kind, Map.of(name, value), before, called, System.nanoTime())
                            : new Event(client, "txn", Event.Kind.REFUSED, before, called, System.nanoTime()));
        } catch (StatusRuntimeException e) {
            calls.add(new Event(client, "txn", kind, Map.of(name, value), before, called, Event.NEVER));
            throw e;
        }
    }

    /** Grants leases with one key each, renews each once after a pause, and lets them expire. */
    private void useLeases(Random random) {
        for (int i = 0; !isStopping; i++) {
            ManagedChannel node = nodes.get(random.nextInt(nodes.size()));
            ByteString key = key("lease" + i);
            try {
                renewedNanos.put(key, System.nanoTime());
                long lease = LeaseGrpc.newBlockingStub(node)
                        .withDeadlineAfter(CALL_MILLIS, TimeUnit.MILLISECONDS)
                        .leaseGrant(LeaseGrantRequest.newBuilder()
                                .setTTL(TTL_SECONDS)
                                .build())
                        .getID();
                var _ = kv(i).put(PutRequest.newBuilder()
                        .setKey(key)
                        .setLease(lease)
                        .build());
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(400)));
                long sent = System.nanoTime();
                LeaseKeepAliveResponse renewed = ClientCalls.blockingUnaryCall(
                        node,
                        LeaseGrpc.getLeaseKeepAliveMethod(),
                        CallOptions.DEFAULT.withDeadlineAfter(CALL_MILLIS, TimeUnit.MILLISECONDS),
                        LeaseKeepAliveRequest.newBuilder().setID(lease).build());
                if (renewed.getTTL() > 0) {
                    renewedNanos.put(key, sent);
                }
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.NOT_FOUND) { // the lease may expire before a slow put
                    requireUnavailable(e.getStatus());
                }
            }
        }
    }

    /** Collects the events up to the end marker. Resumes at the next node after an error or a silence. */
    private void watch(List<kvstore.etcd.v3.Event> events, boolean isLive) throws InterruptedException {
        for (int node = 0;
                events.isEmpty() || !events.getLast().getKv().getKey().equals(key("end"));
                node++) {
            BlockingClientCall<WatchRequest, WatchResponse> stream = WatchGrpc.newBlockingV2Stub(
                            nodes.get(node % nodes.size()))
                    .withDeadlineAfter(CALL_MILLIS, TimeUnit.MILLISECONDS)
                    .watch();
            long next =
                    events.isEmpty() ? firstRevision : events.getLast().getKv().getModRevision() + 1;
            try {
                stream.write(WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder()
                                .setKey(key(""))
                                .setRangeEnd(key("~"))
                                .setStartRevision(next))
                        .build());
                receive(stream, events, isLive);
            } catch (StatusException e) {
                requireUnavailable(e.getStatus());
            } finally {
                stream.cancel("moving on", null);
            }
        }
    }

    private void receive(
            BlockingClientCall<WatchRequest, WatchResponse> stream, List<kvstore.etcd.v3.Event> events, boolean isLive)
            throws InterruptedException, StatusException {
        while (true) {
            WatchResponse response = Objects.requireNonNull(stream.read());
            assertThat(response.getCanceled()).as("%s", response).isFalse();
            for (var event : response.getEventsList()) {
                events.add(event);
                if (isLive && event.getType() == EventType.DELETE) {
                    leaseLifetimes.add(Duration.ofNanos(System.nanoTime()
                            - Objects.requireNonNull(
                                    renewedNanos.get(event.getKv().getKey()))));
                }
                if (event.getKv().getKey().equals(key("end"))) {
                    return;
                }
            }
        }
    }

    @Override
    public void awaitAnswers() throws IOException {
        int enough = answered.get() + SOME_CALLS;
        try {
            Eventually.isTrue(() -> answered.get() >= enough || clients.stream().anyMatch(Future::isDone));
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    /** Stops the clients. A write with an unknown outcome is dropped from the history if it has no event. */
    Result end() throws Exception {
        isStopping = true;
        for (Future<?> client : clients) {
            client.get();
        }
        var _ = put("end");
        watcher.get(5, TimeUnit.MINUTES);
        List<kvstore.etcd.v3.Event> stored = new ArrayList<>();
        watch(stored, false);
        Set<String> applied = stored.stream()
                .map(event -> event.getKv().getValue().toStringUtf8())
                .collect(Collectors.toSet());
        List<Event> effective = calls.stream()
                .filter(call -> call.returned() != Event.NEVER
                        || applied.containsAll(call.entries().values()))
                .toList();
        return new Result(new History(Map.of(), effective), watched, stored, List.copyOf(leaseLifetimes));
    }

    @Override
    public void close() {
        isStopping = true;
        threads.shutdownNow();
    }
}
