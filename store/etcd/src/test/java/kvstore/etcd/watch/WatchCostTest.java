package kvstore.etcd.watch;

import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.watch;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.v3.WatchResponse;
import org.junit.jupiter.api.Test;

/** The number of records that watches read does not grow with the product of watches and changes. */
class WatchCostTest extends WatchFixture {
    private static final int WATCHES = 50;
    private static final int CHANGES = 500;

    /** Creates watches at the same time, each on its own stream. */
    private List<Client> open(IntFunction<Message.Builder> request) {
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < WATCHES; i++) {
            clients.add(new Client());
            clients.get(i).submit(request.apply(i));
        }
        runTasks();
        return clients;
    }

    @Test
    void idleWatchesDoNotReadALargeRevision() throws IOException {
        fill("p/", CHANGES, 10_000);
        List<Client> clients = open(i -> watch(i % 2 == 0 ? "w" + i : "w" + i + "/"));

        write(delete("p/"));

        assertThat(clients).allMatch(idle -> idle.events().isEmpty());
        assertThat(reads).isLessThan(3 * CHANGES);
    }

    @Test
    void watchesReadOnlyTheirOwnPartOfALargeRevision() throws IOException {
        for (int i = 0; i < WATCHES; i++) {
            fill("p/" + i + "/", CHANGES / WATCHES, 10_000);
        }
        List<Client> clients = open(i -> watch("p/" + i + "/"));

        write(delete("p/"));

        assertThat(clients).allMatch(each -> each.events().size() == CHANGES / WATCHES);
        assertThat(reads).isLessThan(5 * CHANGES);
    }

    @Test
    void resumedWatchOfOneKeyReadsNoOtherChange() throws IOException {
        write(put("a", "1"), delete("a"));
        fill("p/", CHANGES, 1);
        write(put("a", "2"));

        client.request(watch("a").setStartRevision(2));

        assertThat(client.events()).hasSize(3);
        assertThat(reads).isLessThan(10);
    }

    @Test
    void resumedWatchesOfDifferentStreamsAndRevisionsShareOneScan() throws IOException {
        for (int i = 0; i < CHANGES; i++) {
            write(put(i % WATCHES + "/k", ""));
        }

        List<Client> clients = open(i -> watch(i + "/").setStartRevision(2L + i));

        assertThat(clients).allMatch(each -> each.events().size() == CHANGES / WATCHES);
        assertThat(reads).isLessThanOrEqualTo(2 * CHANGES);
    }

    @Test
    void watchesThatResumeOneAfterAnotherAccumulateBetweenScans() throws IOException {
        fill("p/", CHANGES, 1);
        AtomicInteger left = new AtomicInteger(WATCHES);
        afterRead = () -> {
            if (left.getAndDecrement() > 0) {
                scan.submit(new SharedScan.Request(KeySpan.ALL, 2, found -> {}));
            }
        };
        scan = new SharedScan(observed, scans::add, 1, nanos -> {
            while (left.get() > 0) {
                afterRead.run();
            }
        });

        afterRead.run();
        runTasks();

        assertThat(reads).isEqualTo(2 * CHANGES);
    }

    @Test
    void recentWatchDoesNotWaitForTheScanOfALongHistory() throws IOException {
        fill("p/", 200, 100_000);
        write(put("w/1", ""));

        client.submit(watch("w/").setStartRevision(2));
        client.submit(watch("w/").setStartRevision(replica.revision()));
        runTasks();

        assertThat(client.responses).extracting(WatchResponse::getWatchId).containsExactly(0L, 1L, 1L, 0L);
    }

    @Test
    void closedStreamLeavesTheScan() throws IOException {
        fill("p/", 10, 1);
        client.submit(watch("w/").setStartRevision(2));
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }

        client.stream.close();
        runTasks();

        assertThat(reads).isZero();
    }
}
