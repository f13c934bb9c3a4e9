package kvstore.etcd.watch;

import static kvstore.etcd.testing.Requests.compact;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.describe;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.watch;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.mvcc.MvccKeys;
import kvstore.etcd.testing.LocalReplica;
import kvstore.etcd.testing.Requests;
import kvstore.etcd.v3.ResponseHeader;
import kvstore.etcd.v3.WatchProgressRequest;
import kvstore.etcd.v3.WatchRequest;
import kvstore.etcd.v3.WatchResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A watch stream, its hub and a replica, all on the test's thread. */
class WatchStreamTest {
    @AutoClose
    private final LocalReplica replica = new LocalReplica();

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final WatchHub hub = new WatchHub(replica, tasks::add, 100_000);
    private final Client client = new Client();

    /** A client that records the responses, and can stop reading. */
    private final class Client implements Responder<WatchResponse> {
        private final WatchStream stream = new WatchStream(hub, replica, tasks::add, this);
        private final List<WatchResponse> responses = new ArrayList<>();
        private boolean isReading = true;
        private boolean isAllowed = true;
        private Budget budget = Budget.UNLIMITED;

        void request(Message.Builder request) {
            stream.onRequest(
                    Requests.wrap(WatchRequest.newBuilder(), request.build()).build());
            runTasks();
        }

        void resume() {
            isReading = true;
            stream.pump();
            runTasks();
        }

        List<String> events() {
            return describe(responses.stream()
                    .flatMap(response -> response.getEventsList().stream())
                    .toList());
        }

        WatchResponse last() {
            return responses.get(responses.size() - 1);
        }

        @Override
        public boolean isReady() {
            return isReading;
        }

        @Override
        public ResponseHeader header(long revision) {
            return MvccKeys.header(revision);
        }

        @Override
        public void send(WatchResponse response) {
            responses.add(response);
        }

        @Override
        public void requestNext() {}

        @Override
        public void fail(Throwable failure) {
            throw new AssertionError(failure);
        }

        @Override
        public Budget budget() {
            return budget;
        }

        @Override
        public void releaseMemory() {}

        @Override
        public void checkRead(KeySpan span) {
            if (!isAllowed) {
                throw EtcdError.PERMISSION_DENIED.exception();
            }
        }

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private void write(Message.Builder... requests) throws IOException {
        replica.apply(requests);
        hub.advanced();
        runTasks();
    }

    @Test
    void watchFromThePastContinuesIntoThePresentWithoutGapOrDuplicate() throws IOException {
        write(put("p/1", "x"), put("q", "x"));
        client.request(watch("p/").setStartRevision(2));

        write(put("p/2", "x"));

        assertThat(client.responses.get(0).getCreated()).isTrue();
        assertThat(client.events()).containsExactly("2: p/1=x", "4: p/2=x");
    }

    @Test
    void slowClientGetsNothingBufferedAndDelaysNoOther() throws IOException {
        Client slow = new Client();
        slow.request(watch("a"));
        client.request(watch("a"));
        slow.isReading = false;

        for (int i = 0; i < 12; i++) {
            write(put("a", "x".repeat(500_000))); // more than the hub caches
        }
        assertThat(client.events()).hasSize(12);
        assertThat(slow.events()).isEmpty();
        slow.resume();

        assertThat(slow.events().equals(client.events())).isTrue();
    }

    @Test
    void watchThatCompactionOvertakesIsCanceledInsteadOfSkippingEvents() throws IOException {
        write(put("b", "x"));
        client.request(watch("a"));
        client.isReading = false;
        replica.apply(put("a", "1"), put("a", "2"), put("a", "3"), compact(5));
        replica.collectGarbage();
        write(put("b", "y"));

        client.resume();

        assertThat(client.events()).isEmpty();
        assertThat(client.last().getCanceled()).isTrue();
        assertThat(client.last().getCompactRevision()).isEqualTo(5);
    }

    @Test
    void watchThatIsUpToDateSurvivesACompaction() throws IOException {
        client.request(watch("a"));
        write(put("b", "1"), put("b", "2"), compact(3));
        replica.collectGarbage();

        write(put("a", "1"));

        assertThat(client.events()).containsExactly("4: a=1");
    }

    @Test
    void newWatchBeforeTheCompactionRevisionIsCanceledAlthoughItsEventsAreCached() throws IOException {
        new Client().request(watch("a"));
        write(put("a", "1"), put("a", "2"), compact(3));

        client.request(watch("a").setStartRevision(2));

        assertThat(client.last().getCompactRevision()).isEqualTo(3);
    }

    @Test
    void progressIsReportedOnlyAfterAllEvents() throws IOException {
        client.request(watch("a"));
        client.isReading = false;
        write(put("a", "1"), put("b", "1"));
        client.request(WatchProgressRequest.newBuilder());

        client.resume();

        assertThat(client.responses).extracting(WatchResponse::getEventsCount).containsExactly(0, 1, 0);
        assertThat(client.last().getHeader().getRevision()).isEqualTo(3);
    }

    @Test
    void watchThatResumesOnALaggingReplicaGetsNoLowerProgress() throws IOException {
        client.request(watch("a").setStartRevision(4));
        client.request(WatchProgressRequest.newBuilder());
        write(put("a", "1"));
        assertThat(client.responses).hasSize(1);

        write(put("a", "2"));

        assertThat(client.events()).isEmpty();
        assertThat(client.last().getHeader().getRevision()).isEqualTo(3);
    }

    @Test
    void idleWatchGetsPeriodicProgressOnRequest() throws IOException {
        client.request(watch("a").setProgressNotify(true));
        client.request(watch("a"));
        write(put("b", "1"));

        client.stream.notifyIdleWatches();

        assertThat(client.responses).extracting(WatchResponse::getWatchId).containsExactly(0L, 1L, 0L);
        assertThat(client.last().getHeader().getRevision()).isEqualTo(2);
    }

    @Test
    void revisionTooLargeToCacheArrivesWholeOrInFragments() throws IOException {
        for (int i = 0; i < 5; i++) {
            write(put("p/" + i, "x".repeat(1 << 20)));
        }
        Client fragmented = new Client();
        fragmented.request(watch("p/").setPrevKv(true).setFragment(true));
        client.request(watch("p/").setPrevKv(true));

        write(delete("p/"));

        assertThat(client.last().getEventsCount()).isEqualTo(5);
        assertThat(fragmented.responses)
                .extracting(WatchResponse::getFragment)
                .containsExactly(false, true, true, true, true, false);
    }

    @Test
    void eventsWaitWhileMemoryIsShort() throws IOException {
        client.request(watch("a"));
        client.budget = bytes -> {
            throw EtcdError.TOO_MANY_REQUESTS.exception();
        };
        write(put("a", "1"));
        assertThat(client.events()).isEmpty();

        client.budget = Budget.UNLIMITED;
        client.resume();

        assertThat(client.events()).containsExactly("2: a=1");
    }

    @Test
    void revokedPermissionCancelsTheWatchBeforeItsNextEvent() throws IOException {
        client.request(watch("a"));
        client.isAllowed = false;

        write(put("a", "1"));

        assertThat(client.events()).isEmpty();
        assertThat(client.last().getCancelReason()).isEqualTo(EtcdError.PERMISSION_DENIED.text());
    }

    @Test
    void watchesBeyondTheMemoryLimitAreRefusedUntilAStreamCloses() {
        Client greedy = new Client();
        greedy.request(watch("k".repeat(99_000)));
        client.request(watch("k".repeat(1_000)));
        assertThat(client.last().getCancelReason()).isEqualTo(EtcdError.TOO_MANY_REQUESTS.text());

        greedy.stream.close();
        client.request(watch("k".repeat(1_000)));

        assertThat(client.last().getCanceled()).isFalse();
    }
}
