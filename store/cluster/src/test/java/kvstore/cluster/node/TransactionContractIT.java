package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import kvstore.repeat.Sample;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * P23 on every kind of store: each standard anomaly is attempted by interleaving two transactions. Every test begins
 * with x=10 and y=20, under a prefix of its own. Only sharded servers need a hash tag in it.
 */
@Timeout(600)
@ExtendWith(SharedCluster.class)
@ParameterizedClass
@MethodSource("kinds")
class TransactionContractIT {
    private static final Deque<AutoCloseable> OPENED = new ArrayDeque<>();
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static int tests;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private static Path directory;

    @SuppressWarnings("NullAway.Init")
    private static KeyValueStore store;

    private final StoreKind kind;
    private final String prefix;
    private final KeyRange range;

    @SuppressWarnings("NullAway.Init")
    private StoreTransaction first;

    @SuppressWarnings("NullAway.Init")
    private StoreTransaction second;

    TransactionContractIT(StoreKind kind) {
        this.kind = kind;
        this.prefix = (kind == StoreKind.SHARDED_SERVERS ? "{transaction%d}" : "transaction%d:").formatted(++tests);
        this.range = KeyRange.prefix(prefix.getBytes(UTF_8));
    }

    /** Sharding a cluster takes too long for the quick tier. */
    static Stream<StoreKind> kinds() {
        return Stream.of(StoreKind.values()).filter(kind -> kind != StoreKind.SHARDED_CLUSTER || Sample.isLarge());
    }

    @BeforeParameterizedClassInvocation
    static void start(StoreKind kind, TestCluster shared) throws Exception {
        store = kind.start(shared, directory, OPENED);
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    static void stop() throws Exception {
        while (!OPENED.isEmpty()) {
            OPENED.pop().close();
        }
    }

    @BeforeEach
    void begin() throws IOException {
        store.write(new WriteBatch().put(key("x"), value(10)).put(key("y"), value(20)));
        first = store.beginTransaction(TIMEOUT);
        second = store.beginTransaction(TIMEOUT);
    }

    @AfterEach
    void rollBack() throws IOException {
        first.close();
        second.close();
    }

    @Test
    @DisplayName("G0: the writes of two transactions do not interleave")
    void dirtyWrite() throws IOException {
        first.put(key("x"), value(11));
        second.put(key("x"), value(12));
        second.put(key("y"), value(22));
        first.put(key("y"), value(21));

        first.commit();
        assertThat(entries(store)).containsExactly("x=11", "y=21");
        second.commit();
        assertThat(entries(store)).containsExactly("x=12", "y=22");
    }

    @Test
    @DisplayName("G1a: the writes of an aborted transaction are never read")
    void abortedRead() throws IOException {
        first.put(key("x"), value(101));
        assertThat(get(second, "x")).isEqualTo(10);
        assertThat(get(store, "x")).isEqualTo(10);

        first.close();

        assertThat(entries(store)).containsExactly("x=10", "y=20");
    }

    @Test
    @DisplayName("G1b: a value that its transaction overwrites is never read")
    void intermediateRead() throws IOException {
        first.put(key("x"), value(101));
        assertThat(get(second, "x")).isEqualTo(10);

        first.put(key("x"), value(11));
        first.commit();

        assertThat(get(second, "x")).isEqualTo(10);
        assertThat(get(store, "x")).isEqualTo(11);
    }

    @Test
    @DisplayName("G1c: two transactions do not read each other's writes")
    void circularInformationFlow() throws IOException {
        first.put(key("x"), value(11));
        second.put(key("y"), value(22));

        assertThat(get(first, "y")).isEqualTo(20);
        assertThat(get(second, "x")).isEqualTo(10);

        onlyTheFirstCommits("x=11", "y=20");
    }

    @Test
    @DisplayName("lost update: of two increments of the same value, one is aborted")
    void lostUpdate() throws IOException {
        first.put(key("x"), value(get(first, "x") + 1));
        second.put(key("x"), value(get(second, "x") + 2));

        onlyTheFirstCommits("x=11", "y=20");
    }

    @Test
    @DisplayName("read skew: a reader sees all of a transfer or none of it, and is not aborted")
    void readSkew() throws IOException {
        int x = get(second, "x");

        first.put(key("x"), value(5));
        first.put(key("y"), value(25));
        first.commit();

        assertThat(x + get(second, "y")).isEqualTo(30);
        second.commit();
    }

    @Test
    @DisplayName("write skew: of two transactions that each change a key that the other has read, one is aborted")
    void writeSkew() throws IOException {
        first.put(key("x"), value(get(first, "x") + get(first, "y")));
        second.put(key("y"), value(get(second, "x") + get(second, "y")));

        onlyTheFirstCommits("x=30", "y=20");
    }

    @Test
    @DisplayName("phantom: of two inserts that depend on a scan of the same range, one is aborted")
    void phantom() throws IOException {
        first.put(key("a"), value(entries(first).size()));
        second.put(key("z"), value(entries(second).size()));

        onlyTheFirstCommits("a=2", "x=10", "y=20");
    }

    @Test
    void anInsertConflictsWithAGetOfTheAbsentKey() throws IOException {
        assertThat(second.get(key("a"))).isNull();
        second.put(key("z"), value(1));
        first.put(key("a"), value(1));

        onlyTheFirstCommits("a=1", "x=10", "y=20");
    }

    @Test
    void aDeleteAndAnInsertConflictWithAScanAlthoughItsCountIsUnchanged() throws IOException {
        second.put(key("z"), value(entries(second).size()));
        first.delete(key("x"));
        first.put(key("a"), value(10));

        onlyTheFirstCommits("a=10", "y=20");
    }

    @Test
    void aPlainDeleteConflictsWithAGet() throws IOException {
        first.put(key("y"), value(get(first, "x")));

        store.delete(key("x"));

        assertThatThrownBy(first::commit).isInstanceOf(ConflictException.class);
        assertThat(entries(store)).containsExactly("y=20");
    }

    @Test
    void aScanThatStopsEarlyConflictsOnlyUpToItsLastKey() throws IOException {
        try (Cursor ascending = first.scan(range);
                Cursor descending = second.scanReverse(range)) {
            assertThat(ascending.next() && descending.next()).isTrue();
        }
        first.put(key("xa"), value(1));
        second.put(key("b"), value(2));

        store.put(key("z"), value(3));

        onlyTheFirstCommits("x=10", "xa=1", "y=20", "z=3");
    }

    @Test
    void concurrentIncrementsAreRetriedUntilEachHasCommittedOnce() throws Exception {
        List<FutureTask<Integer>> increments = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            increments.add(new FutureTask<>(() -> store.transact(TIMEOUT, this::increment)));
            new Thread(increments.get(i)).start();
        }

        List<Integer> results = new ArrayList<>();
        for (FutureTask<Integer> increment : increments) {
            results.add(increment.get());
        }

        assertThat(results).containsExactlyInAnyOrder(11, 12, 13, 14);
        assertThat(get(store, "x")).isEqualTo(14);
    }

    private int increment(StoreTransaction transaction) throws IOException {
        int next = get(transaction, "x") + 1;
        transaction.put(key("x"), value(next));
        return next;
    }

    @Test
    void aRangeDeletionInABatchAppliesInOrder() throws IOException {
        store.write(new WriteBatch().put(key("a"), value(1)).deleteRange(range).put(key("y"), value(2)));

        assertThat(entries(store)).containsExactly("y=2");
    }

    @Test
    void aRangeDeletionConflictsWithAGetInItsRange() throws IOException {
        second.put(key("z"), value(get(second, "y")));
        first.deleteRange(range);

        onlyTheFirstCommits();
    }

    @Test
    void deleteRangeRemovesKeysOfEveryShard() throws IOException {
        String untagged = "untagged" + tests;
        for (int i = 0; i < 8; i++) {
            store.put((untagged + i).getBytes(UTF_8), value(i));
        }

        store.deleteRange(KeyRange.prefix(untagged.getBytes(UTF_8)));

        try (Cursor cursor = store.scan(KeyRange.prefix(untagged.getBytes(UTF_8)))) {
            assertThat(cursor.next()).isFalse();
        }
        assertThat(entries(store)).containsExactly("x=10", "y=20");
    }

    @Test
    void onlyShardedServersRejectATransactionWithoutACommonHashTag() throws IOException {
        Throwable failure = catchThrowable(() -> store.transact(transaction -> {
            for (int i = 0; i < 64; i++) {
                transaction.get(("anywhere" + i).getBytes(UTF_8));
            }
            return increment(transaction);
        }));

        if (kind == StoreKind.SHARDED_SERVERS) {
            assertThat(failure).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("tag");
            assertThat(entries(store)).containsExactly("x=10", "y=20");
        } else {
            assertThat(failure).isNull();
            assertThat(entries(store)).containsExactly("x=11", "y=20");
        }
    }

    @Test
    void aMultiGetSeesOwnWritesAndConflictsLikeItsGets() throws IOException {
        List<byte[]> keys = List.of(key("y"), key("z"), key("x"), key("y"));
        second.put(key("x"), value(11));
        first.put(key("z"), value(30));

        assertThat(store.getAll(keys)).containsExactly(value(20), null, value(10), value(20));
        assertThat(second.getAll(keys)).containsExactly(value(20), null, value(11), value(20));
        assertThat(second.getAll(List.of())).isEmpty();

        onlyTheFirstCommits("x=10", "y=20", "z=30");
    }

    @Test
    void aKeptTtlDoesNotChange() throws IOException {
        store.put(key("x"), value(10), Duration.ofHours(1));
        Duration before =
                Objects.requireNonNull(store.find(key("x"))).timeToLive().orElseThrow();

        store.runInTransaction(transaction -> {
            for (String name : List.of("x", "y", "z", "x")) {
                transaction.get(key(name));
                transaction.putKeepingTtl(key(name), value(1));
            }
        });

        assertThat(entries(store)).containsExactly("x=1", "y=1", "z=1");
        assertThat(Objects.requireNonNull(store.find(key("x"))).timeToLive().orElseThrow())
                .isBetween(Duration.ofMinutes(50), before);
        assertThat(Objects.requireNonNull(store.find(key("y"))).timeToLive()).isEmpty();
        assertThat(Objects.requireNonNull(store.find(key("z"))).timeToLive()).isEmpty();
    }

    @Test
    void simultaneousIncrementsTakeTwoAttemptsOnAverage() throws Exception {
        int increments = Sample.of(50, 1_000);
        AtomicInteger attempts = new AtomicInteger();
        Callable<?> call = () -> store.transact(TIMEOUT, transaction -> {
            attempts.incrementAndGet();
            return increment(transaction);
        });

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<?> each : Stream.generate(() -> threads.submit(call))
                    .limit(increments)
                    .toList()) {
                each.get();
            }
        }

        assertThat(get(store, "x")).isEqualTo(10 + increments);
        // A failover, or a pause that outlasts a turn, causes a few more.
        assertThat(attempts).hasValueLessThanOrEqualTo(2 * increments + increments / 5);
    }

    private void onlyTheFirstCommits(String... expectedEntries) throws IOException {
        first.commit();

        assertThatThrownBy(second::commit).isInstanceOf(ConflictException.class);
        assertThat(entries(store)).containsExactly(expectedEntries);
    }

    private byte[] key(String name) {
        return (prefix + name).getBytes(UTF_8);
    }

    private static byte[] value(int number) {
        return Integer.toString(number).getBytes(UTF_8);
    }

    private int get(Reader reader, String name) throws IOException {
        return Integer.parseInt(new String(Objects.requireNonNull(reader.get(key(name))), UTF_8));
    }

    private List<String> entries(Reader reader) throws IOException {
        List<String> entries = new ArrayList<>();
        try (Cursor cursor = reader.scan(range)) {
            while (cursor.next()) {
                entries.add(new String(cursor.key(), UTF_8).substring(prefix.length()) + "="
                        + new String(cursor.value(), UTF_8));
            }
        }
        return entries;
    }
}
