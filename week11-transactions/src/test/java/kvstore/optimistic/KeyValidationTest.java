package kvstore.optimistic;

import static kvstore.optimistic.Stores.bytes;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import kvstore.ConflictException;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Validation of single keys. */
class KeyValidationTest {
    @SuppressWarnings("NullAway.Init")
    private KeyValueStore store;

    @SuppressWarnings("NullAway.Init")
    private Snapshot snapshot;

    @BeforeEach
    void open() throws IOException {
        store = Stores.with("a=1", "b=2");
        snapshot = store.snapshot();
    }

    @AfterEach
    void close() throws IOException {
        snapshot.close();
        store.close();
    }

    @Test
    void changeOfAnotherKeyIsNoConflict() throws IOException {
        store.put(bytes("b"), bytes("9"));

        assertThatCode(() -> check("a", "absent")).doesNotThrowAnyException();
    }

    @Test
    void updateConflictsAndNamesTheKey() throws IOException {
        store.put(bytes("b"), bytes("9"));

        assertThatThrownBy(() -> check("a", "b"))
                .isInstanceOf(ConflictException.class)
                .hasMessageContaining("the key \"b\"");
    }

    @Test
    void deleteConflicts() throws IOException {
        store.delete(bytes("a"));

        assertThatThrownBy(() -> check("a")).isInstanceOf(ConflictException.class);
    }

    @Test
    void insertOfAnAbsentKeyConflicts() throws IOException {
        store.put(bytes("c"), bytes("3"));

        assertThatThrownBy(() -> check("c")).isInstanceOf(ConflictException.class);
    }

    @Test
    void emptyValueDiffersFromAnAbsentKey() throws IOException {
        store.put(bytes("c"), bytes(""));

        assertThatThrownBy(() -> check("c")).isInstanceOf(ConflictException.class);
    }

    @Test
    void valueThatChangedBackIsNoConflict() throws IOException {
        store.put(bytes("a"), bytes("9"));
        store.put(bytes("a"), bytes("1"));

        assertThatCode(() -> check("a")).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @MethodSource("kvstore.repeat.TestData#collisions")
    void updateToASimilarValueConflicts(TestData.Collision values) throws IOException {
        store.put(bytes("a"), values.first());
        try (Snapshot before = store.snapshot()) {
            store.put(bytes("a"), values.second());

            assertThatThrownBy(
                            () -> new Validator(before, store).checkKeys(List.of(bytes("a"))), "the values %s", values)
                    .isInstanceOf(ConflictException.class);
        }
    }

    private void check(String... keys) throws IOException {
        new Validator(snapshot, store)
                .checkKeys(Arrays.stream(keys).map(Stores::bytes).toList());
    }
}
