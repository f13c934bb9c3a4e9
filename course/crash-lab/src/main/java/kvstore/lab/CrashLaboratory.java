package kvstore.lab;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Runs crash experiments on a thread pool. All experiments of one laboratory use the same engine and start from the
 * same empty directory, so a disk image that several of them produce is counted once.
 */
public final class CrashLaboratory {
    private static final int MAX_VIOLATIONS_KEPT = 100;

    private final int threads;
    private final Set<Long> seen = ConcurrentHashMap.newKeySet();

    public CrashLaboratory(int threads) {
        this.threads = threads;
    }

    /** Progress listener for an exploration. Called by a single thread. */
    @FunctionalInterface
    public interface Progress {
        void at(int moment, int moments, long states);
    }

    /**
     * Runs the scenario and checks its crash states.
     *
     * @throws IOException if the scenario fails without any injected fault
     */
    public Results explore(Experiment experiment, SamplingRates effort, Progress progress) throws IOException {
        Exploration exploration = new Exploration(Recording.of(experiment), effort, seen);
        HeatMap heatMap = new HeatMap(exploration.recording().history().operations());
        List<Finding> violations = new ArrayList<>();
        ExecutorService executor = Executors.newFixedThreadPool(threads);
        try {
            List<Future<List<Finding>>> moments = new ArrayList<>();
            for (int moment = 0; moment < exploration.moments(); moment++) {
                int each = moment;
                moments.add(executor.submit(() -> exploration.examine(each)));
            }
            for (int moment = 0; moment < moments.size(); moment++) {
                for (Finding finding : moments.set(moment, done()).get()) {
                    heatMap.add(finding);
                    if (finding.outcome().isViolation() && violations.size() < MAX_VIOLATIONS_KEPT) {
                        violations.add(finding);
                    }
                }
                progress.at(moment + 1, moments.size(), exploration.totals().states());
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("the laboratory failed, not the store: " + experiment.flags(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted: " + experiment.flags(), e);
        } finally {
            executor.shutdownNow();
        }
        return new Results(experiment, exploration.totals(), heatMap, List.copyOf(violations));
    }

    private static Future<List<Finding>> done() {
        return CompletableFuture.completedFuture(List.of());
    }
}
