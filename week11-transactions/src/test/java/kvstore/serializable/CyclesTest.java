package kvstore.serializable;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import kvstore.serializable.Dependency.Kind;
import kvstore.serializable.Transaction.Outcome;
import org.junit.jupiter.api.Test;

class CyclesTest {
    @Test
    void twoPathsToOneNodeAreNotACycle() {
        DependencyGraph diamond = graph(0, 1, 0, 2, 1, 3, 2, 3);

        assertThat(Cycles.through(diamond, 0, 10)).isEmpty();
        assertThat(Cycles.shortest(diamond)).isEmpty();
    }

    @Test
    void edgesOfACycleAreInOrderFromTheStart() {
        assertThat(edges(Cycles.through(graph(0, 1, 1, 2, 2, 0), 1, 10))).containsExactly("1>2", "2>0", "0>1");
    }

    @Test
    void cycleThatDoesNotContainTheStartIsIgnored() {
        assertThat(Cycles.through(graph(0, 1, 1, 2, 2, 1), 0, Integer.MAX_VALUE))
                .isEmpty();
    }

    @Test
    void shortcutIsPreferredToTheFirstPath() {
        assertThat(edges(Cycles.through(graph(0, 1, 1, 2, 2, 3, 0, 3, 3, 0), 0, 10)))
                .containsExactly("0>3", "3>0");
    }

    @Test
    void maximumLengthIsInclusive() {
        DependencyGraph triangle = graph(0, 1, 1, 2, 2, 0);

        assertThat(Cycles.through(triangle, 0, 2)).isEmpty();
        assertThat(Cycles.through(triangle, 0, 3)).hasSize(3);
    }

    @Test
    void shortestOfSeveralCyclesIsReturned() {
        assertThat(edges(Cycles.shortest(graph(0, 1, 1, 2, 2, 0, 2, 3, 3, 4, 4, 3))))
                .containsExactly("3>4", "4>3");
    }

    @Test
    void longCycleDoesNotOverflowTheStack() {
        int length = 20_000;
        int[] ring =
                IntStream.range(0, 2 * length).map(i -> (i + 1) / 2 % length).toArray();

        assertThat(Cycles.shortest(graph(ring))).hasSize(length);
    }

    /** Builds a graph from pairs of nodes. */
    private static DependencyGraph graph(int... pairs) {
        DependencyGraph graph = new DependencyGraph(Arrays.stream(pairs)
                .distinct()
                .mapToObj(id -> new Transaction(id, Outcome.COMMITTED, id, id, List.of()))
                .toList());
        for (int i = 0; i < pairs.length; i += 2) {
            graph.add(graph.transaction(pairs[i]), graph.transaction(pairs[i + 1]), Kind.WRITE_WRITE, () -> "given");
        }
        return graph;
    }

    private static List<String> edges(List<Dependency> cycle) {
        return cycle.stream().map(edge -> edge.from() + ">" + edge.to()).toList();
    }
}
