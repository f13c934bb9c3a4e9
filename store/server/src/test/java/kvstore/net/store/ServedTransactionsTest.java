package kvstore.net.store;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.ReadSet.Read;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TimeSource;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.VersionedSnapshot;
import kvstore.net.link.ReadConditions;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Unchanged;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Validation of commits on a single server. Everything runs in the test thread, so each interleaving is exact. */
class ServedTransactionsTest {
    private static final Read GET_A = new Read(KeyRange.only(bytes("a")), 1);
    private static final Read GET_EXPIRING = new Read(KeyRange.only(bytes("e")), 1);
    private static final Read SCAN_EMPTY = new Read(KeyRange.prefix(bytes("p")), 0);

    private interface Hook {
        void run() throws IOException;
    }

    private static final class ManualTime implements TimeSource {
        private final AtomicLong millis = new AtomicLong(1_000_000);

        @Override
        public long wallMillis() {
            return millis.get();
        }

        @Override
        public long steadyNanos() {
            return millis.get() * 1_000_000;
        }

        @Override
        public void sleep(long duration) {
            millis.addAndGet(duration);
        }
    }

    /** Does not support transactions itself. Runs a hook after the validation has opened its view of a range. */
    private static final class HookedStore extends ForwardingStore {
        private Hook duringScan = () -> {};

        HookedStore(TimeSource time) throws IOException {
            super(StorageEngine.named("map")
                    .open(
                            Path.of("/data"),
                            StoreOptions.defaults()
                                    .withDisk(new SimulatedDisk())
                                    .withTimeSource(time)));
        }

        @Override
        public Cursor scan(KeyRange range) throws IOException {
            Cursor cursor = super.scan(range);
            duringScan.run();
            return cursor;
        }
    }

    private final ManualTime time = new ManualTime();
    private final HookedStore store = new HookedStore(time);
    private final ServedChanges changes = new ServedChanges(store);
    private final GroupedWrites writes = new GroupedWrites(store, changes, Durability.SYNC, Runnable::run);
    private final ServedTransactions transactions = new ServedTransactions(store, changes, writes);
    private final List<Reply> replies = new ArrayList<>();

    @SuppressWarnings("NullAway.Init")
    private VersionedSnapshot snapshot;

    ServedTransactionsTest() throws IOException {}

    @BeforeEach
    void begin() throws IOException {
        store.put(bytes("a"), bytes("old"));
        store.put(bytes("e"), bytes("old"), Duration.ofSeconds(10));
        snapshot = transactions.snapshot();
    }

    @AfterEach
    void close() throws IOException {
        snapshot.close();
        store.close();
    }

    @Test
    void aCommitConflictsWithAnEarlierWriteOfItsGroup() {
        commit(put("a"), GET_A);
        commit(put("a"), SCAN_EMPTY, GET_A);
        commit(put("p1"), SCAN_EMPTY);
        commit(put("p2"), SCAN_EMPTY);

        assertThat(outcomes()).containsExactly("written", "conflict 2", "written", "conflict 1");
    }

    @Test
    void aCommitDoesNotConflictWithALaterWriteOfItsGroup() {
        commit(put("b"), GET_A);
        write(put("a"));

        assertThat(outcomes()).containsExactly("written", "written");
    }

    @Test
    void aConflictWritesNothingTakesNoRevisionAndDoesNotFailItsGroup() throws IOException {
        write(put("a"));
        commit(put("lost"), GET_A);
        write(put("b"));

        assertThat(outcomes()).containsExactly("written", "conflict 1", "written");
        assertThat(store.get(bytes("lost"))).isNull();
        assertThat(replies.get(2).getWritten().getVersion())
                .isEqualTo(replies.get(0).getWritten().getVersion() + 1);
    }

    @Test
    void writesProceedDuringAValidationAndConflictOnlyInsideItsRange() {
        for (String key : List.of("q", "p1")) {
            store.duringScan = () -> {
                write(put(key));
                writes.begin();
                assertThat(store.get(bytes(key))).isNotNull();
            };
            commit(put("b"), SCAN_EMPTY);
            writes.begin();
        }

        assertThat(outcomes()).containsExactly("written", "written", "written", "conflict 1");
    }

    @Test
    void aFailedValidationFailsOnlyItsCommit() {
        store.duringScan = () -> {
            throw new IOException("the table cannot be read");
        };

        commit(put("b"), SCAN_EMPTY);
        write(put("c"));

        assertThat(outcomes()).containsExactly("FAILED", "written");
    }

    @Test
    void anEntryThatExpiresBeforeTheValidationIsAConflict() {
        time.sleep(10_001);
        commit(put("b"), GET_A, GET_EXPIRING);

        assertThat(outcomes()).containsExactly("conflict 2");
    }

    @Test
    void anEntryThatExpiresWhileTheCommitIsQueuedIsAConflict() {
        commit(put("b"), GET_A, GET_EXPIRING);
        time.sleep(10_001);

        assertThat(outcomes()).containsExactly("conflict 2");
    }

    @Test
    void anEntryIsValidInItsLastMillisecond() {
        time.sleep(10_000);
        commit(put("b"), GET_EXPIRING);

        assertThat(outcomes()).containsExactly("written");
    }

    @Test
    void aTouchIsAConflictInTheSameGroupAndInALaterOne() {
        write(touch("e"));
        commit(put("b"), GET_EXPIRING);
        writes.begin();
        commit(put("b"), GET_EXPIRING);

        assertThat(outcomes()).containsExactly("written", "conflict 1", "conflict 1");
    }

    @Test
    void aTouchOfAMissingKeyIsNumberedAfterTheConditions() {
        commit(touch("missing"), GET_A, SCAN_EMPTY);

        assertThat(outcomes()).containsExactly("conflict 3");
    }

    @Test
    void aSnapshotThatIsClosedBeforeOrDuringTheValidationIsGone() {
        store.duringScan = snapshot::close;

        commit(put("b"), SCAN_EMPTY, GET_A);
        commit(put("b"), GET_A);

        assertThat(outcomes()).containsExactly("SNAPSHOT_GONE", "SNAPSHOT_GONE");
    }

    @Test
    void theSnapshotOfAnEarlierServerMatchesNoNewSnapshot() throws IOException {
        ServedTransactions restarted = new ServedTransactions(store, changes, writes);
        try (VersionedSnapshot later = restarted.snapshot()) {
            assertThat(later.readPoints()).isNotEqualTo(snapshot.readPoints());
            restarted.add(request(commitOf(put("b"), GET_A)), replies::add);
        }

        assertThat(outcomes()).containsExactly("SNAPSHOT_GONE");
    }

    static Stream<Condition.Builder> malformedConditions() {
        return Stream.of(
                unchanged("", Unchanged.newBuilder()),
                unchanged("b", Unchanged.newBuilder().setTo(copyFromUtf8("a"))),
                unchanged("b", Unchanged.newBuilder().setTo(copyFromUtf8("b"))),
                unchanged("b", Unchanged.newBuilder().setEntries(-1)),
                unchanged("b", Unchanged.newBuilder().setEntries(Limits.MAX_TRANSACTION_READS)),
                unchanged("a", Unchanged.newBuilder().setTo(copyFromUtf8("z")).setEntries(1)),
                Condition.newBuilder().setKey(copyFromUtf8("b")).setAbsent(true));
    }

    @ParameterizedTest
    @MethodSource("malformedConditions")
    void aMalformedConditionIsInvalid(Condition.Builder condition) {
        transactions.add(request(commitOf(put("b"), GET_A).addConditions(condition)), replies::add);

        assertThat(outcomes()).containsExactly("INVALID");
    }

    @Test
    void aMalformedCommitIsInvalid() {
        transactions.add(request(commitOf(put("b"), GET_A).clearReadPoint()), replies::add);
        transactions.add(request(commitOf(put("b"), GET_A).setApart(true)), replies::add);
        commit(put(""), GET_A);

        assertThat(outcomes()).containsExactly("INVALID", "INVALID", "INVALID");
    }

    /** Writes the queued requests as one group, and describes all replies so far. */
    private List<String> outcomes() {
        writes.begin();
        return replies.stream().map(ServedTransactionsTest::describe).toList();
    }

    private static String describe(Reply reply) {
        if (reply.hasFailure()) {
            return reply.getFailure().getReason().name();
        }
        int refused = reply.getWritten().getRefusedCondition();
        return refused == 0 ? "written" : "conflict " + refused;
    }

    private void write(Change.Builder change) {
        writes.add(request(Write.newBuilder().addChanges(change)), replies::add);
    }

    private void commit(Change.Builder change, Read... reads) {
        transactions.add(request(commitOf(change, reads)), replies::add);
    }

    private Write.Builder commitOf(Change.Builder change, Read... reads) {
        return Write.newBuilder()
                .setReadPoint(snapshot.readPoints().get(0))
                .addAllConditions(Stream.of(reads).map(ReadConditions::of).toList())
                .addChanges(change);
    }

    private static Request request(Write.Builder write) {
        return Request.newBuilder().setWrite(write).build();
    }

    private static Condition.Builder unchanged(String key, Unchanged.Builder unchanged) {
        return Condition.newBuilder().setKey(copyFromUtf8(key)).setUnchanged(unchanged);
    }

    private static Change.Builder put(String key) {
        return Change.newBuilder().setKey(copyFromUtf8(key)).setValue(copyFromUtf8("new"));
    }

    private static Change.Builder touch(String key) {
        return Change.newBuilder()
                .setKind(Change.Kind.TOUCH)
                .setKey(copyFromUtf8(key))
                .setTtlMillis(60_000);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
