package kvstore.cluster.state;

import static kvstore.cluster.state.TestStore.bytes;
import static kvstore.cluster.state.TestStore.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import kvstore.StoreOptions;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.net.RefusedException;
import kvstore.net.Slots;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a placement in which two shards start one after the other. */
class BootstrapTest {
    private static final int HALF = Slots.COUNT / 2;
    private static final int KEYS = 40;
    private static final PlacedGroup FIRST = group(0, 1);
    private static final PlacedGroup SECOND = group(HALF, 2);

    @TempDir
    private Path directory;

    private TestStore whole;

    private static PlacedGroup group(int firstSlot, int beginsWith) {
        return PlacedGroup.newBuilder()
                .setFirstSlot(firstSlot)
                .setSlots(HALF)
                .setBeginsWith(beginsWith)
                .build();
    }

    @BeforeEach
    void putEntries() throws IOException {
        whole = TestStore.open(directory.resolve("whole"));
        for (int i = 0; i < KEYS; i++) {
            whole.at(0, put("k" + i, "v" + i));
        }
    }

    @AfterEach
    void close() throws IOException {
        whole.close();
    }

    private static Placement placement(int version) {
        return Placement.newBuilder()
                .setVersion(version)
                .addGroups(FIRST)
                .addGroups(SECOND)
                .build();
    }

    private void place(int version) throws IOException {
        whole.apply(LogEntry.newBuilder().setPlacement(placement(version)).build());
    }

    private static List<String> keys(int firstSlot) {
        return IntStream.range(0, KEYS)
                .mapToObj(i -> "k" + i)
                .filter(key -> Slots.of(bytes(key)) / HALF == firstSlot / HALF)
                .toList();
    }

    @Test
    void theKeysOfAGroupStayWhereTheyWereUntilItBegins() throws IOException {
        place(1);

        assertThat(whole.entries().keySet()).containsExactlyInAnyOrderElementsOf(keys(HALF));
        assertThat(whole.once(0, put(keys(HALF).get(0), "new")).kind()).isEqualTo(Outcome.Kind.DONE);
        assertThat(whole.once(0, put(keys(0).get(0), "new")).kind()).isEqualTo(Outcome.Kind.MOVED);

        place(2);

        assertThatThrownBy(() -> whole.entries()).isInstanceOf(RefusedException.class);
        assertThat(whole.once(0, put(keys(HALF).get(0), "late")).kind()).isEqualTo(Outcome.Kind.MOVED);
    }

    @Test
    void aGroupBeginsWithWhatWasWrittenAfterTheOneBefore() throws IOException {
        place(1);
        String key = keys(HALF).get(0);
        whole.at(0, put(key, "new"));
        LogEntry next = LogEntry.newBuilder().setPlacement(placement(2)).build();
        assertThat(whole.store().isDividedBy(next)).isTrue();

        Path copy = directory.resolve("second");
        whole.store().copyTo(copy);
        try (GroupStore begun = GroupStore.open(copy, StoreOptions.defaults())) {
            begun.become(SECOND);
        }

        try (TestStore second = TestStore.open(copy)) {
            assertThat(second.value(key)).isEqualTo("new");
            assertThat(second.entries().keySet()).containsExactlyInAnyOrderElementsOf(keys(HALF));
            assertThat(second.store().placement())
                    .as("only the first group has one")
                    .isEqualTo(Placement.getDefaultInstance());
        }
    }

    @Test
    void theDivisionIsOverWithThePlacementAfterTheLastBeginning() {
        assertThat(Bootstrap.haveStarted(Placement.getDefaultInstance())).isFalse();
        assertThat(Bootstrap.haveStarted(placement(1))).isTrue();
        assertThat(Bootstrap.haveStarted(placement(2))).isTrue();
        assertThat(Bootstrap.haveStarted(placement(3))).isFalse();
        assertThat(Bootstrap.areIn(placement(3))).isFalse();
    }
}
