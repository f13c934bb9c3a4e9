package kvstore.outages;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import kvstore.admin.cluster.LocalNode;
import kvstore.nodes.ProcessCluster;

/** A random sequence of outages. */
final class Outages {
    private final ProcessCluster cluster;
    private final Random random;
    private final List<Outage> left = new ArrayList<>();
    private final Map<Outage, Integer> done = new EnumMap<>(Outage.class);

    Outages(ProcessCluster cluster, Random random) {
        this.cluster = cluster;
        this.random = random;
    }

    /** Clients whose progress can be observed. */
    @FunctionalInterface
    interface Clients {
        /** Returns when some more of their requests were answered. */
        void awaitAnswers() throws IOException, InterruptedException;

        /** Returns clients that have made progress when both sets have. */
        default Clients and(Clients others) {
            return () -> {
                awaitAnswers();
                others.awaitAnswers();
            };
        }
    }

    /** Injects a fault into a node, usually the leader, until the clients make progress without it. */
    void next(Clients clients) throws IOException, InterruptedException {
        if (left.isEmpty()) {
            left.addAll(Outage.possibleIn(cluster));
            Collections.shuffle(left, random);
        }
        Outage outage = left.remove(0);
        LocalNode node = random.nextInt(4) > 0
                ? cluster.leader()
                : cluster.nodes().get(random.nextInt(cluster.nodes().size()));
        outage.begin(cluster, node);
        try {
            awaitAnswers(clients);
        } finally {
            outage.end(cluster, node);
        }
        awaitAnswers(clients);
        done.merge(outage, 1, Integer::sum);
    }

    private void awaitAnswers(Clients clients) throws IOException, InterruptedException {
        try {
            clients.awaitAnswers();
        } catch (AssertionError | IOException e) {
            throw cluster.explained(e);
        }
    }

    /** Returns the outage counts. */
    @Override
    public String toString() {
        return "outages " + done;
    }
}
