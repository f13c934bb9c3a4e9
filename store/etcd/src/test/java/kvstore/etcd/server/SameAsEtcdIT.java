package kvstore.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.grpc.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import kvstore.etcd.testing.EtcdClient;
import kvstore.etcd.testing.EtcdCluster;
import kvstore.etcd.testing.RandomRequests;
import kvstore.etcd.testing.RealEtcd;
import kvstore.etcd.testing.Responses;
import kvstore.etcd.testing.WatchClient;
import kvstore.etcd.v3.WatchCreateRequest;
import kvstore.etcd.v3.WatchResponse;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends the same random requests to a real etcd and to this store, and compares every response and event. {@link
 * RandomRequests} lists the bugs of etcd that it avoids.
 */
@LongTest
class SameAsEtcdIT {
    private static final int REQUESTS_PER_ROUND = 500;

    /** A sequence sends one request at a time and mostly waits, so two run concurrently, each with its own servers. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    @Execution(ExecutionMode.CONCURRENT)
    void everyResponseAndEventIsTheSame(int sequence, @TempDir Path directory) throws Exception {
        RandomRequests requests = new RandomRequests(Setting.seed() + sequence);
        int rounds = Sample.of(5, 100);
        long events = 0;
        try (RealEtcd real = RealEtcd.start(directory);
                EtcdClient etcd = EtcdClient.to(real.url());
                EtcdCluster cluster = EtcdCluster.enabled(1, directory)) {
            for (int round = 0; round < rounds; round++) {
                events += runRound(requests, etcd, cluster.leader().client());
            }
        }

        System.out.println("the same as etcd: " + rounds * REQUESTS_PER_ROUND + " requests, " + events + " events");
        assertThat(events).isGreaterThan(rounds);
    }

    /** Compacts only between rounds, because etcd cancels a watch that it has not served yet. Returns the event count. */
    private static long runRound(RandomRequests requests, EtcdClient etcd, EtcdClient ours) throws Exception {
        compareResponses(requests.compaction(), requests, etcd, ours);
        List<Long> ids = new ArrayList<>();
        try (WatchClient expected = etcd.watches();
                WatchClient actual = ours.watches()) {
            for (int i = 1; i < REQUESTS_PER_ROUND; i++) {
                if (i < 4 || (i % 50 == 0 && i <= 300)) {
                    WatchCreateRequest request = requests.watch();
                    WatchResponse created = expected.create(request.toBuilder());
                    assertThat(Responses.normalized(request, actual.create(request.toBuilder())))
                            .as(Responses.text(request))
                            .isEqualTo(Responses.normalized(request, created));
                    ids.addAll(created.getCanceled() ? List.of() : List.of(created.getWatchId()));
                } else {
                    compareResponses(requests.next(), requests, etcd, ours);
                }
            }
            assertThat(actual.awaitProgress()).isEqualTo(requests.revision());
            long events = 0;
            for (long id : ids) {
                events += compareEvents(id, expected, actual);
            }
            return events;
        }
    }

    private static int compareEvents(long id, WatchClient expected, WatchClient actual) throws Exception {
        expected.await(id, actual.eventsOf(id).size());
        WatchResponse end = actual.isCanceled(id) ? expected.awaitCancellation(id) : expected.cancel(id);
        assertThat(actual.cancel(id).getCompactRevision())
                .as("compaction of watch %d", id)
                .isEqualTo(end.getCompactRevision());
        assertThat(actual.eventsOf(id)).as("events of watch %d", id).isEqualTo(expected.eventsOf(id));
        return actual.eventsOf(id).size();
    }

    private static void compareResponses(Message request, RandomRequests requests, EtcdClient etcd, EtcdClient ours)
            throws Exception {
        Future<Message> expected = etcd.start(request);
        Future<Message> actual = ours.start(request);
        assertThat(outcome(request, actual, requests))
                .as(() -> request.getClass().getSimpleName() + " " + Responses.text(request))
                .isEqualTo(outcome(request, expected, requests));
    }

    private static String outcome(Message request, Future<Message> response, RandomRequests requests)
            throws InterruptedException {
        try {
            requests.observe(Responses.revision(response.get()));
            return Responses.normalized(request, response.get());
        } catch (ExecutionException e) {
            return Responses.error(Status.fromThrowable(e));
        }
    }
}
