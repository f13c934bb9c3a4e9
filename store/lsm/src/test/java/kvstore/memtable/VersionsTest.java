package kvstore.memtable;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.Test;

/** Tests one key's version chain in isolation from the rest of the memtable. */
class VersionsTest {
    private final IntArena arena = new IntArena();
    private final Versions versions = new Versions(arena);
    private final int link = arena.allocate(Versions.SIZE);

    @Test
    void versionsAreNewestFirstForAnyInsertionOrder() {
        insertAll(4, 2, 8, 6, 10, 1);

        assertThat(numbers()).containsExactly(10L, 8L, 6L, 4L, 2L, 1L);
    }

    @Test
    void sequenceNumbersBeyondTheIntRangeStayOrdered() {
        insertAll(1L << 31, 1L << 33, 1, (1L << 32) + 7, 1L << 32);

        assertThat(numbers()).containsExactly(1L << 33, (1L << 32) + 7, 1L << 32, 1L << 31, 1L);
    }

    @Test
    void lookupReturnsTheNewestVersionUpToTheSequenceNumber() {
        insertAll(2, 4, 6);

        assertThat(newest(7)).isEqualTo(6);
        assertThat(newest(6)).isEqualTo(6);
        assertThat(newest(5)).isEqualTo(4);
        assertThat(newest(2)).isEqualTo(2);
        assertThat(versions.atOrBelow(arena.get(link), 1)).isZero();
    }

    @Test
    void lookupWithoutVersionsFindsNothing() {
        assertThat(versions.atOrBelow(arena.get(link), Long.MAX_VALUE)).isZero();
    }

    @Test
    void longChainOfVersionsDoesNotOverflowTheStack() {
        for (int sequence = 2; sequence <= TestData.LONG_RUN; sequence++) {
            insert(sequence);
        }

        insert(1);

        assertThat(newest(1)).isEqualTo(1);
    }

    private void insertAll(long... sequences) {
        for (long sequence : sequences) {
            insert(sequence);
        }
    }

    private void insert(long sequence) {
        versions.insert(link, sequence, Versions.TOMBSTONE);
    }

    private long newest(long sequence) {
        return versions.sequence(versions.atOrBelow(arena.get(link), sequence));
    }

    private List<Long> numbers() {
        List<Long> numbers = new ArrayList<>();
        for (int version = versions.older(link); version != 0; version = versions.older(version)) {
            numbers.add(versions.sequence(version));
        }
        return numbers;
    }
}
