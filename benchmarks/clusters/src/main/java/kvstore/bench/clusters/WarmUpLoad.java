package kvstore.bench.clusters;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import kvstore.bench.workload.ClosedLoop;

/**
 * Measures puts and gets on a new, empty cluster. Loading the keys first would warm the nodes up, so puts add keys until
 * all exist, and gets choose among the existing ones. Not thread-safe.
 */
final class WarmUpLoad {
    /** Each workload runs this often in a turn, so that no workload has only the coldest seconds. */
    private static final int CYCLES = 3;

    private final JetcdLoad client;
    private int keys;

    /** The workloads that are measured both cold and warm. Puts come first, because gets need a key. */
    enum Workload {
        SINGLE_PUTS("puts/s, one at a time", 1, true),
        PUTS("puts/s, 64 in flight", 64, true),
        SINGLE_GETS("linearizable gets/s, one at a time", 1, false),
        GETS("linearizable gets/s, 64 in flight", 64, false);

        final String label;
        final int inFlight;
        final boolean writes;

        Workload(String label, int inFlight, boolean writes) {
            this.label = label;
            this.inFlight = inFlight;
            this.writes = writes;
        }
    }

    WarmUpLoad(JetcdLoad client) {
        this.client = client;
    }

    /** Divides the time equally among the workloads, and returns their mean rates. */
    Map<Workload, Double> runTurn(Duration time) throws InterruptedException {
        Duration slice = time.dividedBy((long) CYCLES * Workload.values().length);
        Map<Workload, Double> rates = new EnumMap<>(Workload.class);
        for (int cycle = 0; cycle < CYCLES; cycle++) {
            for (Workload workload : Workload.values()) {
                double rate = ClosedLoop.rate(workload.inFlight, slice, workload.writes ? this::put : this::get);
                rates.merge(workload, rate / CYCLES, Double::sum);
            }
        }
        return rates;
    }

    /** Returns the number of keys that exist. They are numbered from 0. */
    int keys() {
        return keys;
    }

    private CompletableFuture<?> put() {
        return keys < EtcdApiClient.KEYS ? client.put(keys++) : client.put();
    }

    private CompletableFuture<?> get() {
        return client.get(ThreadLocalRandom.current().nextInt(keys));
    }
}
