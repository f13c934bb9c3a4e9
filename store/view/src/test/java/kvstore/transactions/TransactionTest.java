package kvstore.transactions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.StoreTransaction;
import kvstore.TransactionTimeoutException;
import kvstore.UnknownOutcome;
import kvstore.WriteBatch;
import kvstore.WritesStoppedException;
import kvstore.internal.Transactions;
import kvstore.io.sim.Fault;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Retries, limits, TTLs and misuse of transactions. {@code TransactionContractIT} covers the anomalies. */
@ParameterizedClass
@ValueSource(strings = {"map", "lsm", "leveled"})
class TransactionTest {
    private static final byte[] X = bytes("x");
    private static final byte[] Y = bytes("y");
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final String engine;
    private final SimulatedDisk disk = new SimulatedDisk();
    private final ManualTime time = new ManualTime();
    private final AtomicInteger attempts = new AtomicInteger();

    @SuppressWarnings("NullAway.Init")
    private KeyValueStore store;

    TransactionTest(String engine) {
        this.engine = engine;
    }

    @BeforeEach
    void open() throws IOException {
        store = StorageEngine.named(engine)
                .open(Path.of("/data"), StoreOptions.defaults().withDisk(disk).withTimeSource(time));
        store.put(X, bytes("0"));
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void transactRunsTheBodyAgainAfterAConflict() throws IOException {
        byte[] copied = store.transact(transaction -> {
            byte[] value = copyXToY(transaction);
            if (attempts.get() == 1) {
                store.put(X, bytes("changed"));
            }
            return value;
        });

        assertThat(attempts).hasValue(2);
        assertThat(store.get(Y)).isEqualTo(copied).isEqualTo(bytes("changed"));
    }

    @Test
    void transactGivesUpAtItsTimeout() throws IOException {
        assertThatThrownBy(() -> store.transact(Duration.ofMillis(5), this::alwaysConflict))
                .isInstanceOf(TransactionTimeoutException.class);

        assertThat(store.get(Y)).isNull();
    }

    @Test
    @LongTest
    void timeoutDuringAnAttemptReportsTheWholeTimeoutAndTheConflicts() {
        assertThatThrownBy(() -> store.transact(SECOND, transaction -> {
                    while (attempts.get() > 0) {
                        transaction.get(X); // until the timeout
                    }
                    return alwaysConflict(transaction);
                }))
                .hasMessageEndingWith("timeoutMillis=1000, conflicts=1")
                .hasCauseInstanceOf(ConflictException.class);
    }

    @Test
    void commitInTheBodyIsRejectedBeforeItWrites() throws IOException {
        assertThatThrownBy(() -> store.transact(transaction -> {
                    copyXToY(transaction);
                    transaction.commit();
                    return X;
                }))
                .hasMessageContaining("must not call commit()");

        assertThat(store.get(Y)).isNull();
    }

    @Test
    @DisplayName("P12.1: an interrupted thread completes a transaction that conflicts")
    void anInterruptedThreadCompletesATransactionThatConflicts() throws IOException {
        Thread.currentThread().interrupt();
        try {
            store.transact(transaction -> attempts.get() < 3 ? alwaysConflict(transaction) : copyXToY(transaction));
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }

        assertThat(attempts).hasValue(4);
        assertThat(store.get(Y)).isEqualTo(store.get(X));
    }

    @Test
    @LongTest
    void anInterruptEndsEndlessRetriesAndNothingIsWritten() throws IOException {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> store.transact(Duration.ofDays(1), this::alwaysConflict))
                .isInstanceOf(InterruptedIOException.class)
                .isNotInstanceOf(UnknownOutcome.class);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(store.get(Y)).isNull();
    }

    @Test
    @DisplayName("P23.2: transact does not retry after an unknown outcome")
    void transactDoesNotRetryAfterAnUnknownOutcome() {
        disk.inject(Fault.at(1).with(Fault.Effect.LATE_ERROR));

        assertThatThrownBy(() -> store.transact(this::copyXToY))
                .hasMessageContaining("Input/output error")
                .isInstanceOf(UnknownOutcome.class);

        assertThat(attempts).hasValue(1);
        assertThatThrownBy(() -> store.transact(this::copyXToY))
                .isInstanceOf(WritesStoppedException.class)
                .isNotInstanceOf(UnknownOutcome.class);
    }

    @Test
    void aCommitSucceedsAlthoughItsSnapshotFailsToClose() throws IOException {
        Snapshot real = store.snapshot();
        Snapshot failing = (Snapshot) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Snapshot.class}, (_, method, arguments) -> {
                    Object result = method.invoke(real, arguments);
                    if (method.getName().equals("close")) {
                        throw new IOException("the connection is lost");
                    }
                    return result;
                });
        StoreTransaction transaction = Transactions.begin(store, () -> failing, Duration.ofDays(1));
        transaction.put(Y, X);

        transaction.commit();

        assertThat(store.get(Y)).isEqualTo(X);
    }

    @Test
    void anExceptionOfTheBodyRollsBackAndIsPropagated() throws IOException {
        IOException failure = new IOException("from the body");

        assertThatThrownBy(() -> store.transact(transaction -> {
                    copyXToY(transaction);
                    throw failure;
                }))
                .isSameAs(failure);

        assertThat(store.get(Y)).isNull();
    }

    @Test
    void aConflictNamesTheKeyAndTouchesNeitherTheDiskNorLaterWrites() throws IOException {
        StoreTransaction transaction = store.beginTransaction();
        alwaysConflict(transaction);
        int operations = disk.operationCount();

        assertThatThrownBy(transaction::commit)
                .isInstanceOf(ConflictException.class)
                .hasMessageContaining("the key \"x\" changed");

        assertThat(disk.operationCount()).isEqualTo(operations);
        assertThat(store.transact(this::copyXToY)).isEqualTo(store.get(Y));
    }

    @Test
    void anUncheckedReadSeesOwnWritesAndCausesNoConflict() throws IOException {
        StoreTransaction transaction = store.beginTransaction();
        transaction.put(Y, bytes("own"));
        assertThat(count(transaction.unchecked())).isEqualTo(2);
        assertThat(transaction.unchecked().get(X)).isEqualTo(bytes("0"));

        store.put(X, bytes("changed"));

        transaction.commit();
        assertThat(store.get(Y)).isEqualTo(bytes("own"));
    }

    @Test
    @DisplayName("P23.3: an entry that expires after it was read is a conflict")
    void anEntryThatExpiresAfterItWasReadIsAConflict() throws IOException {
        store.put(X, bytes("lease"), SECOND);
        StoreTransaction transaction = store.beginTransaction();
        copyXToY(transaction);

        time.pass(SECOND.plusMillis(1));

        assertThatThrownBy(transaction::commit).isInstanceOf(ConflictException.class);
    }

    @Test
    void aNewTtlWithTheSameValueIsAConflict() throws IOException {
        StoreTransaction transaction = store.beginTransaction();
        copyXToY(transaction);

        store.put(X, bytes("0"), SECOND);

        assertThatThrownBy(transaction::commit).isInstanceOf(ConflictException.class);
    }

    @Test
    void aTtlStartsAtTheCommit() throws IOException {
        StoreTransaction transaction = store.beginTransaction();
        transaction.put(Y, bytes("v"), SECOND);
        time.pass(SECOND.multipliedBy(2));
        assertThat(Objects.requireNonNull(transaction.find(Y)).timeToLive()).contains(SECOND);

        transaction.commit();

        assertThat(Objects.requireNonNull(store.find(Y)).timeToLive()).contains(SECOND);
    }

    @Test
    void aReadBeyondTheLimitIsRejectedUnlessItIsUnchecked() throws IOException {
        fill(Limits.MAX_TRANSACTION_READS - 1);

        try (StoreTransaction transaction = store.beginTransaction()) {
            assertThat(count(transaction)).isEqualTo(Limits.MAX_TRANSACTION_READS);

            assertThatThrownBy(() -> transaction.get(Y))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("reads at most 10000 entries");
            assertThat(transaction.unchecked().get(Y)).isNull();
        }
    }

    @Test
    void overlappingScansCountEachEntryOnce() throws IOException {
        fill(200);

        try (StoreTransaction transaction = store.beginTransaction()) {
            for (int taken = 0; taken < 200; taken++) {
                try (Cursor queue = transaction.scan(KeyRange.all())) {
                    assertThat(queue.next()).isTrue();
                    transaction.delete(queue.key());
                }
            }
            transaction.commit();
        }

        assertThat(count(store)).isOne();
    }

    @Test
    void getScanAndRangeDeletionOfAnEntryCountOnce() throws IOException {
        fill(Limits.MAX_TRANSACTION_READS - 1);

        try (StoreTransaction transaction = store.beginTransaction()) {
            assertThat(transaction.get(X)).isNotNull();
            assertThat(count(transaction)).isEqualTo(Limits.MAX_TRANSACTION_READS);
            transaction.deleteRange(KeyRange.prefix(bytes("k")));
            transaction.commit();
        }

        assertThat(count(store)).isOne();
    }

    @Test
    void aBatchDeletesALargeRangeOnlyWithRangeTombstones() throws IOException {
        fill(Limits.MAX_TRANSACTION_READS);
        WriteBatch batch = new WriteBatch().deleteRange(KeyRange.all());

        if (engine.equals("leveled")) {
            store.write(batch);
        } else {
            assertThatThrownBy(() -> store.write(batch)).hasMessageContaining("deletes at most 10000 keys atomically");
            assertThat(count(store)).isEqualTo(Limits.MAX_TRANSACTION_READS + 1);
            store.deleteRange(KeyRange.all());
        }

        assertThat(count(store)).isZero();
    }

    @Test
    void aTransactionThatIsTooOldRejectsEveryCall() throws IOException {
        StoreTransaction transaction = store.beginTransaction(Duration.ofNanos(1));

        assertThatThrownBy(() -> transaction.get(X)).isInstanceOf(TransactionTimeoutException.class);
        assertThatThrownBy(() -> transaction.put(Y, Y)).isInstanceOf(TransactionTimeoutException.class);
        assertThatThrownBy(transaction::commit).isInstanceOf(TransactionTimeoutException.class);
    }

    @Test
    void aCommittedTransactionAndItsCursorsRejectEveryCall() throws IOException {
        StoreTransaction transaction = store.beginTransaction();
        Cursor cursor = transaction.scan(KeyRange.all());

        transaction.commit();

        for (ThrowingCallable call : calls(transaction, cursor)) {
            assertThatThrownBy(call).isInstanceOf(IllegalStateException.class).hasMessageContaining("committed");
        }
        cursor.close();
        transaction.close();
    }

    @Test
    void callsFromAnotherThreadAreRejectedAndChangeNothing() throws Exception {
        StoreTransaction transaction = store.beginTransaction();
        Cursor cursor = transaction.scan(KeyRange.all());
        FutureTask<Boolean> other = new FutureTask<>(() -> {
            for (ThrowingCallable call : calls(transaction, cursor)) {
                assertThatThrownBy(call).hasMessageContaining("the thread that began it");
            }
            assertThatThrownBy(transaction::close).hasMessageContaining("the thread that began it");
            return true;
        });

        new Thread(other).start();
        other.get();

        transaction.commit();
        assertThat(store.get(X)).isEqualTo(bytes("0"));
    }

    @Test
    void aForwardingStoreDoesNotLetATransactionBypassItsWriteMethod() throws IOException {
        KeyValueStore intercepting = new ForwardingStore(store) {
            @Override
            public void write(WriteBatch batch) {
                throw new IllegalStateException("read-only");
            }
        };

        assertThatThrownBy(() -> intercepting.transact(this::copyXToY))
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessageContaining("override writeIf too");

        assertThat(store.get(Y)).isNull();
    }

    private static List<ThrowingCallable> calls(StoreTransaction transaction, Cursor cursor) {
        return List.of(
                () -> transaction.get(X),
                () -> transaction.scan(KeyRange.all()),
                () -> transaction.put(X, X),
                () -> transaction.delete(X),
                () -> transaction.deleteRange(KeyRange.all()),
                transaction::commit,
                cursor::next);
    }

    private byte[] copyXToY(StoreTransaction transaction) throws IOException {
        attempts.incrementAndGet();
        byte[] value = Objects.requireNonNull(transaction.get(X));
        transaction.put(Y, value);
        return value;
    }

    private byte[] alwaysConflict(StoreTransaction transaction) throws IOException {
        byte[] value = copyXToY(transaction);
        store.put(X, bytes("attempt " + attempts));
        return value;
    }

    private void fill(int keys) throws IOException {
        WriteBatch batch = new WriteBatch();
        for (int i = 0; i < keys; i++) {
            batch.put(bytes("k" + i), Y);
        }
        store.write(batch);
    }

    private static int count(Reader reader) throws IOException {
        int entries = 0;
        try (Cursor cursor = reader.scan(KeyRange.all())) {
            while (cursor.next()) {
                entries++;
            }
        }
        return entries;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
