package kvstore.etcd.watch;

import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.watch;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.etcd.mvcc.History;
import kvstore.etcd.v3.WatchCancelRequest;
import kvstore.etcd.v3.WatchProgressRequest;
import kvstore.etcd.v3.WatchResponse;
import org.junit.jupiter.api.Test;

/** Watches that resume together on one stream are read in batches, and still succeed or fail separately. */
class WatchBatchTest extends WatchFixture {
    /** Writes keys, and queues a request to watch each from the first revision. */
    private void queueWatches(int count, int valueBytes) throws IOException {
        for (int i = 0; i < count; i++) {
            String key = "k" + client.arrived.size();
            write(put(key, "x".repeat(valueBytes)));
            client.arrived.add(watch(key).setStartRevision(2));
        }
    }

    @Test
    void resumedWatchesShareSnapshots() throws IOException {
        queueWatches(150, 1);
        AtomicInteger snapshots = new AtomicInteger();
        afterRead = snapshots::incrementAndGet;

        client.resume();

        assertThat(client.events()).hasSize(150).doesNotHaveDuplicates();
        assertThat(snapshots).hasValueLessThan(5);
    }

    @Test
    void stalledClientIsSentOnlyOnePageOfABatch() throws IOException {
        queueWatches(10, History.PAGE_BYTES / 2);
        afterRead = () -> client.isReading = false;

        client.resume();

        assertThat(client.events()).hasSize(2);
        afterRead = () -> {};
        client.resume();
        assertThat(client.events()).hasSize(10).doesNotHaveDuplicates();
    }

    @Test
    void onlyTheWatchThatExceedsTheBudgetByItselfIsCanceled() throws IOException {
        client.memoryLimit = 15_000;
        queueWatches(2, 10_000);
        queueWatches(1, 20_000);
        queueWatches(2, 10_000);

        client.resume();

        assertThat(client.events()).hasSize(4);
        assertThat(client.responses)
                .filteredOn(WatchResponse::getCanceled)
                .extracting(WatchResponse::getWatchId)
                .containsExactly(2L);
    }

    @Test
    void watchThatIsCanceledDuringTheReadGetsNoEvent() throws IOException {
        queueWatches(3, 1);
        afterRead = () -> client.submit(WatchCancelRequest.newBuilder().setWatchId(1));

        client.resume();

        assertThat(client.responses)
                .filteredOn(response -> response.getEventsCount() > 0)
                .extracting(WatchResponse::getWatchId)
                .containsExactly(0L, 2L);
    }

    @Test
    void progressIsReportedBeforeTheNextRequestOfABurst() {
        client.arrived.add(WatchProgressRequest.newBuilder());
        client.arrived.add(watch("k").setStartRevision(100));

        client.request(WatchProgressRequest.newBuilder());

        assertThat(client.responses).extracting(WatchResponse::getWatchId).containsExactly(-1L, -1L, 0L);
    }

    @Test
    void eventsDoNotWaitForTheEndOfABurstOfRequests() throws IOException {
        queueWatches(150, 1);

        client.resume();

        assertThat(client.responses.subList(0, 100)).anyMatch(response -> response.getEventsCount() > 0);
    }
}
