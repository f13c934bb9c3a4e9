package kvstore.simple.sharding;

import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SimpleRingTest {
    private static final List<byte[]> KEYS =
            IntStream.range(0, 3000).mapToObj(TestShards::key).toList();

    @Test
    void keyAtAVirtualNodeBelongsToItsServer() {
        Ring ring = new Ring(List.of(1, 2, 3));

        for (String point : points(ring.servers()).values()) {
            assertThat(ring.owner(bytes(point))).as("owner of %s", point).isEqualTo(serverOf(point));
        }
    }

    @Test
    void keyAfterTheLastPointWrapsAroundToTheFirst() {
        for (int other = 2; other < 8; other++) {
            NavigableMap<Long, String> points = points(List.of(1, other));
            byte[] key = IntStream.iterate(0, i -> i + 1)
                    .mapToObj(TestShards::key)
                    .filter(candidate -> Ring.hash(candidate) > points.lastKey())
                    .findFirst()
                    .orElseThrow();

            assertThat(new Ring(List.of(1, other)).owner(key))
                    .isEqualTo(serverOf(points.firstEntry().getValue()));
        }
    }

    @Test
    void newServerTakesItsShareAndNothingElseMoves() {
        Ring before = new Ring(List.of(1, 2));
        Ring after = before.with(3);

        List<Integer> destinations = KEYS.stream()
                .filter(key -> before.owner(key) != after.owner(key))
                .map(after::owner)
                .toList();

        assertThat(Set.copyOf(destinations)).containsExactly(3);
        assertThat(destinations.size()).as("moved keys, of 3000").isBetween(750, 1250);
    }

    private static NavigableMap<Long, String> points(List<Integer> servers) {
        NavigableMap<Long, String> points = new TreeMap<>();
        servers.stream()
                .flatMap(server -> IntStream.range(0, Ring.VIRTUAL_NODES).mapToObj(node -> server + "#" + node))
                .forEach(point -> points.put(Ring.hash(bytes(point)), point));
        return points;
    }

    private static int serverOf(String point) {
        return Integer.parseInt(point.substring(0, point.indexOf('#')));
    }
}
