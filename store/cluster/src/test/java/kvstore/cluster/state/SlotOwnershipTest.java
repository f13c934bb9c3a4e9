package kvstore.cluster.state;

import static kvstore.cluster.state.TestStore.bytes;
import static kvstore.cluster.state.TestStore.numbered;
import static kvstore.cluster.state.TestStore.put;
import static kvstore.cluster.state.TestTransaction.afterReading;
import static kvstore.cluster.state.TestTransaction.prefix;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.StoreOptions;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.net.RefusedException;
import kvstore.net.Slots;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Splitting a shard's keys between two new shards. */
class SlotOwnershipTest {
    private static final int KEYS = 200;
    private static final long ELEVEN_MINUTES = TimeUnit.MINUTES.toMillis(11);

    @TempDir
    private Path directory;

    private final Map<String, String> expected = new TreeMap<>();
    private final List<TestStore> parts = new ArrayList<>();
    private TestStore whole;
    private Snapshot undivided;
    private long client;
    private Write committedScan;
    private Write begunScan;

    @BeforeEach
    void divide() throws IOException {
        whole = TestStore.open(directory.resolve("whole"));
        client = whole.newClient();
        for (int i = 0; i < KEYS; i++) {
            whole.at(0, put("k" + i, "v" + i));
            expected.put("k" + i, "v" + i);
        }
        whole.at(0, numbered(client, 1, put("once", "1")), put("short", "lived", 1_000));
        committedScan = numbered(client, 2, afterReading(whole, put("once", "1"), prefix("k")));
        begunScan = afterReading(whole, put("none", "1"), prefix("none"));
        assertThat(whole.once(0, committedScan).kind()).isEqualTo(Outcome.Kind.DONE);
        expected.put("once", "1");
        expected.put("short", "lived");
        Placement placement = Placement.newBuilder()
                .setVersion(1)
                .addGroups(group(0, 7_000))
                .addGroups(group(7_000, Slots.COUNT - 7_000))
                .build();
        LogEntry entry = LogEntry.newBuilder()
                .setClockMillis(1_500)
                .setPlacement(placement)
                .build();
        assertThat(whole.store().isDividedBy(entry)).isTrue();
        for (PlacedGroup group : placement.getGroupsList()) {
            Path copy = directory.resolve("part-" + group.getFirstSlot());
            whole.store().copyTo(copy);
            try (GroupStore begun = GroupStore.open(copy, StoreOptions.defaults())) {
                begun.become(group);
            }
            parts.add(TestStore.open(copy));
        }
        long revision = whole.revision();
        undivided = whole.store().everything();
        whole.apply(entry);
        assertThat(whole.revision())
                .as("what expires just then does so in its new group")
                .isEqualTo(revision);
    }

    private static PlacedGroup group(int firstSlot, int slots) {
        return PlacedGroup.newBuilder().setFirstSlot(firstSlot).setSlots(slots).build();
    }

    @AfterEach
    void close() throws IOException {
        undivided.close();
        whole.close();
        for (TestStore part : parts) {
            part.close();
        }
    }

    private TestStore partOf(String key) {
        return parts.get(Slots.of(bytes(key)) < 7_000 ? 0 : 1);
    }

    private TestStore otherPartThan(String key) {
        return parts.get(Slots.of(bytes(key)) < 7_000 ? 1 : 0);
    }

    /** Nodes scan a snapshot while they apply further entries, and their progress differs. */
    @Test
    void aChecksumCoversTheKeysThatTheGroupHadAtItsSnapshot() throws IOException {
        try (Snapshot divided = whole.store().everything()) {
            assertThat(ownKeysOf(undivided)).isGreaterThan(KEYS);
            assertThat(ownKeysOf(divided)).isZero();
        }
    }

    private static int ownKeysOf(Snapshot data) throws IOException {
        Predicate<byte[]> own = GroupStore.ownKeys(data);
        int keys = 0;
        try (Cursor cursor = data.scan(KeyRange.of(new byte[] {1}, null))) { // without the group's own records
            while (cursor.next()) {
                keys += own.test(cursor.key()) ? 1 : 0;
            }
        }
        return keys;
    }

    @Test
    void eachKeyIsInOneOfThem() throws IOException {
        Map<String, String> together = new TreeMap<>(parts.get(0).entries());
        int first = together.size();
        together.putAll(parts.get(1).entries());

        assertThat(together).isEqualTo(expected);
        assertThat(first).isBetween(1, expected.size() - 1);
        assertThat(first + parts.get(1).entries().size()).isEqualTo(expected.size());
    }

    @Test
    void anEntryKeepsItsVersionAndLaterOnesAreGreater() throws IOException {
        TestStore part = partOf("k7");

        assertThat(part.get("k7").getVersion()).isEqualTo(8);
        assertThat(part.once(0, put("k7", "new")).version()).isGreaterThan(KEYS);
    }

    @Test
    void theOldGroupRefusesReadsAndWritesInsteadOfAnsweringWithOldData() throws IOException {
        assertThatThrownBy(() -> whole.get("k7")).isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> whole.entries()).isInstanceOf(RefusedException.class);
        assertThat(whole.once(0, put("k7", "late")).kind()).isEqualTo(Outcome.Kind.MOVED);
        assertThatThrownBy(() -> otherPartThan("k7").get("k7")).isInstanceOf(RefusedException.class);
    }

    @Test
    void aWriteFromBeforeThatIsSentAgainIsNotDoneAgain() throws IOException {
        TestStore part = partOf("once");
        part.at(0, put("once", "2"));

        Outcome repeated = part.once(0, numbered(client, 1, put("once", "1")));

        assertThat(repeated.version()).isEqualTo(KEYS + 1);
        assertThat(part.value("once")).isEqualTo("2");
    }

    @Test
    void aNewClientIsKnownFromItsFirstWriteOnAndAForgottenOneIsRefused() throws IOException {
        TestStore part = partOf("k1");
        long later = whole.newClient();

        assertThat(part.once(0, numbered(later, 5, put("k1", "a"))).kind()).isEqualTo(Outcome.Kind.DONE);
        assertThat(part.once(0, numbered(later, 5, put("k1", "a"))).version())
                .as("the first outcome once more")
                .isEqualTo(part.get("k1").getVersion());
        part.at(ELEVEN_MINUTES, put("k1", "b"));

        assertThat(part.once(ELEVEN_MINUTES, numbered(later, 5, put("k1", "a"))).kind())
                .isEqualTo(Outcome.Kind.CLIENT_FORGOTTEN);
        part.reopen(directory.resolve("part-" + (part == parts.get(0) ? 0 : 7_000)));
        assertThat(part.once(ELEVEN_MINUTES, numbered(later, 5, put("k1", "a"))).kind())
                .as("after a start")
                .isEqualTo(Outcome.Kind.CLIENT_FORGOTTEN);
    }

    @Test
    void transactionThatCommittedBeforeShardingIsRecognizedByTheShardOfItsFirstKey() throws IOException {
        assertThat(partOf("k").once(0, committedScan).kind()).isEqualTo(Outcome.Kind.DONE);
        assertThat(otherPartThan("k").once(0, committedScan).kind()).isEqualTo(Outcome.Kind.MOVED);
    }

    @Test
    void shardingAfterTheSnapshotIsAConflict() throws IOException {
        assertThat(partOf("none").once(0, begunScan).kind()).isEqualTo(Outcome.Kind.REFUSED);
    }

    @Test
    void transactionDoesNotCountKeysOfOtherShards() throws IOException {
        TestStore part = partOf("k");

        Write commit = afterReading(part, put("k", "1"), prefix("k"));

        assertThat(part.once(0, commit).kind()).isEqualTo(Outcome.Kind.DONE);
    }

    @Test
    void anEntryExpiresWhereItIsNow() throws IOException {
        long revision = otherPartThan("short").revision();
        for (TestStore part : parts) {
            part.at(2_000);
        }

        assertThat(partOf("short").value("short")).isEqualTo("absent");
        assertThat(otherPartThan("short").revision())
                .as("nothing has changed in the other one")
                .isEqualTo(revision);
    }

    @Test
    void anotherPlacementCountsOnlyIfItIsTheNextOne() throws IOException {
        Placement second = whole.store().placement().toBuilder().setVersion(2).build();

        whole.apply(LogEntry.newBuilder()
                .setPlacement(second.toBuilder().setVersion(5))
                .build());
        assertThat(whole.store().placement().getVersion()).isEqualTo(1);

        whole.apply(LogEntry.newBuilder().setPlacement(second).build());
        assertThat(whole.store().placement()).isEqualTo(second);
    }
}
