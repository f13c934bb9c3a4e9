package kvstore.replication;

import static kvstore.replication.Machine.bytes;
import static kvstore.replication.Machine.entries;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import kvstore.StoreTransaction;
import kvstore.net.ClusterEntry;
import kvstore.net.KvClient;
import kvstore.net.KvServer;
import kvstore.net.ServedStore;
import kvstore.net.WatchQuery;
import kvstore.net.server.QuorumReads;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a primary, a standby and clients over real connections in one process. */
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class NetworkTest {
    private LeadingStore leading;
    private ServedStore service;
    private ReplicationEndpoint endpoint;
    private KvServer server;
    private RemoteLeader link;
    private Standby standby;
    private Following following;
    private CompletableFuture<Void> run;

    @BeforeEach
    void follow() throws IOException {
        leading = new Machine().lead(LeaderOptions.defaults().withConfirmations(1));
        service = new ServedStore(leading, "map");
        endpoint = new ReplicationEndpoint(leading);
        server = KvServer.start(new QuorumReads(service, leading::confirmLead), "127.0.0.1", 0, endpoint);
        link = new RemoteLeader(server.address());
        standby = new Machine().follow(link);
        following = new Following(standby, link);
        run = CompletableFuture.runAsync(() -> {
            try {
                following.run();
            } catch (IOException | InterruptedException e) {
                throw new CompletionException(e);
            }
        });
    }

    @AfterEach
    void close() throws IOException {
        following.close();
        run.join();
        standby.close();
        link.close();
        endpoint.close();
        server.close();
        service.close();
        leading.close();
    }

    @Test
    void acknowledgedWriteIsOnTheStandbyToo() throws IOException {
        try (KvClient client = KvClient.connect(server.address())) {
            client.put(bytes("a"), bytes("1"));

            assertThat(entries(standby.store())).isEqualTo(Map.of("a", "1"));
            assertThat(client.get(bytes("a"))).isEqualTo(bytes("1")); // needs a round trip to the standby
            assertThat(entries(client)).isEqualTo(Map.of("a", "1"));
        }
    }

    @Test
    void transactionCommitsOnThePrimaryAndCanOnlyReadOnTheStandby() throws IOException {
        StoreTransaction.Body<Boolean> claim = transaction -> {
            transaction.put(bytes("a"), bytes(transaction.get(bytes("a")) == null ? "1" : "2"));
            return true;
        };
        try (KvClient client = KvClient.connect(server.address());
                ServedStore copy = new ServedStore(standby.store(), "map");
                KvServer reads = KvServer.start(
                        new StandbyService(copy, server.address(), following::progress), "127.0.0.1", 0);
                KvClient reader = KvClient.connect(reads.address())) {
            client.transact(claim);

            assertThatThrownBy(() -> reader.transact(claim))
                    .isInstanceOf(UnsupportedOperationException.class)
                    .hasMessageContaining("only follows");
            Map<String, String> seen = reader.transact(Machine::entries);
            assertThat(seen).isEqualTo(Map.of("a", "1"));
        }
    }

    @Test
    void serverWithQuorumReadsRejectsWatches() throws IOException {
        try (KvClient client = KvClient.connect(server.address())) {
            assertThatThrownBy(() -> client.watch(WatchQuery.key(bytes("a"))))
                    .isInstanceOf(UnsupportedOperationException.class)
                    .hasMessageContaining("with --quorum-reads a server does not support watches");
        }
    }

    @Test
    void readsOfTheStandbySayHowOldTheyAre() throws IOException {
        ServedStore copy = new ServedStore(standby.store(), "map");
        try (KvClient client = KvClient.connect(server.address())) {
            client.put(bytes("a"), bytes("1"));
            try (KvServer reads = KvServer.start(
                            new StandbyService(copy, server.address(), following::progress), "127.0.0.1", 0);
                    KvClient reader = KvClient.connect(reads.address())) {
                ClusterEntry entry = reader.getStale(bytes("a"), Duration.ofMinutes(5));

                assertThat(entry.value()).isEqualTo(bytes("1"));
                assertThat(entry.staleness()).isPositive();
                assertThat(entry.version()).as("only the leader counts them").isZero();
                assertThat(reader.engine()).isEqualTo("standby");
                assertThatThrownBy(() -> reader.watch(WatchQuery.key(bytes("a"))))
                        .hasMessageContaining("no watches; one of this version that takes writes has them");
                assertThatThrownBy(() -> reader.put(bytes("b"), bytes("2"))).hasMessageContaining("only follows");
            }
        } finally {
            copy.close();
        }
    }
}
