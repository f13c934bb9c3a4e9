package kvstore.course.gym.run;

import java.time.Duration;
import java.util.List;
import kvstore.course.gym.TransactionSettings;

/**
 * The configuration of a run.
 *
 * @param command the program and its arguments
 * @param workload the workload name
 * @param nodes the node names
 * @param clients the number of clients; each always uses the same node and has at most one request in flight
 * @param rate requests per second, across all clients
 * @param time the duration of the load
 * @param convergence the time allowed after the load for the nodes to converge
 * @param links the network conditions between nodes
 * @param faults non-overlapping faults in chronological order
 * @param topology the neighbour graph, for workloads that send one
 * @param transactions the settings of workloads that send transactions
 * @param availability the fraction of requests that must be answered, from 0 to 1
 * @param seed the seed of all random choices
 */
public record Setup(
        List<String> command,
        String workload,
        List<String> nodes,
        int clients,
        double rate,
        Duration time,
        Duration convergence,
        Links links,
        List<Fault> faults,
        Topology topology,
        TransactionSettings transactions,
        double availability,
        long seed) {
    public Setup {
        command = List.copyOf(command);
        nodes = List.copyOf(nodes);
        faults = List.copyOf(faults);
    }
}
