package kvstore.sharded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kvstore.hashing.Method;
import kvstore.hashing.Placement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the mapping from keys to servers. */
class ServerListTest {
    private static final ServerList LIST = LocalServers.list("abc");

    /** Pins the key-to-server mapping: later releases must find keys where this release stored them. */
    @Test
    void theFirstPlacesArePinned() {
        assertThat(IntStream.rangeClosed(1, 8).mapToObj(i -> serverOf("book:" + i)))
                .containsExactly("a", "a", "c", "a", "a", "c", "b", "b");
    }

    @Test
    void keysWithTheSamePartInBracesAreTogether() {
        assertThat(IntStream.range(0, 50).mapToObj(i -> serverOf("{user:1}:" + i)))
                .containsOnly(serverOf("user:1"));
    }

    @Test
    void allServersHaveSimilarShares() {
        assertThat(LIST.servers())
                .allSatisfy(server -> assertThat(LIST.shareOf(server)).isBetween(0.3, 0.37));
    }

    @Test
    void theServerOfASlotIsComputedOnce() {
        Counted counted = new Counted(Method.RENDEZVOUS.place(List.of("a", "b", "c")), new AtomicInteger());
        ServerList list = new ServerList(Method.RENDEZVOUS, LIST.servers(), counted);

        for (int i = 0; i < 100; i++) {
            assertThat(list.serverOf("book:3".getBytes(UTF_8)).name()).isEqualTo("c");
        }

        assertThat(counted.computations())
                .as("how often the server of one slot was computed, for 100 requests; that takes the longer, the more"
                        + " servers there are, so it is stored in owners")
                .hasValue(1);
    }

    private record Counted(Placement placement, AtomicInteger computations) implements Placement {
        @Override
        public String nodeOf(long keyHash) {
            computations.incrementAndGet();
            return placement.nodeOf(keyHash);
        }

        @Override
        public List<String> nodes() {
            return placement.nodes();
        }
    }

    @Test
    void aNameStaysWhenTheAddressChanges() {
        ServerList moved = ServerList.parse("127.0.0.1:7401=10.0.0.9:7401,127.0.0.1:7402");

        assertThat(moved.placesLike(ServerList.parse("127.0.0.1:7401,127.0.0.1:7402")))
                .isTrue();
        assertThat(moved.servers().get(0).address()).isEqualTo("10.0.0.9:7401");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "localhost",
                "a b=127.0.0.1:7401",
                "=127.0.0.1:7401",
                "127.0.0.1:7401,",
                "127.0.0.1:1,127.0.0.1:1"
            })
    void invalidListIsRejected(String text) {
        assertThatThrownBy(() -> ServerList.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }

    private static String serverOf(String key) {
        return LIST.serverOf(key.getBytes(UTF_8)).name();
    }
}
