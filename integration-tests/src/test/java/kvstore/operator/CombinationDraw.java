package kvstore.operator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import kvstore.operator.Combination.Activity;

/** Draws combinations without replacement, and prefers the values drawn least, so that a short run covers many. */
final class CombinationDraw {
    private static final int BATCH = Activity.values().length;

    /** A cluster can grow and be sharded, but not the reverse. In this order, one cluster serves a whole batch. */
    private static final Comparator<Combination> BY_CLUSTER = Comparator.comparing(Combination::layout)
            .thenComparing(each -> each.activity() == Activity.BALANCE)
            .thenComparing(each -> each.activity() == Activity.MOVE);

    private final List<Combination> candidates;
    private final Random random;
    private final List<Combination> remaining = new ArrayList<>();
    private final Map<Enum<?>, Integer> drawn = new HashMap<>();

    CombinationDraw(List<Combination> candidates, Random random) {
        this.candidates = candidates;
        this.random = random;
    }

    /** Returns as many combinations as there are activities, or all candidates if they are fewer. */
    List<Combination> nextBatch() {
        List<Combination> batch = new ArrayList<>();
        while (batch.size() < Math.min(BATCH, candidates.size())) {
            batch.add(next());
        }
        batch.sort(BY_CLUSTER);
        return batch;
    }

    private Combination next() {
        if (remaining.isEmpty()) {
            remaining.addAll(candidates);
        }
        Collections.shuffle(remaining, random);
        Combination next = Collections.min(remaining, Comparator.comparingInt(this::repetitions));
        remaining.remove(next);
        next.values().forEach(value -> drawn.merge(value, 1, Integer::sum));
        return next;
    }

    private int repetitions(Combination combination) {
        return combination.values().stream()
                .mapToInt(value -> drawn.getOrDefault(value, 0))
                .sum();
    }
}
