package kvstore.transactions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import kvstore.ConflictException;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.ReadSet;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.clock.Expiry;
import kvstore.codec.Operations;
import kvstore.directory.DataDirectory;
import kvstore.internal.ExpiryClock;
import kvstore.internal.WriteBatchInternal;
import kvstore.io.sim.SimulatedDisk;
import kvstore.wal.CommitValidator;
import kvstore.wal.Committer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Plays the commit leader for a transaction that reads x and writes y, to control what shares its commit group. */
class CommitValidatorTest {
    private static final byte[] X = "x".getBytes(UTF_8);
    private static final byte[] Y = "y".getBytes(UTF_8);

    private final SimulatedDisk disk = new SimulatedDisk();
    private final ManualTime time = new ManualTime();
    private final KeyValueStore data = StorageEngine.named("map")
            .open(Path.of("/data"), StoreOptions.defaults().withDisk(disk).withTimeSource(time));
    private final DataDirectory clockDirectory = DataDirectory.open(Path.of("/clock"), "map", disk, created -> {});
    private final WriteBatch transaction = new WriteBatch().put(Y, Y);
    private final List<Operations> committed = new ArrayList<>();
    private Committer.Action leader = () -> {};

    private final CommitValidator validator = new CommitValidator(
            new ForwardingStore(data) {
                @Override
                public void write(WriteBatch batch) throws IOException {
                    leader.run();
                }
            },
            Expiry.open(clockDirectory, time));

    CommitValidatorTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        clockDirectory.close();
        data.close();
    }

    @Test
    void anEarlierBatchOfTheSameGroupConflictsAndTheRestOfTheGroupCommits() {
        WriteBatch earlier = new WriteBatch().put(X, X);
        WriteBatch later = new WriteBatch().put(Y, X);
        leader = () -> commitGroup(earlier, transaction, later);

        assertThatThrownBy(() -> writeIf(0, () -> true)).isInstanceOf(ConflictException.class);

        assertThat(committed).containsExactly(operations(earlier), operations(later));
    }

    @Test
    void anEarlierRangeDeletionOfTheSameGroupConflicts() {
        leader = () -> commitGroup(new WriteBatch().deleteRange(KeyRange.all()), transaction);

        assertThatThrownBy(() -> writeIf(0, () -> true)).isInstanceOf(ConflictException.class);
    }

    @Test
    void aLaterBatchOfTheSameGroupDoesNotConflict() throws IOException {
        WriteBatch later = new WriteBatch().put(X, X);
        leader = () -> commitGroup(transaction, later);

        writeIf(0, () -> true);

        assertThat(committed).containsExactly(operations(transaction), operations(later));
    }

    @Test
    void aGroupThatWasAdmittedBeforeTheTransactionRegisteredConflicts() throws Exception {
        Semaphore admitted = new Semaphore(0);
        Semaphore registered = new Semaphore(0);
        FutureTask<Boolean> slowGroup = new FutureTask<>(() -> {
            validator.commit(List.of(operations(new WriteBatch().put(X, X))), null, (group, trace) -> {
                admitted.release();
                registered.acquireUninterruptibly();
            });
            return true;
        });
        new Thread(slowGroup).start();
        admitted.acquire();
        leader = () -> {
            registered.release();
            assertThat(slowGroup).succeedsWithin(Duration.ofMinutes(1));
            commitGroup(transaction);
        };

        assertThatThrownBy(() -> writeIf(0, () -> true)).isInstanceOf(ConflictException.class);
    }

    @Test
    void anEntryThatExpiresWhileTheTransactionIsQueuedConflicts() throws IOException {
        data.put(X, X, Duration.ofSeconds(1));
        leader = () -> {
            time.pass(Duration.ofSeconds(2));
            commitGroup(transaction);
        };

        assertThatThrownBy(() -> writeIf(1, () -> false)).isInstanceOf(ConflictException.class);

        assertThat(committed).isEmpty();
    }

    @Test
    void anEntryThatExpiresDuringTheFsyncStaysVisibleUntilTheCommitIs() throws IOException {
        data.put(X, X, Duration.ofSeconds(1));
        leader = () -> validator.commit(List.of(operations(transaction)), null, (group, trace) -> {
            time.pass(Duration.ofSeconds(2));
            assertThat(data.get(X)).isEqualTo(X);
            try (Snapshot snapshot = data.snapshot()) {
                assertThat(snapshot.get(X)).isEqualTo(X);
            }
        });

        writeIf(1, () -> false);

        assertThat(data.get(X)).isNull();
    }

    @Test
    void anEntryThatHasExpiredDoesNotReappearUnderAHold() throws IOException {
        data.put(X, X, Duration.ofSeconds(1));
        time.pass(Duration.ofSeconds(2));

        Runnable release = ExpiryClock.of(data).holdExpiry(0);

        assertThat(data.get(X)).isNull();
        release.run();
    }

    private void writeIf(int entries, BooleanSupplier snapshotIsLatest) throws IOException {
        try (Snapshot snapshot = data.snapshot()) {
            ReadSet reads = new ReadSet(snapshot, List.of(new ReadSet.Read(KeyRange.only(X), entries)));
            validator.writeIf(reads, transaction, snapshotIsLatest);
        }
    }

    private void commitGroup(WriteBatch... group) throws IOException {
        List<Operations> batches =
                Arrays.stream(group).map(CommitValidatorTest::operations).toList();
        validator.commit(batches, null, (admitted, trace) -> committed.addAll(admitted));
    }

    private static Operations operations(WriteBatch batch) {
        return WriteBatchInternal.operations(batch);
    }
}
