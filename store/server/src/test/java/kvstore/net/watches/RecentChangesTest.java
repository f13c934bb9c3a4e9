package kvstore.net.watches;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import kvstore.net.v1.Change;
import kvstore.net.v1.Event;
import kvstore.net.v1.Write;
import kvstore.net.watches.RecentChanges.Made;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RecentChangesTest {
    private static final ByteString KEY = ByteString.copyFrom(new byte[1_000]);
    private static final ByteString A = ByteString.copyFromUtf8("a");
    private static final ByteString ONE = ByteString.copyFromUtf8("1");

    @Test
    void changesComeInTheirOrder() {
        RecentChanges changes = new RecentChanges(7, 1 << 30);
        add(changes, 8, 5_000, 0);

        assertThat(numbers(changes, 7, 3)).containsExactly(8L, 9L, 10L);
        assertThat(numbers(changes, 4_998, 10)).containsExactly(4_999L, 5_000L);
        assertThat(numbers(changes, 5_000, 10)).isEmpty();
        assertThat(numbers(changes, 9_999, 10)).isEmpty();
        assertThat(changes.last()).isEqualTo(5_000);
    }

    @Test
    void changesBeforeTheStartAreNotKnown() {
        RecentChanges changes = new RecentChanges(7, 1 << 30);

        assertThat(changes.after(6, 1)).isEmpty();
        assertThat(numbers(changes, 7, 1)).isEmpty();
    }

    @Test
    void eachKindOfChangeRoundTrips() {
        RecentChanges changes = new RecentChanges(0, 1 << 30);
        changes.add(
                List.of(
                        Made.by(1, write(Change.newBuilder().setKey(A).setValue(ONE))),
                        Made.byExpiry(2, A),
                        Made.by(
                                3,
                                write(Change.newBuilder()
                                        .setKind(Change.Kind.DELETE)
                                        .setKey(A)))),
                0);

        assertThat(changes.after(0, 10).orElseThrow())
                .flatExtracting(Revision::events)
                .containsExactly(
                        event(Event.Kind.PUT, 1).setValue(ONE).build(),
                        event(Event.Kind.EXPIRE, 2).build(),
                        event(Event.Kind.DELETE, 3).build());
    }

    private static Write write(Change.Builder change) {
        return Write.newBuilder().addChanges(change).build();
    }

    private static Event.Builder event(Event.Kind kind, long version) {
        return Event.newBuilder().setKind(kind).setKey(A).setVersion(version);
    }

    @Test
    @DisplayName("Rule 14: changes are kept up to a number of bytes")
    void oldestAreEvictedOverTheByteLimit() {
        RecentChanges changes = new RecentChanges(0, 3 << 20);

        add(changes, 1, 10_000, 0);

        assertThat(changes.after(6_000, 100)).isEmpty();
        assertThat(numbers(changes, 8_000, 2_000)).hasSize(2_000);
    }

    @Test
    @DisplayName("Rule 14: the change histories of a node's groups share one memory limit")
    void evictionIsFifoAcrossStores() {
        ChangesMemory memory = new ChangesMemory(3 << 20);
        RecentChanges early = new RecentChanges(0, memory);
        RecentChanges late = new RecentChanges(0, memory);

        add(early, 1, 3_000, 0);
        add(late, 1, 3_500, 0);

        assertThat(early.after(2_000, 1)).isEmpty();
        assertThat(numbers(late, 0, 4_000)).hasSize(3_500);
    }

    @Test
    void aBusyStoreLeavesAQuietOneItsNewestChanges() {
        ChangesMemory memory = new ChangesMemory(3 << 20);
        RecentChanges quiet = new RecentChanges(0, memory);
        add(quiet, 1, 2, 0);

        add(new RecentChanges(0, memory), 1, 10_000, 0);

        assertThat(numbers(quiet, 0, 10)).containsExactly(1L, 2L);
    }

    @Test
    @DisplayName("Rule 14: changes are kept for ten minutes")
    void changesExpireAfterTenMinutes() {
        RecentChanges changes = new RecentChanges(0, 1 << 30);
        add(changes, 1, 2_000, 0);
        add(changes, 2_001, 2_002, 1);

        changes.add(List.of(), TimeUnit.MINUTES.toMillis(10) + 1);

        assertThat(changes.after(0, 100)).isEmpty();
        assertThat(numbers(changes, 2_000, 100)).containsExactly(2_001L, 2_002L);
    }

    private static void add(RecentChanges changes, long from, long to, long clockMillis) {
        changes.add(
                LongStream.rangeClosed(from, to)
                        .mapToObj(number -> Made.byExpiry(number, KEY))
                        .toList(),
                clockMillis);
    }

    private static List<Long> numbers(RecentChanges changes, long after, int most) {
        return changes.after(after, most).orElseThrow().stream()
                .map(Revision::number)
                .toList();
    }
}
