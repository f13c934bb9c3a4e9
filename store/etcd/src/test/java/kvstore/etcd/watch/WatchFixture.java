package kvstore.etcd.watch;

import static kvstore.etcd.testing.Requests.describe;
import static kvstore.etcd.testing.Requests.put;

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
import kvstore.etcd.v3.TxnRequest;
import kvstore.etcd.v3.WatchRequest;
import kvstore.etcd.v3.WatchResponse;
import kvstore.net.link.LimitLog;
import kvstore.net.memory.Allowance;
import org.junit.jupiter.api.AutoClose;

/** Watch streams, their hub and a replica, all on the test's thread. */
abstract class WatchFixture {
    @AutoClose
    final LocalReplica replica = new LocalReplica();

    /** The number of records that watches have read. */
    long reads;

    /** Plays other threads between a successful read and the use of its result. */
    Runnable afterRead = () -> {};

    final Replica observed = new Replica() {
        @Override
        public long revision() {
            return replica.revision();
        }

        @Override
        public <T> T read(Budget budget, Read<T> read) throws IOException {
            Budget counting = new Budget() {
                @Override
                public void hold(long bytes) {
                    budget.hold(bytes);
                }

                @Override
                public void read(int bytes) {
                    reads++;
                }
            };
            T result = replica.read(counting, read);
            afterRead.run();
            return result;
        }
    };

    final Queue<Runnable> tasks = new ArrayDeque<>();
    final Queue<Runnable> dispatches = new ArrayDeque<>();
    final Queue<Runnable> scans = new ArrayDeque<>();
    final List<String> warnings = new ArrayList<>();
    final WatchHub hub = new WatchHub(observed, dispatches::add, new Allowance(100_000), new LimitLog(warnings::add));
    SharedScan scan = new SharedScan(observed, scans::add);
    final Client client = new Client();

    /** A client that records the responses, and can stop reading. */
    final class Client implements Responder<WatchResponse> {
        final WatchStream stream = new WatchStream(hub, scan, observed, tasks::add, this);
        final List<WatchResponse> responses = new ArrayList<>();

        /** Requests that the transport has buffered. As in gRPC, {@link #requestNext} delivers one before it returns. */
        final Queue<Message.Builder> arrived = new ArrayDeque<>();

        boolean isReading = true;
        boolean isAllowed = true;
        long memoryLimit = Long.MAX_VALUE;
        private long held;
        private boolean wantsRequest;
        private final Queue<Runnable> awaitingMemory = new ArrayDeque<>();
        Budget budget = bytes -> {
            held += bytes;
            if (held > memoryLimit) {
                throw EtcdError.TOO_LARGE.exception();
            }
        };

        void submit(Message.Builder request) {
            stream.onRequest(
                    Requests.wrap(WatchRequest.newBuilder(), request.build()).build());
        }

        /** As {@link #submit}, but the request waits until the stream asks for it. */
        void enqueue(Message.Builder request) {
            arrived.add(request);
            if (wantsRequest) {
                requestNext();
            }
        }

        void request(Message.Builder request) {
            submit(request);
            runTasks();
        }

        void resume() {
            isReading = true;
            grantMemory();
            stream.pump();
            runTasks();
        }

        void grantMemory() {
            runOne(awaitingMemory);
        }

        @Override
        public void awaitMemory(Runnable task) {
            awaitingMemory.add(task);
        }

        List<String> events() {
            return describe(responses.stream()
                    .flatMap(response -> response.getEventsList().stream())
                    .toList());
        }

        WatchResponse last() {
            return responses.getLast();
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
        public void requestNext() {
            wantsRequest = arrived.isEmpty();
            if (!wantsRequest) {
                submit(arrived.remove());
            }
        }

        @Override
        public void fail(Throwable failure) {
            throw new AssertionError(failure);
        }

        @Override
        public Budget budget() {
            return budget;
        }

        @Override
        public void releaseMemory() {
            held = 0;
        }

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

    /** Runs a scan last, because it takes longest. */
    void runTasks() {
        boolean hasRun = true;
        while (hasRun) {
            hasRun = runOne(dispatches) || runOne(tasks) || runOne(scans);
        }
    }

    static boolean runOne(Queue<Runnable> queue) {
        Runnable task = queue.poll();
        if (task != null) {
            task.run();
        }
        return task != null;
    }

    /** Puts numbered keys, ten in each revision. */
    void fill(String prefix, int count, int valueBytes) throws IOException {
        for (int first = 0; first < count; first += 10) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int i = first; i < first + 10; i++) {
                txn.addSuccess(Requests.op(put(prefix + i, "x".repeat(valueBytes))));
            }
            write(txn);
        }
    }

    void write(Message.Builder... requests) throws IOException {
        replica.apply(requests);
        hub.advanced();
        runTasks();
    }
}
