package kvstore.sharded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import kvstore.KeyRange;
import kvstore.net.KvClient;
import kvstore.net.Login;
import kvstore.net.StoreConnection;
import kvstore.net.Watch;
import kvstore.net.WatchQuery;
import kvstore.net.redis.RedisServer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients that know only one server of a sharded store. */
@Timeout(300)
class SingleServerClientsTest {
    private static final String REFUSAL = "holds only one shard; use --sharded --connect ";
    private static final byte[] KEY = "key".getBytes(UTF_8);

    private final NetworkServers servers = new NetworkServers();

    SingleServerClientsTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        servers.close();
    }

    @Test
    void plainClientIsToldToUseAllServersAlsoAfterARestart() throws IOException {
        servers.open("ab").close();
        servers.restart('a');

        try (KvClient client = KvClient.connect(servers.addressOf('a'))) {
            assertRefused(() -> client.get(KEY));
            assertRefused(() -> client.put(KEY, KEY));
            assertRefused(() -> client.scan(KeyRange.all()).next());
            assertRefused(client::snapshot);
            assertRefused(() -> client.beginTransaction().get(KEY));
        }
        assertThat(servers.storeOf('a').get(KEY)).isNull();
    }

    @Test
    void connectedClientIsRefusedOnceItsServerBecomesAShard() throws IOException {
        try (KvClient client = KvClient.connect(servers.addressOf('a'))) {
            client.put(KEY, KEY);
            try (Watch watch = client.watch(WatchQuery.prefix(new byte[0]))) {
                servers.move("ab");

                assertRefused(() -> client.get(KEY));
                assertRefused(() -> client.delete(KEY));
                assertThatThrownBy(() -> {
                            while (true) {
                                watch.next(Duration.ofMinutes(1));
                            }
                        })
                        .hasMessageContaining(REFUSAL);
            }
        }
        try (ShardedStore store = servers.open("ab")) {
            assertThat(store.get(KEY)).isEqualTo(KEY);
        }
    }

    @Test
    void clientThatSendsNoHeaderCannotReadOneShard() throws Exception {
        servers.open("ab").close();

        try (StoreConnection bare = StoreConnection.open(servers.addressOf('a'))) {
            assertRefused(() -> bare.snapshot(false).get());
        }
    }

    @Test
    void writeThatIgnoresTheListIsRefusedFromAnyClient() throws IOException {
        servers.open("ab").close();

        try (KvClient client = KvClient.connectToShard(servers.addressOf('a'), Login.NONE)) {
            assertRefused(() -> client.put(KEY, KEY));
        }
    }

    @Test
    void redisPortNeitherReadsNorWrites() throws IOException {
        servers.open("ab").close();

        try (RedisServer redis = RedisServer.start(servers.serviceOf('a'), "127.0.0.1", 0);
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), redis.port());
                BufferedReader replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))) {
            for (String command :
                    List.of("SET k v", "GET k", "MGET k l", "INCR k", "DEL k", "DBSIZE", "SCAN 0", "FLUSHALL")) {
                socket.getOutputStream().write((command + "\r\n").getBytes(UTF_8));

                assertThat(replies.readLine()).as(command).startsWith("-").contains(REFUSAL);
            }
        }
    }

    @Test
    void removedServerIsStandaloneAgain() throws IOException {
        try (ShardedStore store = servers.open("ab")) {
            store.put(KEY, KEY);
        }
        servers.move("b");

        try (KvClient client = KvClient.connect(servers.addressOf('a'))) {
            client.put(KEY, KEY);
            assertThat(client.get(KEY)).isEqualTo(KEY);
        }
    }

    private void assertRefused(ThrowingCallable call) {
        assertThatThrownBy(call).hasMessageContaining(REFUSAL + servers.list("ab"));
    }
}
