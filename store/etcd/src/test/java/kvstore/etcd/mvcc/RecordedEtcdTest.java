package kvstore.etcd.mvcc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.etcd.testing.Requests.watch;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import kvstore.etcd.testing.EtcdClient;
import kvstore.etcd.testing.LocalReplica;
import kvstore.etcd.testing.RandomRequests;
import kvstore.etcd.testing.RealEtcd;
import kvstore.etcd.testing.Responses;
import kvstore.etcd.testing.WatchClient;
import kvstore.etcd.v3.Event;
import kvstore.etcd.v3.LeaseLeasesRequest;
import kvstore.etcd.v3.RangeRequest;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the key space with etcd 3.4.23, by replaying random requests whose responses were recorded from it. It needs
 * no etcd; the long test checks the recording against a real one.
 */
class RecordedEtcdTest {
    private static final String RECORDING = "etcd-3.4.23.txt.gz";
    private static final long SEED = 12;
    private static final int ROUNDS = 15;
    private static final int REQUESTS_PER_ROUND = 100;

    /** The store that answers. A rejection is an exception with a status. */
    private interface Store {
        Message call(Message request) throws Exception;

        List<Event> events(long from, long through) throws Exception;
    }

    /** Returns alternating lines of requests and responses. */
    private static List<String> transcript(Store store) throws Exception {
        RandomRequests requests = new RandomRequests(SEED);
        List<String> lines = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            long first = requests.revision() + 1;
            for (int i = 0; i < REQUESTS_PER_ROUND; i++) {
                Message request = i == 0 ? requests.compaction() : requests.next();
                lines.add(request.getClass().getSimpleName() + " " + Responses.text(request));
                try {
                    Message response = store.call(request);
                    requests.observe(Responses.revision(response));
                    lines.add(Responses.normalized(request, response));
                } catch (EtcdException e) {
                    lines.add(Responses.error(e.status()));
                } catch (StatusRuntimeException e) {
                    lines.add(Responses.error(e.getStatus()));
                }
            }
            lines.add("events from revision " + first);
            lines.add(store.events(first, requests.revision()).stream()
                    .map(Responses::text)
                    .collect(Collectors.joining("; ")));
        }
        return lines;
    }

    private static List<String> recording() throws IOException {
        try (InputStream file =
                new GZIPInputStream(Objects.requireNonNull(RecordedEtcdTest.class.getResourceAsStream(RECORDING)))) {
            return new String(file.readAllBytes(), UTF_8).lines().toList();
        }
    }

    @Test
    void everyResponseAndEventIsTheSameAsEtcds() throws Exception {
        List<String> expected = recording();
        try (LocalReplica replica = new LocalReplica()) {
            List<String> actual = transcript(new Store() {
                @Override
                public Message call(Message request) throws IOException {
                    return respond(replica, request);
                }

                @Override
                public List<Event> events(long from, long through) throws IOException {
                    return replica.events(from);
                }
            });

            for (int i = 0; i < expected.size(); i++) {
                assertThat(actual.get(i))
                        .as("request %d: %s", i / 2, expected.get(i - i % 2))
                        .isEqualTo(expected.get(i));
            }
        }
    }

    private static Message respond(LocalReplica replica, Message request) throws IOException {
        if (request instanceof RangeRequest range) {
            return replica.range(range.toBuilder());
        }
        if (request instanceof LeaseLeasesRequest) {
            return replica.read(Budget.UNLIMITED, keys -> new Leases(keys).list());
        }
        replica.tick(GarbageCollector.GRACE_MILLIS);
        return EtcdClient.responseType(request).getParserForType().parseFrom(replica.apply(request.toBuilder()));
    }

    @Test
    @LongTest
    void recordingIsWhatEtcdResponds(@TempDir Path directory) throws Exception {
        try (RealEtcd etcd = RealEtcd.start(directory);
                EtcdClient client = EtcdClient.to(etcd.url());
                WatchClient watches = client.watches()) {
            List<String> actual = transcript(new Store() {
                @Override
                public Message call(Message request) {
                    return client.call(request.toBuilder());
                }

                @Override
                public List<Event> events(long from, long through) throws Exception {
                    long id = watches.create(watch("\0")
                                    .setRangeEnd(KeySpan.ALL.end())
                                    .setStartRevision(from)
                                    .setPrevKv(true))
                            .getWatchId();
                    List<Event> events = watches.await(id, 1);
                    while (events.getLast().getKv().getModRevision() < through) {
                        events = watches.await(id, events.size() + 1);
                    }
                    watches.cancel(id);
                    return events;
                }
            });

            Path fresh = Path.of("target", RECORDING);
            try (OutputStream file = new GZIPOutputStream(Files.newOutputStream(fresh))) {
                file.write((String.join("\n", actual) + "\n").getBytes(UTF_8));
            }
            assertThat(actual.equals(recording()))
                    .as("the recording is current; if RandomRequests has changed, replace it with %s", fresh)
                    .isTrue();
        }
    }
}
