package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;

/** The replies of {@code INFO} and {@code CLIENT} that monitoring tools and libraries parse. */
class IntrospectionTest {

    @Test
    void keyspaceCountsTheKeysAndTheirTtls() throws Exception {
        try (ServedRedis served = new ServedRedis();
                RawClient client = served.connect()) {
            client.ask("SET a 1");
            client.ask("SET b 1 EX 1000");
            client.ask("SET c 1 EX 3000");

            Eventually.isTrue(() -> client.ask("INFO keyspace").contains("db0"));

            assertThat(client.ask("INFO"))
                    .containsPattern("db0:keys=3,expires=2,avg_ttl=(19\\d{5}|2000\\d{3})\r\n")
                    .contains("arch_bits:", "cluster_enabled:0");
        }
    }

    @Test
    void clientListShowsEachConnectionUntilItCloses() throws Exception {
        try (ServedRedis served = new ServedRedis();
                RawClient client = served.connect()) {
            try (RawClient worker = served.connect()) {
                worker.ask("HELLO 3 SETNAME worker");
                worker.ask("MULTI");
                worker.ask("GET a");

                assertThat(client.ask("CLIENT LIST").lines())
                        .hasSize(2)
                        .anyMatch(line -> line.matches(".* name=worker .* flags=x .* multi=1 .* resp=3"))
                        .anyMatch(line -> line.matches(".* name= .* flags=N .* multi=-1 .* resp=2"));
            }

            Eventually.isTrue(() -> !client.ask("CLIENT LIST").contains("worker"));
        }
    }

    @Test
    void clientListFiltersByIdAndType() throws IOException {
        try (ServedRedis served = new ServedRedis();
                RawClient client = served.connect();
                RawClient other = served.connect()) {
            String id = other.ask("CLIENT ID").substring(1);

            assertThat(client.ask("CLIENT LIST ID 999 " + id).lines())
                    .singleElement()
                    .asString()
                    .contains("id=" + id + " ");
            assertThat(client.ask("CLIENT LIST TYPE normal").lines()).hasSize(2);
            assertThat(client.ask("CLIENT LIST TYPE pubsub")).isEqualTo("$0 ");
            assertThat(client.ask("CLIENT LIST TYPE other")).isEqualTo("-ERR Unknown client type 'other'");
            assertThat(client.ask("CLIENT LIST ID x")).isEqualTo("-ERR Invalid client ID");
            assertThat(client.ask("CLIENT LIST ID")).isEqualTo("-ERR syntax error");
        }
    }

    @Test
    void clientInfoHasTheNumbersThatRedisPyRequires() throws IOException {
        try (ServedRedis served = new ServedRedis();
                RawClient client = served.connect()) {
            String info = client.ask("CLIENT INFO");

            for (String field :
                    "id age idle db sub psub multi qbuf qbuf-free obl argv-mem oll omem tot-mem".split(" ", -1)) {
                assertThat(info).containsPattern(" " + field + "=-?\\d+ ");
            }
        }
    }
}
