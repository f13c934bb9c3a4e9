package kvstore.sharded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.stream.IntStream;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests behaviour specific to a sharded store. The contract suite covers what all stores share. */
class ShardedStoreTest {
    private final LocalServers servers = new LocalServers();

    @AfterEach
    void close() throws IOException {
        servers.close();
    }

    @Test
    void keysAreDistributedOverTheServers() throws IOException {
        fill(servers.open("abc"), 300);

        for (String server : new String[] {"a", "b", "c"}) {
            assertThat(servers.keysAt(server)).hasSizeBetween(60, 140);
        }
    }

    @Test
    void crossSlotBatchIsRejectedWithASuggestedHashTag() throws IOException {
        ShardedStore store = servers.open("abc");

        assertThatThrownBy(() -> store.write(new WriteBatch()
                        .put(bytes("user:1:name"), bytes("Alice"))
                        .put(bytes("user:1:cart"), bytes("2"))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("such as {user:1}:name and {user:1}:cart");
        assertThat(LocalServers.entries(store)).isEmpty();
    }

    @Test
    void aBatchWithOneTagIsWritten() throws IOException {
        ShardedStore store = servers.open("abc");

        store.write(
                new WriteBatch().put(bytes("{user:1}:name"), bytes("Alice")).put(bytes("{user:1}:cart"), bytes("2")));

        assertThat(LocalServers.entries(store)).containsOnlyKeys("{user:1}:name", "{user:1}:cart");
    }

    @Test
    void nonAtomicBatchIsSplitAcrossServers() throws IOException {
        ShardedStore store = servers.open("abc");
        WriteBatch batch = new WriteBatch();
        IntStream.range(0, 100).forEach(i -> batch.put(bytes("key" + i), bytes("v")));

        store.writeEach(batch);

        assertThat(LocalServers.entries(store)).hasSize(100);
    }

    @Test
    void storedServerListIsHiddenFromClients() throws IOException {
        ShardedStore store = servers.open("abc");

        assertThat(LocalServers.entries(store)).isEmpty();
        assertThatThrownBy(() -> store.get(bytes("\0kv-shards")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("are reserved");
    }

    @Test
    void differentServerListIsRejectedAndTheErrorNamesBothLists() throws IOException {
        servers.open("ab");

        assertThatThrownBy(() -> servers.open("abc"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(
                        "the entries are on the servers a,b, and this program was given a,b,c; use the first list, or move the"
                                + " entries with 'kv --connect a,b,c shards move'");
    }

    @Test
    void theOrderOfTheServersDoesNotMatter() throws IOException {
        fill(servers.open("abc"), 20);

        assertThat(LocalServers.entries(servers.open("cab"))).hasSize(20);
    }

    @Test
    void aServerOfAnotherStoreIsRefused() throws IOException {
        servers.open("ab");
        servers.open("cd");

        assertThatThrownBy(() -> servers.open("bc"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("give each sharded store servers of its own");
    }

    @Test
    void serverWithUnshardedKeysIsRejected() throws IOException {
        servers.at("a").store().put(bytes("old"), bytes("entry"));

        assertThatThrownBy(() -> servers.open("ab"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("to divide them, use 'kv --connect a,b shards move'");
    }

    @Test
    void serverThatRestartsEmptyIsDetected() throws IOException {
        ShardedStore store = servers.open("ab");
        fill(store, 20);
        KeyValueStore lost = servers.at("a").store();
        for (String key : servers.keysAt("a")) {
            lost.delete(bytes(key));
        }

        assertThatThrownBy(() -> fill(store, 20))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("a has lost its list of servers");
    }

    @Test
    void unreachableServerMakesOnlyItsOwnKeysUnavailable() throws IOException {
        fill(servers.open("ab"), 20);
        ShardedStore store = ShardedStore.open(LocalServers.list("ab"), new Shards(server -> {
            if (server.name().equals("a")) {
                return new DownShard();
            }
            return servers.at(server.name());
        }));
        byte[] there = keyOf("b");
        byte[] away = keyOf("a");

        assertThat(store.get(there)).isNotNull();
        store.put(there, bytes("new"));
        assertThatThrownBy(() -> store.get(away))
                .isInstanceOf(IOException.class)
                .hasMessage("a is down");
        assertThatThrownBy(() -> store.scan(KeyRange.all()))
                .isInstanceOf(IOException.class)
                .hasMessage("a is down");
    }

    private static byte[] keyOf(String server) {
        return IntStream.range(0, 20)
                .mapToObj(i -> bytes("key" + i))
                .filter(key -> LocalServers.list("ab").serverOf(key).name().equals(server))
                .findFirst()
                .orElseThrow();
    }

    private static void fill(KeyValueStore store, int entries) throws IOException {
        for (int i = 0; i < entries; i++) {
            store.put(bytes("key" + i), bytes("value" + i));
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
