package kvstore.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.base.HeapGauge;
import kvstore.net.memory.MemoryBudget;
import kvstore.net.v1.Failure;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeakedCursorsTest {
    private static final int KEYS = 100;

    @Test
    void evictedScanFailsWithTheCauseAndTheNewestOneFinishes() throws Exception {
        try (ServedMap served = new ServedMap();
                KvClient client = served.connect()) {
            fill(served, 10_000);
            try (Cursor leaked = client.scan(KeyRange.all());
                    Cursor newest = client.scan(KeyRange.all())) {
                exceedBudgetUntil(openViews(served) / 2, served, client);

                assertThatThrownBy(() -> count(leaked))
                        .isInstanceOf(RefusedException.class)
                        .hasMessageContaining("memory budget");
                assertThat(count(newest)).isEqualTo(KEYS);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void scansWhoseBuffersExceedTheBudgetFinishOnTheirSnapshots(boolean descending, boolean closedSnapshot)
            throws Exception {
        try (ServedMap served = new ServedMap();
                KvClient client = served.connect()) {
            fill(served, 10_000);
            long taken = MemoryBudget.OF_PROCESS.limit() - HeapGauge.RETAINED.bytes() - (24 << 10);
            HeapGauge.RETAINED.add(taken);
            Snapshot snapshot = client.snapshot();
            Reader source = closedSnapshot ? snapshot : client;
            try (Cursor first = descending ? source.scanReverse(KeyRange.all()) : source.scan(KeyRange.all());
                    Cursor second = source.scan(KeyRange.all())) {
                snapshot.close();
                fill(served, 1);

                for (int i = 0; i < KEYS; i++) {
                    assertThat(first.next() && second.next()).isTrue();
                    assertThat(first.key()).containsExactly(descending ? KEYS - 1 - i : i);
                    assertThat(second.key()).containsExactly(i);
                    assertThat(first.value()).hasSize(10_000);
                }
                assertThat(first.next() || second.next()).isFalse();
            } finally {
                HeapGauge.RETAINED.add(-taken);
            }
            Eventually.isTrue(() -> openViews(served) == 0);
        }
    }

    @Test
    void unreadWatchCountsAsAReaderSoThatAnOlderScanIsEvicted() throws Exception {
        try (ServedMap served = new ServedMap();
                KvClient client = served.connect()) {
            fill(served, 200_000); // more than the network buffers
            try (Cursor leaked = client.scan(KeyRange.all())) {
                long viewsOfScan = openViews(served);
                try (Watch unread = client.watch(WatchQuery.prefix(new byte[0]))) {
                    assertThat(unread.next().isReset()).isTrue();

                    exceedBudgetUntil(openViews(served) - viewsOfScan, served, client);

                    assertThatThrownBy(() -> count(leaked)).hasMessageContaining("memory budget");
                }
            }
        }
    }

    @Test
    void evictedWatchReleasesItsSnapshotAndStartsOver() throws Exception {
        try (ServedMap served = new ServedMap()) {
            fill(served, 10_000);
            SteppingClient client = new SteppingClient();
            WatchReceiver.Source watch = served.service.watch(
                    WatchRequest.newBuilder().setPrefix(ByteString.EMPTY).build(), client);
            assertThat(client.pages.take().getReset()).isTrue();

            client.releases.take().run();

            assertThat(openViews(served)).isZero();
            client.isReady = true;
            watch.proceed();
            assertThat(client.pages.take().getReset()).isTrue();
            watch.close();
        }
    }

    /** Takes one page whenever it is made ready. */
    private static final class SteppingClient implements WatchReceiver {
        private final BlockingQueue<WatchReply> pages = new LinkedBlockingQueue<>();
        private final BlockingQueue<Runnable> releases = new LinkedBlockingQueue<>();
        private volatile boolean isReady = true;

        @Override
        public boolean isReady() {
            return isReady;
        }

        @Override
        public void send(WatchReply reply) {
            isReady = false;
            pages.add(reply);
        }

        @Override
        public void fail(Failure failure) {
            pages.add(WatchReply.newBuilder().setFailure(failure).build());
        }

        @Override
        public Runnable holdSnapshot(Runnable release) {
            releases.add(release);
            return () -> {};
        }
    }

    private static void fill(ServedMap served, int valueBytes) throws IOException {
        try (KvClient client = served.connect()) {
            for (byte key = 0; key < KEYS; key++) {
                client.put(new byte[] {key}, new byte[valueBytes]);
            }
        }
    }

    private static void exceedBudgetUntil(long viewsLeft, ServedMap served, KvClient client) throws Exception {
        long bytes = Runtime.getRuntime().maxMemory();
        HeapGauge.RETAINED.add(bytes);
        try {
            client.snapshot().close(); // makes the server check its budget now
            Eventually.isTrue(() -> openViews(served) <= viewsLeft);
        } finally {
            HeapGauge.RETAINED.add(-bytes);
        }
    }

    private static long openViews(ServedMap served) {
        return served.store.stats().value("open_views").orElseThrow();
    }

    private static int count(Cursor cursor) throws IOException {
        int keys = 0;
        while (cursor.next()) {
            keys++;
        }
        return keys;
    }
}
