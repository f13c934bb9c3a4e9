package kvstore.sharded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests merging the entries of several servers in key order. */
class MergedCursorTest {
    private static final ListRecord RECORD =
            ListRecord.first("test", LocalServers.list("abc")).settled();

    private final LocalServers servers = new LocalServers();
    private final TreeSet<String> keys = new TreeSet<>();

    MergedCursorTest() {
        IntStream.range(0, 30).forEach(i -> keys.add("key" + i));
    }

    @AfterEach
    void close() throws IOException {
        servers.close();
    }

    @Test
    void eachKeyComesOnceInOrder() throws IOException {
        putWhereTheyBelong();

        assertThat(all(false)).containsExactlyElementsOf(keys);
    }

    @Test
    void theOtherWayRoundToo() throws IOException {
        putWhereTheyBelong();

        assertThat(all(true)).containsExactlyElementsOf(keys.descendingSet());
    }

    @Test
    void atItsEndItStays() throws IOException {
        putWhereTheyBelong();
        try (Cursor cursor = ShardedScan.of(new Shards.Opened<>(RECORD, cursors(false)), false, slot -> true)) {
            while (cursor.next()) {
                assertThat(keys).contains(new String(cursor.key(), UTF_8));
            }

            assertThat(cursor.next()).as("next() after the end").isFalse();
            assertThat(cursor.next()).as("next() after the end, once more").isFalse();
        }
    }

    @Test
    void aCopyOnAnotherServerDoesNotCount() throws IOException {
        putWhereTheyBelong();
        for (String server : List.of("a", "b", "c")) {
            servers.at(server).store().put(bytes("key7"), bytes("copy"));
        }

        assertThat(all(false)).containsExactlyElementsOf(keys);
    }

    @Test
    void afterAFailureTheRestDoesNotLookComplete() throws IOException {
        putWhereTheyBelong();
        Map<Server, Cursor> cursors = cursors(false);
        cursors.put(RECORD.list().servers().get(0), new BrokenCursor());
        Cursor cursor = ShardedScan.of(new Shards.Opened<>(RECORD, cursors), false, slot -> true);

        assertThatThrownBy(cursor::next).isInstanceOf(IOException.class).hasMessage("the connection was lost");
        assertThatThrownBy(cursor::next)
                .isInstanceOf(IOException.class)
                .hasMessage("the scan has failed; restart it: the connection was lost");
    }

    @Test
    void binaryKeysAreMergedInUnsignedOrder() throws IOException {
        NavigableMap<byte[], byte[]> entries = TestData.entries();
        for (Map.Entry<byte[], byte[]> entry : entries.entrySet()) {
            servers.at(RECORD.serverOf(entry.getKey()).name()).store().put(entry.getKey(), entry.getValue());
        }

        List<byte[]> found = new ArrayList<>();
        try (Cursor cursor = ShardedScan.of(new Shards.Opened<>(RECORD, cursors(false)), false, slot -> true)) {
            while (cursor.next()) {
                found.add(cursor.key());
            }
        }

        assertThat(found).containsExactlyElementsOf(entries.keySet());
    }

    private static final class BrokenCursor implements Cursor {
        @Override
        public boolean next() throws IOException {
            throw new IOException("the connection was lost");
        }

        @Override
        public byte[] key() {
            throw new IllegalStateException("there is no entry");
        }

        @Override
        public byte[] value() {
            throw new IllegalStateException("there is no entry");
        }

        @Override
        public void close() {}
    }

    private void putWhereTheyBelong() throws IOException {
        for (String key : keys) {
            servers.at(RECORD.serverOf(bytes(key)).name()).store().put(bytes(key), bytes("v"));
        }
    }

    private List<String> all(boolean descending) throws IOException {
        List<String> found = new ArrayList<>();
        try (Cursor cursor =
                ShardedScan.of(new Shards.Opened<>(RECORD, cursors(descending)), descending, slot -> true)) {
            while (cursor.next()) {
                found.add(new String(cursor.key(), UTF_8));
            }
        }
        return found;
    }

    private Map<Server, Cursor> cursors(boolean descending) throws IOException {
        Map<Server, Cursor> cursors = new LinkedHashMap<>();
        for (Server server : RECORD.list().servers()) {
            KeyValueStore store = servers.at(server.name()).store();
            cursors.put(server, descending ? store.scanReverse(KeyRange.all()) : store.scan(KeyRange.all()));
        }
        return cursors;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
