package kvstore.bench.clusters;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import kvstore.bench.workload.ClosedLoop;
import kvstore.net.Address;

/** Workloads through jetcd with its default settings, which sends requests to all nodes in turn. Thread-safe. */
final class JetcdLoad implements Closeable {
    private static final int RANGE_KEYS = 100;
    private static final int LOAD_IN_FLIGHT = 64;

    private final Client client;
    private final KV keys;
    private final AtomicLong objects = new AtomicLong();

    JetcdLoad(List<Address> endpoints) {
        this.client = Client.builder()
                .endpoints(
                        endpoints.stream().map(address -> "http://" + address).toArray(String[]::new))
                .build();
        this.keys = client.getKVClient();
    }

    Client client() {
        return client;
    }

    static ByteSequence key(String prefix, long number) {
        return ByteSequence.from(EtcdApiClient.key(prefix, number));
    }

    static ByteSequence randomKey() {
        return key(EtcdApiClient.PREFIX, ThreadLocalRandom.current().nextInt(EtcdApiClient.KEYS));
    }

    static ByteSequence randomValue() {
        return ByteSequence.from(EtcdApiClient.randomBytes(100));
    }

    /** Puts every key once. */
    void load() throws InterruptedException {
        var _ = ClosedLoop.run(LOAD_IN_FLIGHT, number -> number < EtcdApiClient.KEYS, this::put);
    }

    CompletableFuture<?> put() {
        return put(ThreadLocalRandom.current().nextInt(EtcdApiClient.KEYS));
    }

    CompletableFuture<?> put(long number) {
        return keys.put(key(EtcdApiClient.PREFIX, number), randomValue());
    }

    CompletableFuture<?> get() {
        return get(ThreadLocalRandom.current().nextInt(EtcdApiClient.KEYS));
    }

    CompletableFuture<?> get(long number) {
        return keys.get(key(EtcdApiClient.PREFIX, number))
                .thenAccept(found -> require(found.getCount() == 1, "a key is missing"));
    }

    CompletableFuture<?> range() {
        long first = ThreadLocalRandom.current().nextInt(EtcdApiClient.KEYS - RANGE_KEYS);
        GetOption upToEnd = GetOption.builder()
                .withRange(key(EtcdApiClient.PREFIX, first + RANGE_KEYS))
                .build();
        return keys.get(key(EtcdApiClient.PREFIX, first), upToEnd)
                .thenAccept(found -> require(found.getKvs().size() == RANGE_KEYS, "a range is incomplete"));
    }

    /** Creates an object of 1 KB as Kubernetes does: a put if the key's mod revision is 0, and otherwise a get. */
    CompletableFuture<?> create() {
        ByteSequence key =
                key("/registry/" + ThreadLocalRandom.current().nextInt(1_000) + "/", objects.incrementAndGet());
        return compareAndPut(key, 0, ByteSequence.from(EtcdApiClient.randomBytes(1_000)))
                .thenAccept(succeeded -> require(succeeded, "a new key already exists"));
    }

    CompletableFuture<Boolean> compareAndPut(ByteSequence key, long modRevision, ByteSequence value) {
        return keys.txn()
                .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.modRevision(modRevision)))
                .Then(Op.put(key, value, PutOption.DEFAULT))
                .Else(Op.get(key, GetOption.DEFAULT))
                .commit()
                .thenApply(TxnResponse::isSucceeded);
    }

    /**
     * Puts a key at least once, and again whenever all its watchers have the event. Returns the events per second.
     * jetcd opens one stream per watcher.
     */
    double watch(ByteSequence key, int count, Duration time) throws InterruptedException {
        Semaphore responses = new Semaphore(0);
        WatchOption confirmed = WatchOption.builder().withCreateNotify(true).build();
        List<Watch.Watcher> watchers = Stream.generate(
                        () -> client.getWatchClient().watch(key, confirmed, response -> responses.release()))
                .limit(count)
                .toList();
        try {
            return EtcdApiClient.eventRate(
                    responses, count, time, () -> keys.put(key, randomValue()).join());
        } finally {
            watchers.forEach(Watch.Watcher::close);
        }
    }

    static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalStateException(problem);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
