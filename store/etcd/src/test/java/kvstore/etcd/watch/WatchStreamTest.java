package kvstore.etcd.watch;

import static kvstore.etcd.testing.Requests.compact;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.txn;
import static kvstore.etcd.testing.Requests.watch;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.testing.Requests;
import kvstore.etcd.v3.WatchCreateRequest;
import kvstore.etcd.v3.WatchProgressRequest;
import kvstore.etcd.v3.WatchResponse;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;

/** What the client of a watch stream receives. */
class WatchStreamTest extends WatchFixture {
    @Test
    void watchFromThePastContinuesIntoThePresentWithoutGapOrDuplicate() throws IOException {
        write(put("p/1", "x"), put("q", "x"));
        client.request(watch("p/").setStartRevision(2));

        write(put("p/2", "x"));

        assertThat(client.responses.get(0).getCreated()).isTrue();
        assertThat(client.events()).containsExactly("2: p/1=x", "4: p/2=x");
    }

    @Test
    void scanOfSeveralSlicesSkipsNoRevision() throws IOException {
        for (int i = 0; i < 10; i++) {
            write(txn(put(i + "/k", ""), put("other", "x".repeat(1 << 20))));
        }

        for (int i = 0; i < 10; i++) {
            client.submit(watch(i + "/").setStartRevision(2));
        }
        runTasks();

        assertThat(client.events()).hasSize(10).doesNotHaveDuplicates();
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
    void fragmentsOfARevisionNeedNotFitInMemoryTogether() throws IOException {
        fill("p/", 100, 100_000);
        client.memoryLimit = 3 << 20;
        client.request(watch("p/").setPrevKv(true).setFragment(true));

        write(delete("p/"));

        assertThat(client.events().size()).isEqualTo(100);
        assertThat(client.last().getFragment()).isFalse();
    }

    @Test
    void unfragmentedRevisionBeyondTheMemoryLimitCancelsOnlyItsWatch() throws IOException {
        fill("p/", 50, 100_000);
        client.memoryLimit = 3 << 20;
        client.request(watch("p/").setPrevKv(true));
        client.request(watch("p/"));

        write(delete("p/"));

        assertThat(client.responses)
                .filteredOn(response -> response.getCanceled() && response.getCompactRevision() > replica.revision())
                .extracting(WatchResponse::getWatchId)
                .containsExactly(0L);
        assertThat(client.events()).hasSize(50);
    }

    @Test
    @LongTest
    void deletionOverSeveralLogEntriesIsDeliveredOnlyWhenComplete() throws IOException {
        fill("p/", 15_000, 0);
        write(put("other", ""));
        long before = replica.revision();
        write(delete("p/"));
        client.request(watch("p/0").setStartRevision(before));
        client.request(watch("p/").setStartRevision(before).setFragment(true));
        assertThat(client.events().size()).isZero();

        replica.settle();
        write(put("other", ""));

        assertThat(client.events().size()).isEqualTo(1 + 15_000);
    }

    @Test
    void lastFragmentIsSentEvenIfItsEventsAreFilteredOut() throws IOException {
        fill("p/", 50, 100_000);
        client.request(
                watch("p/").setPrevKv(true).setFragment(true).addFilters(WatchCreateRequest.FilterType.NODELETE));

        write(txn(put("p/z", "1"), delete("p/").setRangeEnd(Requests.bytes("p/z"))));

        assertThat(client.responses).extracting(WatchResponse::getFragment).containsExactly(false, true, false);
    }

    @Test
    void subscriptionCreatedDuringTheScanOfALargeRevisionIsWoken() throws IOException {
        fill("p/", 50, 100_000);
        new Client().request(watch("other"));
        AtomicInteger wakeUps = new AtomicInteger();
        long deletion = replica.revision() + 1;
        afterRead = () -> {
            afterRead = () -> {};
            WatchHub.Subscription late = hub.subscribe(KeySpan.ALL, deletion, wakeUps::incrementAndGet);
            assertThat(hub.delivered(late, deletion - 1)).isFalse();
            wakeUps.set(0);
        };

        write(delete("p/"));

        assertThat(wakeUps).hasValue(1);
    }

    @Test
    void watchThatIsUpToDateSurvivesABacklogWithACompaction() throws IOException {
        client.request(watch("a"));

        for (Message.Builder request : List.of(put("a", "1"), put("a", "2"), put("b", "1"), compact(4))) {
            replica.apply(request);
            hub.advanced();
        }
        replica.collectGarbage();
        runTasks();

        assertThat(client.events()).containsExactly("2: a=1", "3: a=2");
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
        assertThat(warnings).singleElement().asString().contains("the memory for watches is full");

        greedy.stream.close();
        client.request(watch("k".repeat(1_000)));

        assertThat(client.last().getCanceled()).isFalse();
    }
}
