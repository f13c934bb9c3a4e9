package kvstore.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.ReadSet;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.StoreTransaction;
import kvstore.UnknownOutcome;
import kvstore.WriteBatch;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Written;
import kvstore.ports.TcpProxy;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Transactions and range deletion of a client: what it sends, and how it reports failures. */
@Timeout(300)
class RemoteTransactionsTest {
    private static final byte[] KEY = bytes("k");
    private static final byte[] VALUE = bytes("v");

    private final ServedMap served = new ServedMap();
    private final Front front = new Front();
    private final KvServer server = KvServer.start(front, "127.0.0.1", 0);
    private final TcpProxy proxy = TcpProxy.to(server.port());

    /** Stands between the server and the store. Records writes, and lets a test replace the handshake and replies. */
    private final class Front implements StoreService {
        final List<Request> writes = new CopyOnWriteArrayList<>();
        volatile UnaryOperator<HelloReply.Builder> hello = UnaryOperator.identity();
        volatile BiConsumer<Request, Consumer<Reply>> onWrite = this::apply;
        volatile BiConsumer<Request, Consumer<Reply>> onGet = this::apply;
        volatile UnaryOperator<CompletableFuture<Snapshot>> onSnapshot = UnaryOperator.identity();

        void apply(Request write, Consumer<Reply> answer) {
            served.service.ask(List.of(write), answer);
        }

        @Override
        public CompletableFuture<HelloReply> hello(HelloRequest request) {
            return served.service
                    .hello(request)
                    .thenApply(reply -> hello.apply(reply.toBuilder()).build());
        }

        @Override
        public void ask(List<Request> requests, Consumer<Reply> answer) {
            for (Request request : requests) {
                if (request.hasWrite()) {
                    writes.add(request);
                    onWrite.accept(request, answer);
                } else if (request.hasGet()) {
                    onGet.accept(request, answer);
                } else {
                    apply(request, answer);
                }
            }
        }

        @Override
        public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
            return onSnapshot.apply(served.service.snapshot(forwarded));
        }
    }

    RemoteTransactionsTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        proxy.close();
        server.close();
        served.close();
    }

    @Test
    void aMultiGetSendsAllItsKeysBeforeItWaitsForAReply() throws IOException {
        served.store.put(KEY, VALUE);
        List<byte[]> keys = Collections.nCopies(20, KEY);
        List<Runnable> held = new CopyOnWriteArrayList<>();
        front.onGet = (get, answer) -> {
            held.add(() -> front.apply(get, answer));
            if (held.size() % keys.size() == 0) {
                List.copyOf(held)
                        .subList(held.size() - keys.size(), held.size())
                        .forEach(Runnable::run);
            }
        };

        try (KvClient client = KvClient.connect(server.address());
                Snapshot snapshot = client.snapshot();
                StoreTransaction transaction = client.beginTransaction()) {
            for (Reader reader : List.of(client, snapshot, transaction)) {
                assertThat(reader.getAll(keys)).hasSameSizeAs(keys).containsOnly(VALUE);
            }
        }
    }

    @Test
    @LongTest
    void aCommitWithoutAReplyEndsAtTheTimeoutWithAnUnknownOutcome() throws IOException {
        List<Runnable> held = new CopyOnWriteArrayList<>();
        front.onWrite = (write, answer) -> held.add(() -> front.apply(write, answer));

        try (KvClient client = KvClient.connect(server.address(), Duration.ofMinutes(10))) {
            assertThatThrownBy(() -> client.runInTransaction(Duration.ofSeconds(3), txn -> txn.put(KEY, VALUE)))
                    .isInstanceOf(SocketTimeoutException.class)
                    .isInstanceOf(UnknownOutcome.class)
                    .hasMessageContaining("may still be applied");
            held.forEach(Runnable::run);
        }
    }

    @Test
    void aTransactionThatOnlyReadsSendsNoCommit() throws IOException {
        served.store.put(KEY, VALUE, Duration.ofHours(1));
        try (KvClient client = connect()) {
            Entry entry = client.transact(transaction -> Objects.requireNonNull(transaction.find(KEY)));

            assertThat(entry.timeToLive()).isPresent();
            assertThat(front.writes).isEmpty();
        }
    }

    @Test
    void aConflictNamesTheKeyThatChanged() throws IOException {
        try (KvClient client = connect();
                StoreTransaction transaction = client.beginTransaction()) {
            transaction.get(bytes("other"));
            putIfAbsent(transaction);
            client.put(KEY, bytes("first"));

            assertThatThrownBy(transaction::commit)
                    .isInstanceOf(ConflictException.class)
                    .hasMessageContaining("the key \"k\" changed");
        }
    }

    @Test
    void aConnectionThatIsLostDuringAGetOrAScanIsRetried() throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        try (KvClient client = connect()) {
            client.transact(transaction -> {
                if (attempts.incrementAndGet() == 1) {
                    proxy.cut();
                }
                putIfAbsent(transaction);
                if (attempts.get() == 2) {
                    proxy.cut();
                }
                try (Cursor cursor = transaction.scan(KeyRange.all())) {
                    return cursor.next();
                }
            });

            assertThat(attempts).hasValueGreaterThanOrEqualTo(2);
            assertThat(front.writes).hasSize(1);
            assertThat(served.store.get(KEY)).isEqualTo(VALUE);
        }
    }

    @Test
    void aDecoratorThatSeesCommitsAlsoRetriesAfterALostConnection() throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        AtomicInteger commits = new AtomicInteger();
        try (KeyValueStore decorator = new ForwardingStore(connect()) {
            @Override
            public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
                commits.incrementAndGet();
                super.writeIf(reads, batch);
            }
        }) {
            decorator.runInTransaction(transaction -> {
                if (attempts.incrementAndGet() == 1) {
                    proxy.cut();
                }
                putIfAbsent(transaction);
            });

            assertThat(commits).hasValue(1);
            assertThat(served.store.get(KEY)).isEqualTo(VALUE);
        }
    }

    @Test
    void aSnapshotThatTheServerHasLostIsAConflictAtTheCommit() throws IOException {
        try (ServedStore restarted = new ServedStore(served.store, "map");
                KvClient client = connect();
                StoreTransaction transaction = client.beginTransaction()) {
            putIfAbsent(transaction);
            front.onWrite = (write, answer) -> restarted.ask(List.of(write), answer);

            assertThatThrownBy(transaction::commit).isInstanceOf(ConflictException.class);
            assertThat(served.store.get(KEY)).isNull();
        }
    }

    @Test
    void aLostReplyOfASingleServerIsAnUnknownOutcomeAndIsNotRetried() throws IOException {
        front.onWrite = (write, answer) -> front.apply(write, reply -> cut());
        try (KvClient client = connect()) {
            assertThatThrownBy(() -> client.transact(RemoteTransactionsTest::putIfAbsent))
                    .isInstanceOf(ConnectionLostException.class)
                    .isInstanceOf(UnknownOutcome.class)
                    .hasMessageContaining("it is not known whether");

            assertThat(front.writes).hasSize(1);
            assertThat(served.store.get(KEY)).isEqualTo(VALUE);
        }
    }

    @Test
    void anInterruptIsAnUnknownOutcomeDuringTheCommitButNotBeforeIt() throws IOException {
        Runnable interrupt = Thread.currentThread()::interrupt;
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        front.onSnapshot = opened -> {
            interrupt.run();
            return released.thenCompose(_ -> opened);
        };
        front.onWrite = (write, answer) -> {
            interrupt.run();
            var _ = released.thenRun(() -> front.apply(write, answer));
        };
        try (KvClient client = connect()) {
            assertThatThrownBy(() -> client.transact(RemoteTransactionsTest::putIfAbsent))
                    .isInstanceOf(InterruptedIOException.class)
                    .isNotInstanceOf(UnknownOutcome.class);
            assertThat(Thread.interrupted()).isTrue();
            front.onSnapshot = UnaryOperator.identity();
            assertThatThrownBy(() -> client.runInTransaction(transaction -> transaction.put(KEY, VALUE)))
                    .isInstanceOf(InterruptedIOException.class)
                    .isInstanceOf(UnknownOutcome.class);
            assertThat(Thread.interrupted()).isTrue();
            released.complete(true);
        }
    }

    @ParameterizedTest
    @CsvSource({"FAILED, true", "DISK_FULL, false", "DENIED, false"})
    void aRefusedCommitIsAnUnknownOutcomeUnlessItsReasonProvesOtherwise(Failure.Reason reason, boolean isUnknown)
            throws IOException {
        front.onWrite = (write, answer) -> answer.accept(Failures.reply(write.getId(), Failures.of(reason, "no")));
        try (KvClient client = connect()) {
            assertThatThrownBy(() -> client.transact(RemoteTransactionsTest::putIfAbsent))
                    .isInstanceOfSatisfying(
                            RefusedException.class, e -> assertThat(e.reason()).isEqualTo(reason))
                    .matches(e -> e instanceof UnknownOutcome == isUnknown);
        }
    }

    @Test
    void aClientCountsItsOwnConflictsAndRetries() throws IOException {
        try (KvClient client = connect()) {
            client.withTimeout(Duration.ofMinutes(1)).runInTransaction(txn -> {
                putIfAbsent(txn);
                client.put(KEY, VALUE);
            });
            assertThat(client.stats().value("transaction_conflicts")).hasValue(1);
            assertThat(client.stats().value("transaction_retries")).hasValue(1);
        }
    }

    @Test
    void aDeduplicatedRetryOfARefusedCommitIsAConflict() throws IOException {
        front.hello = hello -> hello.setClient(7);
        front.onWrite = (write, answer) -> {
            if (front.writes.size() == 1) {
                cut();
            } else {
                answer.accept(Reply.newBuilder()
                        .setId(write.getId())
                        .setWritten(Written.newBuilder().setRefusedCondition(1))
                        .build());
            }
        };
        try (KvClient client = connect();
                StoreTransaction transaction = client.beginTransaction()) {
            putIfAbsent(transaction);

            assertThatThrownBy(transaction::commit).isInstanceOf(ConflictException.class);
            assertThat(front.writes)
                    .extracting(write -> write.getWrite().getNumber())
                    .containsExactly(1L, 1L);
        }
    }

    @Test
    void aCommitIsNotSentToAnotherClusterWhoseRevisionsMeanSomethingElse() throws IOException {
        front.hello = hello -> hello.setClient(7).setCluster("old");
        try (KvClient client = connect();
                StoreTransaction transaction = client.beginTransaction()) {
            putIfAbsent(transaction);
            front.hello = hello -> hello.setClient((1L << 40) + 8).setCluster("restored");
            proxy.cut();
            client.get(KEY); // reconnects

            assertThatThrownBy(transaction::commit).isInstanceOf(ConflictException.class);
            assertThat(front.writes).isEmpty();
        }
    }

    @Test
    @LongTest
    void theCallTimeoutAppliesToTheCommit() throws IOException {
        front.onWrite = (write, answer) -> {};
        try (KvClient client = connect()) {
            KvClient impatient = client.withTimeout(Duration.ofMillis(500));

            assertThatThrownBy(() -> impatient.transact(RemoteTransactionsTest::putIfAbsent))
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void serverWithoutTransactionsRefusesThemButDeletesRangesInSteps() throws IOException {
        front.hello = hello -> hello.clearFeatures().addFeatures("compare");
        served.store.put(KEY, VALUE);
        try (KvClient client = connect()) {
            assertThatThrownBy(client::beginTransaction)
                    .isInstanceOf(UnsupportedOperationException.class)
                    .hasMessageContaining("does not support transactions");
            assertThatThrownBy(() -> client.write(new WriteBatch().deleteRange(KeyRange.all())))
                    .isInstanceOf(UnsupportedOperationException.class);
            assertThat(front.writes).isEmpty();

            client.deleteRange(KeyRange.all());
            assertThat(served.store.get(KEY)).isNull();
        }
    }

    @Test
    void callsThatCannotReadARangeRejectItsDeletion() throws IOException {
        WriteBatch batch = new WriteBatch().put(KEY, VALUE).deleteRange(KeyRange.all());
        try (KvClient client = connect()) {
            assertThatThrownBy(() -> client.writeAsync(batch).join()).hasMessageContaining("use write(batch)");
            assertThatThrownBy(() -> client.writeEach(batch)).hasMessageContaining("use write(batch)");
            assertThatThrownBy(() -> client.writeIf(KEY, null, batch)).hasMessageContaining("use write(batch)");
            assertThat(front.writes).isEmpty();
        }
    }

    @Test
    void readsThatExceedTheWriteLimitAreRejectedBeforeSending() throws IOException {
        front.hello = hello -> hello.setMaxWriteBytes(1_000);
        try (KvClient client = connect();
                StoreTransaction transaction = client.beginTransaction()) {
            transaction.get(new byte[1_000]);
            transaction.put(KEY, VALUE);

            assertThatThrownBy(transaction::commit)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("the keys that it has read");
            assertThat(front.writes).isEmpty();
        }
    }

    @Test
    void aWatchReceivesATransactionAsOneWriteWithTheKeysOfItsRanges() throws Exception {
        served.store.put(bytes("a"), VALUE);
        try (KvClient client = served.connect();
                Watch watch = client.watch(WatchQuery.prefix(new byte[0]))) {
            WatchNews news = watch.next();
            while (!news.isReady()) {
                news = watch.next();
            }

            client.write(new WriteBatch().deleteRange(KeyRange.all()).put(KEY, VALUE));

            List<WatchEvent> events = new ArrayList<>();
            while (events.isEmpty()) {
                events.addAll(watch.next().events());
            }
            assertThat(events)
                    .extracting(event -> event.kind() + " " + new String(event.key(), UTF_8))
                    .containsExactly("DELETE a", "PUT k");
            assertThat(events.get(0).version()).isEqualTo(events.get(1).version());
        }
    }

    @Test
    @LongTest
    void deleteRangeRemovesMoreKeysThanABatchCan() throws IOException {
        WriteBatch keys = new WriteBatch();
        for (int i = 0; i <= Limits.MAX_TRANSACTION_READS; i++) {
            keys.put(bytes("key" + i), VALUE);
        }
        served.store.write(keys.put(bytes("z"), VALUE));
        KeyRange range = KeyRange.prefix(bytes("key"));
        try (KvClient client = connect()) {
            assertThatThrownBy(() -> client.write(new WriteBatch().deleteRange(range)))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThat(front.writes).isEmpty();

            client.deleteRange(range);

            try (Cursor cursor = client.scan(KeyRange.all())) {
                assertThat(cursor.next()).isTrue();
                assertThat(cursor.key()).isEqualTo(bytes("z"));
            }
        }
    }

    @Test
    @LongTest
    void concurrentTransactionsThatScanAndGetLoseNoUpdate() throws Exception {
        int threads = 8;
        int appends = 25;
        try (KvClient client = served.connect()) {
            List<FutureTask<Integer>> writers = new ArrayList<>();
            for (int i = 0; i < threads; i++) {
                boolean scans = i % 2 == 0;
                writers.add(new FutureTask<>(() -> {
                    for (int append = 0; append < appends; append++) {
                        client.transact(Duration.ofMinutes(5), transaction -> append(transaction, scans));
                    }
                    return appends;
                }));
                new Thread(writers.get(i)).start();
            }
            for (FutureTask<Integer> writer : writers) {
                writer.get();
            }

            assertThat(client.get(KEY)).hasSize(threads * appends);
        }
    }

    /** Lengthens the value of the only key by one byte. */
    private static int append(StoreTransaction transaction, boolean scans) throws IOException {
        byte[] value;
        if (scans) {
            try (Cursor cursor = transaction.scan(KeyRange.all())) {
                value = cursor.next() ? cursor.value() : null;
            }
        } else {
            value = transaction.get(KEY);
        }
        int length = value == null ? 1 : value.length + 1;
        transaction.put(KEY, new byte[length]);
        return length;
    }

    private static boolean putIfAbsent(StoreTransaction transaction) throws IOException {
        boolean absent = transaction.get(KEY) == null;
        if (absent) {
            transaction.put(KEY, VALUE);
        }
        return absent;
    }

    private KvClient connect() throws IOException {
        return KvClient.connect(proxy.address());
    }

    private void cut() {
        try {
            proxy.cut();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
