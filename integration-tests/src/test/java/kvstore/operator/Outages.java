package kvstore.operator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** A sequence of non-overlapping faults in a three-node cluster. */
final class Outages {
    private static final int NODES = 3;

    private final Random random;
    private final List<List<Step>> all = new ArrayList<>();

    Outages(Random random) {
        this.random = random;
    }

    /**
     * Adds the steps a number of times, with a random node in place of {@code #} and a different one in place of {@code
     * ##}.
     */
    Outages add(int times, String steps) {
        for (int i = 0; i < times; i++) {
            int node = 1 + random.nextInt(NODES);
            String other = Integer.toString(node % NODES + 1);
            all.add(Step.parse(steps.replace("##", other).replace("#", Integer.toString(node))));
        }
        return this;
    }

    /** Shuffles the outages and distributes them over the given number of new clusters. */
    List<List<Step>> stepsFor(int clusters) {
        Collections.shuffle(all, random);
        List<List<Step>> steps = new ArrayList<>();
        for (int cluster = 0; cluster < clusters; cluster++) {
            steps.add(new ArrayList<>(List.of(Step.of("start " + NODES))));
        }
        for (int i = 0; i < all.size(); i++) {
            steps.get(i % clusters).addAll(all.get(i));
        }
        return steps;
    }
}
