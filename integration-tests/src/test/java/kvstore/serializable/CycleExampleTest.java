package kvstore.serializable;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import kvstore.docs.WorkedExample;
import kvstore.serializable.Dependency.Kind;
import kvstore.serializable.Transaction.Outcome;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the worked example of chapter 11.4. */
class CycleExampleTest {
    private static final String EDGES = "1>2, 1>3, 2>4, 3>4, 4>5, 4>1, 5>1";

    @ParameterizedTest
    @CsvSource({"1, 3", "1, 2", "5, 9"})
    void searchFindsTheShownCycle(int start, int maxLength) throws IOException {
        List<String> cycle = Cycles.through(graph(), start, maxLength).stream()
                .map(edge -> edge.from() + ">" + edge.to())
                .toList();

        WorkedExample example = WorkedExample.of("cycle");
        example.contains(EDGES);
        example.hasRow(start, maxLength, cycle);
    }

    private static DependencyGraph graph() {
        DependencyGraph graph = new DependencyGraph(IntStream.rangeClosed(1, 5)
                .mapToObj(id -> new Transaction(id, Outcome.COMMITTED, id, id, List.of()))
                .toList());
        for (String edge : EDGES.split(", ", -1)) {
            String[] ends = edge.split(">", -1);
            graph.add(
                    graph.transaction(Integer.parseInt(ends[0])),
                    graph.transaction(Integer.parseInt(ends[1])),
                    Kind.WRITE_WRITE,
                    () -> edge);
        }
        return graph;
    }
}
