package kvstore.net.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.ConflictException;
import kvstore.StoreTransaction;
import kvstore.net.FakeShardedCluster;
import kvstore.net.KvClient;
import kvstore.net.KvServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code FLUSHDB} takes effect at one instant. */
@Timeout(300)
class FlushTest {
    @Test
    void writeAfterAVisibleFlushStaysOnAServer() throws IOException {
        try (ServedRedis served = new ServedRedis()) {
            assertFlushIsAtomic(served.server);
        }
    }

    @Test
    void writeAfterAVisibleFlushStaysOnANodeOfShards() throws IOException {
        try (FakeShardedCluster cluster = new FakeShardedCluster();
                RedisServer server = RedisServer.start(cluster.node(0), "127.0.0.1", 0)) {
            assertFlushIsAtomic(server);
        }
    }

    private static void assertFlushIsAtomic(RedisServer server) throws IOException {
        try (RawClient admin = new RawClient(server.port());
                RawClient other = new RawClient(server.port())) {
            List<String> fill = new ArrayList<>(List.of("MSET", "{t}a", "old", "{t}y", "old", "{t}z", "old"));
            for (int i = 0; i < 20_000; i++) {
                fill.addAll(List.of("{t}k" + i, "old"));
            }
            admin.sendAll(List.of(fill));
            assertThat(admin.reply()).isEqualTo("+OK");

            admin.send("FLUSHDB\r\n");
            while (!other.ask("GET {t}a").equals("$-1")) {
                Thread.onSpinWait();
            }

            assertThat(other.ask("RENAME {t}y {t}b")).isEqualTo("-ERR no such key");
            assertThat(other.ask("SET {t}z new")).isEqualTo("+OK");
            assertThat(admin.reply()).isEqualTo("+OK");
            assertThat(other.ask("KEYS *")).isEqualTo("*1 $4 {t}z");
        }
    }

    @Test
    void flushAbortsOnlyTheTransactionsThatWatchAnExistingKey() throws IOException {
        try (ServedRedis served = new ServedRedis();
                RawClient existing = served.connect();
                RawClient absent = served.connect();
                RawClient admin = served.connect()) {
            admin.ask("SET a 1");
            existing.ask("WATCH a");
            absent.ask("WATCH b");

            assertThat(admin.ask("FLUSHALL")).isEqualTo("+OK");

            assertThat(transact(existing)).isEqualTo("*-1");
            assertThat(transact(absent)).isEqualTo("*1 +OK");
        }
    }

    private static String transact(RawClient client) throws IOException {
        client.ask("MULTI");
        client.ask("SET c 1");
        return client.ask("EXEC");
    }

    @Test
    void flushConflictsWithANativeTransaction() throws IOException {
        try (ServedRedis served = new ServedRedis();
                RawClient admin = served.connect();
                KvServer server = KvServer.start(served.service, "127.0.0.1", 0);
                KvClient client = KvClient.connect(server.address())) {
            admin.ask("SET a 1");
            try (StoreTransaction transaction = client.beginTransaction()) {
                assertThat(transaction.get("a".getBytes(UTF_8))).isNotNull();
                transaction.put("b".getBytes(UTF_8), new byte[1]);

                admin.ask("FLUSHDB");

                assertThatThrownBy(transaction::commit).isInstanceOf(ConflictException.class);
            }
        }
    }
}
