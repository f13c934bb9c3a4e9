package kvstore.etcd.watch;

import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.compact;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.watch;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.testing.Requests;
import kvstore.etcd.v3.Event;
import kvstore.etcd.v3.WatchCancelRequest;
import kvstore.etcd.v3.WatchCreateRequest;
import kvstore.etcd.v3.WatchProgressRequest;
import kvstore.etcd.v3.WatchResponse;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

/** Random writes, compactions, watches and thread schedules, compared with a list of all events. */
class WatchModelTest extends WatchFixture {
    private static final String LARGE = "x".repeat(300_000);

    private final Random random = new Random(Setting.seed());
    private final NavigableMap<String, String> values = new TreeMap<>();
    private final List<Change> log = new ArrayList<>();
    private final List<Session> sessions = new ArrayList<>();
    private long compacted;
    private long lastId;
    private boolean isNested;

    /** An event, with the lengths of its values; -1 for none. */
    private record Change(long revision, String key, int value, int previous) {
        static Change of(Event event) {
            return new Change(
                    event.getKv().getModRevision(),
                    event.getKv().getKey().toStringUtf8(),
                    event.getType() == Event.EventType.PUT
                            ? event.getKv().getValue().size()
                            : -1,
                    event.hasPrevKv() ? event.getPrevKv().getValue().size() : -1);
        }
    }

    /** A client's view of a watch. */
    private final class Watch {
        private final WatchCreateRequest request;
        private final List<Change> received = new ArrayList<>();

        /** The first revision that has not been confirmed; 0 until the watch is created. */
        private long next;

        private boolean isCanceling;

        Watch(WatchCreateRequest request) {
            this.request = request;
        }

        /** Checks that exactly the events up to a revision have arrived. */
        void confirm(long through) {
            KeySpan span = new KeySpan(request.getKey(), request.getRangeEnd());
            List<Change> expected = log.stream()
                    .filter(change -> change.revision >= next && change.revision <= through)
                    .filter(change -> span.contains(bytes(change.key)))
                    .filter(change -> request.getFiltersCount() == 0 || change.value >= 0)
                    .map(change ->
                            request.getPrevKv() ? change : new Change(change.revision, change.key, change.value, -1))
                    .toList();
            assertThat(received).as("%s through %d", request, through).isEqualTo(expected);
            assertThat(through).isGreaterThanOrEqualTo(next - 1);
            received.clear();
            next = through + 1;
        }
    }

    /** A client that checks each response. */
    private final class Session {
        private final Client connection = new Client();
        private final NavigableMap<Long, Watch> watches = new TreeMap<>();
        private long fragmentedId;
        private long progress;

        void checkResponses() {
            connection.responses.forEach(this::check);
            connection.responses.clear();
        }

        private void check(WatchResponse response) {
            long id = response.getWatchId();
            long revision = response.getHeader().getRevision();
            assertThat(fragmentedId).as("the watch with an open fragment").isIn(0L, id);
            fragmentedId = response.getFragment() ? id : 0;
            if (id == -1) {
                progress = revision;
                watches.values().stream().filter(watch -> watch.next > 0).forEach(watch -> watch.confirm(revision));
                return;
            }
            Watch watch = Objects.requireNonNull(watches.get(id));
            response.getEventsList().forEach(event -> watch.received.add(Change.of(event)));
            if (response.getCreated()) {
                watch.next = watch.request.getStartRevision() == 0 ? revision + 1 : watch.request.getStartRevision();
            } else if (response.getCanceled()) {
                assertThat(watch.isCanceling || response.getCompactRevision() > watch.next)
                        .as("%s", response)
                        .isTrue();
                watches.remove(id);
            } else if (response.getFragment()) {
                assertThat(watch.request.getFragment()).isTrue();
            } else {
                watch.confirm(revision);
            }
        }
    }

    @Test
    @LongTest
    void everyEventArrivesOnceAndInOrder() throws IOException {
        scan = new SharedScan(observed, scans::add, 1 + random.nextInt(40), nanos -> interleave());
        for (int round = 0; round < Sample.of(10, 60); round++) {
            sessions.addAll(List.of(new Session(), new Session(), new Session()));
            afterRead = this::interleave;
            for (int i = 0; i < 600; i++) {
                step();
            }
            afterRead = () -> {};
            drain();
        }
    }

    private void drain() throws IOException {
        for (int i = 0; i < 3; i++) { // reaches the watches that start in the future
            putAll(List.of(key()), "");
        }
        for (Session session : sessions) {
            session.connection.budget = Budget.UNLIMITED;
            session.connection.resume();
            session.connection.request(WatchProgressRequest.newBuilder());
            session.checkResponses();
            assertThat(session.progress).isEqualTo(replica.revision());
            session.connection.stream.close();
        }
        sessions.clear();
    }

    private void interleave() {
        if (!isNested) {
            isNested = true;
            for (int i = random.nextInt(4); i > 0; i--) {
                clientStep();
            }
            isNested = false;
        }
    }

    private void step() throws IOException {
        int choice = random.nextInt(300);
        if (choice < 40) {
            putAll(
                    Stream.generate(this::key)
                            .limit(1 + random.nextInt(8))
                            .distinct()
                            .toList(),
                    "x".repeat(choice));
        } else if (choice < 43) {
            deleteAll(prefix());
        } else if (choice < 44) {
            String prefix = prefix();
            for (int i = 0; i < 16; i++) {
                putAll(List.of(prefix + i % 4 + "/" + i / 4), LARGE);
            }
            deleteAll(prefix);
        } else if (choice < 45 && compacted < replica.revision()) {
            compacted = random.nextLong(compacted, replica.revision()) + 1;
            apply(compact(compacted));
        } else if (choice < 47) {
            replica.tick(1_001);
        } else if (choice < 70) {
            runOne(dispatches);
        } else if (choice < 85) {
            runOne(scans);
        } else {
            clientStep();
        }
    }

    private void clientStep() {
        Session session = sessions.get(random.nextInt(sessions.size()));
        Client connection = session.connection;
        switch (random.nextInt(30)) {
            case 0, 1 -> createOrCancel(session);
            case 2 -> connection.enqueue(WatchProgressRequest.newBuilder());
            case 3 -> connection.stream.notifyIdleWatches();
            case 4, 5 -> {
                connection.isReading = random.nextInt(4) > 0;
                connection.budget = random.nextInt(8) > 0
                        ? Budget.UNLIMITED
                        : bytes -> {
                            throw EtcdError.TOO_MANY_REQUESTS.exception();
                        };
                connection.grantMemory();
                connection.stream.pump();
            }
            default -> runOne(tasks);
        }
        session.checkResponses();
    }

    private void createOrCancel(Session session) {
        if (session.watches.size() > 4 + random.nextInt(8)) {
            session.watches.firstEntry().getValue().isCanceling = true;
            session.connection.enqueue(WatchCancelRequest.newBuilder().setWatchId(session.watches.firstKey()));
            return;
        }
        WatchCreateRequest.Builder request = watch(
                        List.of(key(), key().substring(0, 4), prefix()).get(random.nextInt(3)))
                .setWatchId(++lastId)
                .setStartRevision(
                        random.nextBoolean() ? 0 : random.nextLong(Math.max(1, compacted - 2), replica.revision() + 4))
                .setPrevKv(random.nextInt(4) > 0)
                .setFragment(random.nextBoolean())
                .setProgressNotify(random.nextBoolean());
        if (random.nextInt(8) == 0) {
            request.setRangeEnd(KeySpan.ALL.end());
        }
        if (random.nextInt(8) == 0) {
            request.addFilters(WatchCreateRequest.FilterType.NODELETE);
        }
        session.watches.put(lastId, new Watch(request.build()));
        session.connection.enqueue(request);
        if (random.nextBoolean()) {
            createOrCancel(session); // watches that start together are read in one batch
        }
    }

    private String prefix() {
        return random.nextInt(3) + "/";
    }

    private String key() {
        return prefix() + random.nextInt(4) + "/" + random.nextInt(4);
    }

    private void putAll(List<String> keys, String value) throws IOException {
        for (String key : keys) {
            String previous = values.put(key, value);
            log.add(new Change(replica.revision() + 1, key, value.length(), previous == null ? -1 : previous.length()));
        }
        apply(Requests.txn(keys.stream().map(key -> put(key, value)).toArray(Message.Builder[]::new)));
    }

    private void deleteAll(String prefix) throws IOException {
        Map<String, String> deleted = values.subMap(prefix, prefix + "~");
        deleted.forEach((key, value) -> log.add(new Change(replica.revision() + 1, key, -1, value.length())));
        deleted.clear();
        apply(delete(prefix));
    }

    private void apply(Message.Builder request) throws IOException {
        replica.apply(request);
        hub.advanced();
    }
}
