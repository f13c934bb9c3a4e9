package kvstore.etcd.server;

import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.grant;
import static kvstore.etcd.testing.Requests.lock;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.revoke;
import static kvstore.etcd.testing.Requests.watch;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import kvstore.cluster.node.TestCluster;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.testing.EtcdClient;
import kvstore.etcd.testing.EtcdCluster;
import kvstore.etcd.testing.WatchClient;
import kvstore.etcd.v3.LeaseGrantResponse;
import kvstore.etcd.v3.LeaseRevokeResponse;
import kvstore.etcd.v3.LockResponse;
import kvstore.etcd.v3.RangeResponse;
import kvstore.etcd.v3.ResponseHeader;
import kvstore.etcd.v3.WatchResponse;
import kvstore.net.KvClient;
import kvstore.net.link.Encryption;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients with short deadlines retry on random nodes, while those are partitioned and crash. A lock must stay with its
 * holder, a node's revision must never decrease, and a write that fails with a definite error must not be applied.
 * Redis and native clients take part, and so does a watcher that reads nothing during a fault. The seed determines each
 * client's choices, but not the timing.
 */
@LongTest
@Timeout(900)
class RetryingHistoryIT {
    private static final int FAULTS = 6;
    private static final int CONTENDERS = 3;
    private static final int CALLS_PER_PHASE = 100;
    private static final int[] DEADLINES_MILLIS = {2, 5, 10, 20, 50, 200, 1_000};

    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private final Map<Long, Long> revisions = new HashMap<>();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Set<String> rejected = ConcurrentHashMap.newKeySet();
    private final AtomicLong ids = new AtomicLong();
    private final AtomicLong holder = new AtomicLong();
    private final AtomicInteger acquisitions = new AtomicInteger();
    private final AtomicInteger calls = new AtomicInteger();
    private final ImpatientClaims claims = new ImpatientClaims();
    private final Random seeds = new Random(Setting.seed());
    private final ThreadLocal<Random> choices = ThreadLocal.withInitial(() -> seeds);
    private volatile boolean isOver;

    @AutoClose
    private EtcdCluster cluster;

    @AutoClose
    private KvClient impatient;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        cluster = new EtcdCluster(directory, Encryption.NONE, TestCluster.FAST)
                .create(3)
                .enable();
        for (EtcdCluster.Running node : cluster.nodes()) {
            cluster.flush(node);
        }
        for (EtcdCluster.Running node : cluster.nodes()) {
            claims.serveRedisOn(node.node());
        }
        impatient = Eventually.present(() -> {
            try {
                return Optional.of(KvClient.connect(cluster.leader().node().address(), Duration.ofMillis(200)));
            } catch (IOException tooSlow) {
                return Optional.empty();
            }
        });
    }

    @Test
    void guaranteesHoldForClientsThatGiveUpAndRetry() throws Exception {
        List<CompletableFuture<Void>> clients =
                new ArrayList<>(List.of(repeat(this::write), repeat(this::readRevision)));
        IntStream.range(0, CONTENDERS).forEach(i -> clients.add(repeat(this::holdLock)));
        clients.add(repeat(() -> claims.claimOverRedis(anyNode().node(), anyDeadline())));
        clients.add(repeat(() -> claims.claimNatively(impatient, anyDeadline())));
        try {
            for (int i = 0; i < FAULTS && violations.isEmpty(); i++) {
                injectFaultBesideStalledWatcher(i % 2 == 0 ? cluster.follower() : cluster.leader(), i % 3 != 1);
            }
        } finally {
            isOver = true;
            clients.forEach(CompletableFuture::join);
        }

        assertThat(violations).isEmpty();
        assertThat(((RangeResponse) retry(get("data/"))).getKvsList())
                .allMatch(pair -> pair.getVersion() == 1, "applied once")
                .extracting(pair -> pair.getKey().toStringUtf8())
                .containsAll(acknowledged)
                .noneMatch(rejected::contains);
        try (KvClient patient = TestCluster.connect(cluster.leader().node().address())) {
            claims.verify(patient);
        }
    }

    /** The watcher reads only after the fault, and must then get every revision in order. */
    private void injectFaultBesideStalledWatcher(EtcdCluster.Running node, boolean crashes) throws Exception {
        EtcdCluster.Running other = cluster.nodes().stream()
                .filter(one -> !one.equals(node))
                .findFirst()
                .orElseThrow();
        Eventually.isTrue(() -> other.node().control().notReady().isEmpty());
        try (WatchClient stalled = other.client().watches()) {
            WatchResponse created =
                    stalled.create(watch("any").setKey(KeySpan.ALL.key()).setRangeEnd(KeySpan.ALL.end()));
            for (int i = 0; i < 3; i++) {
                retry(put("ballast", "x".repeat(1 << 20))); // fills the stream's flow-control window
            }

            injectFault(node, crashes);

            long last = stalled.awaitProgress();
            assertThat(stalled.eventsOf(created.getWatchId()))
                    .extracting(event -> event.getKv().getModRevision())
                    .isEqualTo(LongStream.rangeClosed(created.getHeader().getRevision() + 1, last)
                            .boxed()
                            .toList());
        }
    }

    private void injectFault(EtcdCluster.Running node, boolean crashes) throws Exception {
        awaitMore(acquisitions, 10);
        cluster.isolate(node, true);
        EtcdCluster.Running isolated = crashes ? cluster.crashAndRestart(node) : node;
        if (crashes) {
            claims.serveRedisOn(isolated.node());
        }
        awaitMore(calls, CALLS_PER_PHASE);
        cluster.isolate(isolated, false);
    }

    private static void awaitMore(AtomicInteger counter, int more) throws Exception {
        int target = counter.get() + more;
        Eventually.isTrue(() -> counter.get() >= target);
    }

    private CompletableFuture<Void> repeat(Runnable step) {
        Random own = new Random(seeds.nextLong());
        return CompletableFuture.runAsync(
                () -> {
                    choices.set(own);
                    while (!isOver) {
                        step.run();
                    }
                },
                task -> new Thread(task).start());
    }

    /** Releases by revoking, because an abandoned attempt that is still in flight could take the lock again. */
    private void holdLock() {
        long lease = ((LeaseGrantResponse) retry(grant(0, 3_600))).getID();
        String key = ((LockResponse) retry(lock("job", lease))).getKey().toStringUtf8();
        if (!holder.compareAndSet(0, lease)) {
            violations.add(key + " was granted while another client held the lock");
        }
        var _ = attempt(lock("job", lease), failure -> {}); // as if the response had been lost
        if (((RangeResponse) retry(get(key))).getCount() == 0) {
            violations.add(key + " was deleted while it held the lock");
        }
        holder.compareAndSet(lease, 0);
        acquisitions.incrementAndGet();
        retry(revoke(lease));
    }

    private void write() {
        String key = "data/" + ids.incrementAndGet();
        attempt(put(key, ""), failure -> {
                    if (EtcdError.NO_LEADER.text().equals(failure.getDescription())) {
                        rejected.add(key);
                    }
                })
                .ifPresent(response -> acknowledged.add(key));
    }

    private void readRevision() {
        attempt(get("any").setSerializable(true), failure -> {}).ifPresent(response -> {
            ResponseHeader header = ((RangeResponse) response).getHeader();
            Long before = revisions.put(header.getMemberId(), header.getRevision());
            if (before != null && before > header.getRevision()) {
                violations.add("a node went back from revision " + before + " to " + header.getRevision());
            }
        });
    }

    /** Retries until a request succeeds. A revocation also succeeds if an earlier attempt has deleted the lease. */
    private Message retry(Message.Builder request) {
        AtomicBoolean isRevoked = new AtomicBoolean();
        long began = System.nanoTime();
        while (!isRevoked.get()) {
            Optional<Message> response =
                    attempt(request, failure -> isRevoked.set(failure.getCode() == Status.Code.NOT_FOUND));
            if (response.isPresent()) {
                return response.get();
            }
            assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofMinutes(5));
        }
        return LeaseRevokeResponse.getDefaultInstance();
    }

    /** Calls a random node with a random deadline. Some calls require a leader, and so get definite errors. */
    private Optional<Message> attempt(Message.Builder request, Consumer<Status> onFailure) {
        EtcdClient client = anyNode()
                .client()
                .withHeader("hasleader", String.valueOf(choices.get().nextInt(4) == 0));
        calls.incrementAndGet();
        try {
            return Optional.of(client.callWithin(anyDeadline(), request));
        } catch (StatusRuntimeException e) {
            onFailure.accept(e.getStatus());
            return Optional.empty();
        }
    }

    private EtcdCluster.Running anyNode() {
        List<EtcdCluster.Running> nodes = cluster.nodes();
        return nodes.get(choices.get().nextInt(nodes.size()));
    }

    private int anyDeadline() {
        return DEADLINES_MILLIS[choices.get().nextInt(DEADLINES_MILLIS.length)];
    }
}
