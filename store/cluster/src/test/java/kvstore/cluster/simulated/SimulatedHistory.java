package kvstore.cluster.simulated;

import java.util.ArrayList;
import java.util.List;
import kvstore.history.Call;
import kvstore.history.History;

/**
 * The size of a simulated workload.
 *
 * @param clients the number of clients
 * @param requests the number of requests per client
 * @param faults the number of node faults
 */
public record SimulatedHistory(int clients, int requests, int faults) {
    private static final int MAX_CLIENTS = 4;
    private static final int MAX_REQUESTS = 7;
    private static final int MAX_TROUBLES = 2;

    /**
     * Derives the size from the seed.
     *
     * @param place the zero-based position among the group's histories
     */
    static SimulatedHistory of(long seed, int place) {
        Simulation size = new Simulation(31 * seed + place);
        return new SimulatedHistory(
                2 + size.draw(MAX_CLIENTS - 1), 1 + size.draw(MAX_REQUESTS), size.draw(MAX_TROUBLES + 1));
    }

    /** Returns the total number of requests. */
    int length() {
        return clients * requests;
    }

    /** Runs the workload. Afterwards all nodes are up and have applied the whole log. */
    public History play(Group group) {
        long before = group.revision();
        String keys = group.newPrefix();
        List<SimulatedClient> all = new ArrayList<>();
        for (int i = 1; i <= clients; i++) {
            all.add(new SimulatedClient("c" + i, keys, requests, group));
        }
        all.forEach(SimulatedClient::begin);
        for (int i = 0; i < faults; i++) {
            group.scheduleFault();
        }
        group.runUntil(() -> all.stream().allMatch(SimulatedClient::isDone));
        List<Call> calls =
                all.stream().flatMap(client -> client.calls().stream()).toList();
        return new History(calls, group.changesAfter(before, keys));
    }
}
