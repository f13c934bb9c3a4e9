package kvstore.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import kvstore.Cursor;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Nodes of a sharded cluster scan each other's shards. Here, one server forwards its descending scans to itself. */
class ForwardedScansTest {
    private static final int SCAN_WORKERS = Math.max(4, 2 * Runtime.getRuntime().availableProcessors());
    private static final byte[] KEY = {1};

    private final CountDownLatch allWorkersBusy = new CountDownLatch(SCAN_WORKERS);

    @SuppressWarnings("NullAway.Init")
    private volatile KvClient peer;

    @Test
    void scansThatWaitForAServerDoNotStarveTheScansThatTheyWaitFor() throws IOException {
        try (ServedMap local = new ServedMap();
                ServedStore service = new ServedStore(forwarding(local.store), "map");
                KvServer server = KvServer.start(service, "127.0.0.1", 0);
                KvClient client = KvClient.connect(server.address())) {
            peer = client;
            client.put(KEY, KEY);
            List<FutureTask<Boolean>> scans = new ArrayList<>();

            for (int i = 0; i < SCAN_WORKERS; i++) {
                scans.add(new FutureTask<>(() -> {
                    try (Cursor cursor = client.scanReverse(KeyRange.all())) {
                        return cursor.next();
                    }
                }));
                new Thread(scans.get(i)).start();
            }

            assertThat(scans)
                    .allSatisfy(scan -> assertThat(scan)
                            .succeedsWithin(Duration.ofSeconds(25))
                            .isEqualTo(true));
        }
    }

    private void awaitAllWorkers() throws InterruptedIOException {
        allWorkersBusy.countDown();
        try {
            allWorkersBusy.await();
        } catch (InterruptedException e) {
            throw new InterruptedIOException("interrupted before all scans had started");
        }
    }

    private KeyValueStore forwarding(KeyValueStore local) {
        return new ForwardingStore(local) {
            @Override
            public Snapshot snapshot() {
                return new Snapshot() {
                    @Override
                    public byte @Nullable [] get(byte[] key) throws IOException {
                        return local.get(key);
                    }

                    @Override
                    public Cursor scan(KeyRange range) throws IOException {
                        return local.scan(range);
                    }

                    @Override
                    public Cursor scanReverse(KeyRange range) throws IOException {
                        awaitAllWorkers();
                        return peer.scan(range);
                    }

                    @Override
                    public void close() {}
                };
            }
        };
    }
}
