package kvstore.outages;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.WriteBatch;
import kvstore.net.Address;
import kvstore.net.KvClient;
import kvstore.net.Slots;
import kvstore.programs.PrivateNetwork;

/** Checks that every shard serves requests: for a Java client that stays connected, and for Redis clients of given nodes. */
final class AvailabilityProbe implements Closeable {
    private static final int SHARDS = 8;
    private static final Duration RETRY_PAUSE = Duration.ofMillis(250);

    /** Larger than a packet. */
    private static final String VALUE = "v".repeat(2_000);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final KvClient client;
    private final int shards;
    private volatile String slowest = "";

    AvailabilityProbe(KvClient client, boolean sharded) {
        this.client = client;
        this.shards = sharded ? SHARDS : 1;
    }

    /** Retries all requests in parallel, and returns those that have not succeeded in time, with their last errors. */
    List<String> failuresAfter(Duration timeout, List<Integer> nodes) throws Exception {
        List<Retry> retries = new ArrayList<>();
        requests(nodes).forEach((name, request) -> retries.add(new Retry(name, request)));
        List<Future<Boolean>> results = threads.invokeAll(retries, timeout.toNanos(), TimeUnit.NANOSECONDS);
        List<String> failures = new ArrayList<>();
        for (int i = 0; i < retries.size(); i++) {
            if (results.get(i).isCancelled() || !results.get(i).get()) {
                failures.add(retries.get(i).name + ": " + retries.get(i).lastError);
            }
        }
        return failures;
    }

    /** Returns the request that succeeded last. */
    String slowest() {
        return slowest;
    }

    private Map<String, Request> requests(List<Integer> nodes) {
        Map<String, Request> requests = new LinkedHashMap<>();
        for (String key : keys("probe")) {
            requests.put("put " + key, () -> client.put(key.getBytes(UTF_8), VALUE.getBytes(UTF_8)));
            requests.put("get " + key, () -> client.get(key.getBytes(UTF_8)));
            for (int node : nodes) {
                Address address = Address.parse(PrivateNetwork.addressOf(node) + ":" + Hosts.REDIS_PORT);
                requests.put("SET " + key + " on n" + node, () -> RedisCall.send(address, "SET " + key + " " + VALUE));
            }
        }
        for (int coordinator = 0; coordinator < shards; coordinator++) {
            List<String> keys = new ArrayList<>(keys("batch" + coordinator + "-"));
            Collections.rotate(keys, -coordinator); // the shard of the first key coordinates the commit
            WriteBatch batch = new WriteBatch();
            keys.forEach(key -> batch.put(key.getBytes(UTF_8), key.getBytes(UTF_8)));
            requests.put("a batch from shard " + coordinator + " to all shards", () -> client.write(batch));
        }
        return requests;
    }

    /** Returns one key in each shard. */
    private List<String> keys(String prefix) {
        return IntStream.range(0, shards)
                .mapToObj(shard -> Stream.iterate(0, i -> i + 1)
                        .map(i -> prefix + i)
                        .filter(key -> Slots.of(ByteString.copyFromUtf8(key)) * shards / Slots.COUNT == shard)
                        .findFirst()
                        .orElseThrow())
                .toList();
    }

    private interface Request {
        void send() throws IOException;
    }

    /** Repeats a request until it succeeds or the thread is interrupted. */
    private final class Retry implements Callable<Boolean> {
        private final String name;
        private final Request request;
        private volatile String lastError = "no response";

        Retry(String name, Request request) {
            this.name = name;
            this.request = request;
        }

        @Override
        public Boolean call() {
            while (!Thread.currentThread().isInterrupted()) {
                try {
                    request.send();
                    slowest = name;
                    return true;
                } catch (IOException e) {
                    if (!Thread.currentThread().isInterrupted()) {
                        lastError = e.toString();
                    }
                    LockSupport.parkNanos(RETRY_PAUSE.toNanos());
                }
            }
            return false;
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        client.close();
    }
}
