package kvstore.optimistic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.optimistic.Stores.bytes;
import static kvstore.optimistic.Stores.get;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import kvstore.KeyValueStore;
import kvstore.StoreTransaction;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Gets inside a transaction. */
class OwnWritesTest {
    @SuppressWarnings("NullAway.Init")
    private KeyValueStore store;

    @SuppressWarnings("NullAway.Init")
    private OptimisticTransaction transaction;

    @BeforeEach
    void open() throws IOException {
        store = Stores.with("a=1");
        transaction = new OptimisticTransaction(store, Isolation.SERIALIZABLE, new Object());
    }

    @AfterEach
    void close() throws IOException {
        transaction.close();
        store.close();
    }

    @Test
    void unwrittenKeyIsReadFromTheSnapshot() throws IOException {
        store.put(bytes("a"), bytes("2"));

        assertThat(get(transaction, "a")).isEqualTo("1");
    }

    @Test
    void readCommittedSeesLaterCommits() throws IOException {
        try (StoreTransaction weak = new OptimisticTransaction(store, Isolation.READ_COMMITTED, new Object())) {
            store.put(bytes("a"), bytes("2"));

            assertThat(get(weak, "a")).isEqualTo("2");
        }
    }

    @Test
    void ownPutIsVisibleOnlyToTheTransaction() throws IOException {
        transaction.put(bytes("a"), bytes("2"));

        assertThat(get(transaction, "a")).isEqualTo("2");
        assertThat(get(store, "a")).isEqualTo("1");
    }

    @Test
    void ownDeleteHidesTheStoredValue() throws IOException {
        transaction.delete(bytes("a"));

        assertThat(get(transaction, "a")).isNull();
    }

    @Test
    void presentAndAbsentKeysAreRecorded() throws IOException {
        get(transaction, "a");
        get(transaction, "b");

        assertThat(transaction.keysRead).map(key -> new String(key, UTF_8)).containsExactly("a", "b");
    }

    @Test
    void readOfAnOwnWriteIsNotRecorded() throws IOException {
        transaction.put(bytes("a"), bytes("2"));

        get(transaction, "a");

        assertThat(transaction.keysRead).isEmpty();
    }

    @Test
    void callerMayReuseItsKey() throws IOException {
        byte[] reused = bytes("a");

        transaction.get(reused);
        reused[0] = 'z';

        assertThat(transaction.keysRead).map(key -> new String(key, UTF_8)).containsExactly("a");
    }

    @Test
    void callerMayChangeAReturnedValue() throws IOException {
        transaction.put(bytes("a"), bytes("2"));

        Objects.requireNonNull(transaction.get(bytes("a")))[0] = '9';

        assertThat(get(transaction, "a")).isEqualTo("2");
    }

    @Test
    void binaryAndEmptyValuesAreReadBack() throws IOException {
        for (Map.Entry<byte[], byte[]> entry : TestData.entries().entrySet()) {
            transaction.put(entry.getKey(), entry.getValue());

            assertThat(transaction.get(entry.getKey())).isEqualTo(entry.getValue());
        }
    }
}
