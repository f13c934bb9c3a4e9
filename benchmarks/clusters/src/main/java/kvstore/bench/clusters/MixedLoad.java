package kvstore.bench.clusters;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import kvstore.bench.workload.ClosedLoop;
import kvstore.bench.workload.Keys;
import kvstore.net.KvClient;
import org.jspecify.annotations.Nullable;

/** The requests of the soak test. They keep the live data constant, and any failure or wrong result throws. Thread-safe. */
final class MixedLoad {
    private static final int LEASE_SECONDS = 5;
    private static final String LEASED = "/leased/";
    private static final int COUNTERS = 1_000;

    private final JetcdLoad etcd;
    private final KvClient own;
    private final LongAdder puts = new LongAdder();
    private final LongAdder increments = new LongAdder();
    private final Semaphore events = new Semaphore(0);
    private long compactionRevision;

    /** Loads the keys, and starts a watch on all of them that lasts as long as the client. */
    MixedLoad(JetcdLoad etcd, KvClient own) throws InterruptedException {
        this.etcd = etcd;
        this.own = own;
        etcd.load();
        this.compactionRevision = revision();
        WatchOption fromNow = WatchOption.builder()
                .isPrefix(true)
                .withRevision(compactionRevision + 1)
                .build();
        var _ = etcd.client()
                .getWatchClient()
                .watch(
                        ByteSequence.from(EtcdApiClient.PREFIX, StandardCharsets.UTF_8),
                        fromNow,
                        response -> events.release(response.getEvents().size()));
    }

    /** Runs one randomly chosen operation. Each thread must pass a different number. */
    void runOne(int thread) throws IOException, InterruptedException {
        int percent = ThreadLocalRandom.current().nextInt(100);
        if (percent < 40) {
            etcd.get().join();
        } else if (percent < 70) {
            etcd.put().join();
            puts.increment();
        } else if (percent < 80) {
            compareAndPut();
        } else if (percent < 85) {
            etcd.range().join();
        } else if (percent < 90) {
            useLease();
        } else if (percent < 95) {
            var _ = etcd.watch(JetcdLoad.key("/watched/", thread), 1, Duration.ZERO);
        } else {
            increment();
        }
    }

    private void compareAndPut() {
        KeyValue current = keys().get(JetcdLoad.randomKey()).join().getKvs().get(0);
        if (etcd.compareAndPut(current.getKey(), current.getModRevision(), JetcdLoad.randomValue())
                .join()) {
            puts.increment();
        }
    }

    /** Attaches a new key to a new lease. Half of the leases are revoked, and the others expire. */
    private void useLease() {
        Lease leases = etcd.client().getLeaseClient();
        long id = leases.grant(LEASE_SECONDS).join().getID();
        keys().put(
                        JetcdLoad.key(LEASED, id),
                        JetcdLoad.randomValue(),
                        PutOption.builder().withLeaseId(id).build())
                .join();
        leases.keepAliveOnce(id).join();
        if (ThreadLocalRandom.current().nextBoolean()) {
            leases.revoke(id).join();
        }
    }

    private void increment() throws IOException {
        byte[] key = Keys.inOrder(ThreadLocalRandom.current().nextInt(COUNTERS));
        var _ = own.transact(transaction -> {
            long next = count(transaction.get(key)) + 1;
            transaction.put(key, ByteBuffer.allocate(Long.BYTES).putLong(next).array());
            return next;
        });
        increments.increment();
    }

    private static long count(byte @Nullable [] value) {
        return value == null ? 0 : ByteBuffer.wrap(value).getLong();
    }

    /** Compacts the history up to the previous call, as Kubernetes does. Call from one thread. */
    void compact() {
        keys().compact(compactionRevision).join();
        compactionRevision = revision();
    }

    private long revision() {
        return keys().get(JetcdLoad.randomKey()).join().getHeader().getRevision();
    }

    private KV keys() {
        return etcd.client().getKVClient();
    }

    /** Checks that no event or increment was lost or duplicated, and that leases expire. Call after the last operation. */
    void verify() throws IOException, InterruptedException {
        ClosedLoop.await(events, Math.toIntExact(puts.sum()));
        JetcdLoad.require(events.availablePermits() == 0, "the watch received more events than there were puts");
        TimeUnit.SECONDS.sleep(2L * LEASE_SECONDS);
        GetOption count = GetOption.builder().isPrefix(true).withCountOnly(true).build();
        long leased = keys().get(ByteSequence.from(LEASED, StandardCharsets.UTF_8), count)
                .join()
                .getCount();
        JetcdLoad.require(leased == 0, leased + " keys have outlived their leases");
        long sum = 0;
        for (int i = 0; i < COUNTERS; i++) {
            sum += count(own.get(Keys.inOrder(i)));
        }
        JetcdLoad.require(sum == increments.sum(), "the counters add up to " + sum + " instead of " + increments);
    }
}
