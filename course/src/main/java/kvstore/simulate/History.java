package kvstore.simulate;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kvstore.compaction.TableInfo;

/**
 * A bounded recording of simulation steps. A long simulation is downsampled to every second step, then every fourth,
 * and so on.
 */
public final class History implements Consumer<Step> {
    private final int most;
    private final List<Step> kept = new ArrayList<>();
    private long steps;
    private long every = 1;

    /** @param most the maximum number of steps to retain, in addition to the last step */
    public History(int most) {
        if (most < 2) {
            throw new IllegalArgumentException("a history needs at least two steps: most=" + most);
        }
        this.most = most;
    }

    @Override
    public void accept(Step step) {
        if (steps > 0 && (steps - 1) % every != 0) {
            kept.removeLast(); // drop the previous step, which was kept only for being the latest
        }
        kept.add(step);
        steps++;
        if (kept.size() > most) {
            thin();
        }
    }

    /** Keeps every second step, and the last one. */
    private void thin() {
        List<Step> thinned = new ArrayList<>();
        for (int i = 0; i < kept.size() - 1; i += 2) {
            thinned.add(kept.get(i));
        }
        thinned.add(last());
        every *= 2;
        kept.clear();
        kept.addAll(thinned);
    }

    /** Returns the total number of steps, including those not retained. */
    public long steps() {
        return steps;
    }

    /** Returns the retained steps, which always include the last step. */
    public List<Step> kept() {
        return List.copyOf(kept);
    }

    public Step last() {
        return kept.getLast();
    }

    /** Returns the last retained non-idle step with at most the given number of writes. */
    public Step at(long writes) {
        Step found = kept.get(0);
        for (Step step : kept) {
            if (step.writes() <= writes && !step.idle()) {
                found = step;
            }
        }
        return found;
    }

    /**
     * Returns the size of the largest sorted run (a level-0 table or a whole deeper level), which is the widest row of
     * a diagram.
     */
    public long largestRunBytes() {
        long largest = 1;
        for (Step step : kept) {
            for (TableInfo table : step.levels().level(0)) {
                largest = Math.max(largest, table.bytes());
            }
            for (int level = 1; level < step.levels().count(); level++) {
                largest = Math.max(largest, step.levels().bytes(level));
            }
        }
        return largest;
    }
}
