package kvstore.optimistic;

import static kvstore.optimistic.Stores.bytes;
import static kvstore.optimistic.Stores.range;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import kvstore.ConflictException;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Validation of scanned ranges. */
class RangeValidationTest {
    @SuppressWarnings("NullAway.Init")
    private KeyValueStore store;

    @SuppressWarnings("NullAway.Init")
    private Snapshot snapshot;

    @BeforeEach
    void open() throws IOException {
        store = Stores.with("c=1", "e=1");
        snapshot = store.snapshot();
    }

    @AfterEach
    void close() throws IOException {
        snapshot.close();
        store.close();
    }

    @Test
    void changesOutsideTheRangeAreNoConflict() throws IOException {
        store.put(bytes("a"), bytes("1"));
        store.put(bytes("g"), bytes("1"));

        assertThatCode(() -> check(range("b", "g"))).doesNotThrowAnyException();
    }

    @Test
    void insertBetweenTwoKeysConflicts() throws IOException {
        store.put(bytes("d"), bytes("1"));

        assertThatThrownBy(() -> check(range("b", "g"))).isInstanceOf(ConflictException.class);
    }

    @Test
    void insertAfterTheLastKeyConflicts() throws IOException {
        store.put(bytes("f"), bytes("1"));

        assertThatThrownBy(() -> check(range("b", "g"))).isInstanceOf(ConflictException.class);
    }

    @Test
    void insertIntoAnEmptyRangeConflicts() throws IOException {
        store.put(bytes("y"), bytes("1"));

        assertThatThrownBy(() -> check(range("x", "z"))).isInstanceOf(ConflictException.class);
    }

    @Test
    void deleteOfTheLastKeyConflicts() throws IOException {
        store.delete(bytes("e"));

        assertThatThrownBy(() -> check(range("b", "g"))).isInstanceOf(ConflictException.class);
    }

    @Test
    void replacedKeyConflictsAlthoughTheCountIsUnchanged() throws IOException {
        store.delete(bytes("c"));
        store.put(bytes("d"), bytes("1"));

        assertThatThrownBy(() -> check(range("b", "g"))).isInstanceOf(ConflictException.class);
    }

    @Test
    void updateConflicts() throws IOException {
        store.put(bytes("e"), bytes("2"));

        assertThatThrownBy(() -> check(range("b", "g"))).isInstanceOf(ConflictException.class);
    }

    @Test
    void everyRangeIsCheckedAndTheChangedOneIsNamed() throws IOException {
        store.put(bytes("y"), bytes("1"));

        assertThatThrownBy(() -> check(range("b", "g"), range("x", "z")))
                .isInstanceOf(ConflictException.class)
                .hasMessageContaining(range("x", "z").describe());
    }

    @ParameterizedTest
    @MethodSource("kvstore.repeat.TestData#collisions")
    void updateToASimilarValueConflicts(TestData.Collision values) throws IOException {
        store.put(bytes("a"), values.first());
        try (Snapshot before = store.snapshot()) {
            store.put(bytes("a"), values.second());

            assertThatThrownBy(
                            () -> new Validator(before, store).checkRanges(List.of(KeyRange.all())),
                            "the values %s",
                            values)
                    .isInstanceOf(ConflictException.class);
        }
    }

    @ParameterizedTest
    @MethodSource("kvstore.repeat.TestData#collisions")
    void replacementByASimilarKeyConflicts(TestData.Collision keys) throws IOException {
        store.put(keys.first(), bytes("1"));
        try (Snapshot before = store.snapshot()) {
            store.write(new WriteBatch().delete(keys.first()).put(keys.second(), bytes("1")));

            assertThatThrownBy(
                            () -> new Validator(before, store).checkRanges(List.of(KeyRange.all())),
                            "the keys %s",
                            keys)
                    .isInstanceOf(ConflictException.class);
        }
    }

    private void check(KeyRange... ranges) throws IOException {
        new Validator(snapshot, store).checkRanges(List.of(ranges));
    }
}
