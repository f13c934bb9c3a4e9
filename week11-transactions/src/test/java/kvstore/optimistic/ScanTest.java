package kvstore.optimistic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.optimistic.Stores.bytes;
import static kvstore.optimistic.Stores.entries;
import static kvstore.optimistic.Stores.range;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Scans inside a transaction. */
class ScanTest {
    @SuppressWarnings("NullAway.Init")
    private KeyValueStore store;

    @SuppressWarnings("NullAway.Init")
    private OptimisticTransaction transaction;

    @BeforeEach
    void open() throws IOException {
        store = Stores.with("a=1", "b=2", "d=4", "f=6");
        transaction = new OptimisticTransaction(store, Isolation.SERIALIZABLE, new Object());
    }

    @AfterEach
    void close() throws IOException {
        transaction.close();
        store.close();
    }

    @Test
    void ownPutsAreMergedInKeyOrder() throws IOException {
        transaction.put(bytes("c"), bytes("3"));
        transaction.put(bytes("d"), bytes("new"));

        assertThat(entries(transaction.scan(range("b", "f")))).containsExactly("b=2", "c=3", "d=new");
        assertThat(entries(transaction.scanReverse(range("b", "f")))).containsExactly("d=new", "c=3", "b=2");
    }

    @Test
    void ownDeleteHidesAnEntry() throws IOException {
        transaction.delete(bytes("b"));

        assertThat(entries(transaction.scan(range("b", "f")))).containsExactly("d=4");
    }

    @Test
    void ownPutsOutsideTheRangeAreLeftOut() throws IOException {
        transaction.put(bytes("a"), bytes("new"));
        transaction.put(bytes("f"), bytes("new"));

        assertThat(entries(transaction.scan(range("b", "f")))).containsExactly("b=2", "d=4");
    }

    @Test
    void emptyRangeIsRecorded() throws IOException {
        entries(transaction.scan(range("x", "z")));

        assertThat(transaction.rangesRead).containsExactly(range("x", "z"));
    }

    @Test
    void storedKeysAreRecordedButOwnInsertsAreNot() throws IOException {
        transaction.put(bytes("c"), bytes("3"));

        entries(transaction.scan(range("b", "f")));

        assertThat(transaction.keysRead).map(key -> new String(key, UTF_8)).containsExactly("b", "d");
    }

    @Test
    void rangeDeletionCoversStoredAndBufferedKeys() throws IOException {
        transaction.put(bytes("c"), bytes("3"));

        transaction.deleteRange(range("b", "f"));

        assertThat(entries(transaction.scan(KeyRange.all()))).containsExactly("a=1", "f=6");
    }

    @Test
    void binaryKeysAndEmptyValuesAreScanned() throws IOException {
        NavigableMap<byte[], byte[]> written = TestData.entries();
        for (Map.Entry<byte[], byte[]> entry : written.entrySet()) {
            transaction.put(entry.getKey(), entry.getValue());
        }
        byte[] from = bytes("g"); // after the stored keys

        assertThat(EntriesCursor.load(transaction, KeyRange.all()).values()).containsAll(written.values());
        assertThat(EntriesCursor.load(transaction, KeyRange.of(from, null)).keySet())
                .containsExactlyElementsOf(written.tailMap(from).keySet());
    }
}
