package kvstore.outages;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kvstore.admin.cluster.LocalNode;
import kvstore.nodes.ProcessCluster;

/** Outages in as quick a succession as a cluster can tolerate. Half hit the leader, and half another node. */
final class ShortOutages {
    private static final int LONGEST_BREAK_MILLIS = 300;
    private static final int SHORTEST_CUT_MILLIS = 300;

    private final ProcessCluster cluster;
    private final Random random;
    private final LockReports reports;
    private final List<Next> left = new ArrayList<>();
    private final Map<Outage, Integer> ofLeaders = new EnumMap<>(Outage.class);
    private final Map<Outage, Integer> ofFollowers = new EnumMap<>(Outage.class);

    private record Next(Outage outage, boolean ofLeader) {}

    ShortOutages(ProcessCluster cluster, Random random, LockReports reports) {
        this.cluster = cluster;
        this.random = random;
        this.reports = reports;
    }

    /** Returns a duration longer than the TTL of any lock. */
    static long longerThanALock(Random random) {
        long longest = LockProgram.LONGEST.toMillis();
        return longest + 1 + random.nextInt((int) longest / 4);
    }

    /** Injects one fault and ends it. */
    void next() throws IOException, InterruptedException {
        if (left.isEmpty()) {
            shuffleAll();
        }
        Next next = left.remove(0);
        Outage outage = next.outage();
        TimeUnit.MILLISECONDS.sleep(random.nextInt(LONGEST_BREAK_MILLIS));
        LocalNode leader = cluster.leader();
        List<LocalNode> others = cluster.othersThan(leader);
        LocalNode node = next.ofLeader() ? leader : others.get(random.nextInt(others.size()));
        reports.add("%s %s, %s".formatted(outage, node.name(), next.ofLeader() ? "leader" : "follower"));
        outage.begin(cluster, node);
        try {
            TimeUnit.MILLISECONDS.sleep(millis(outage));
        } finally {
            outage.end(cluster, node);
        }
        (next.ofLeader() ? ofLeaders : ofFollowers).merge(outage, 1, Integer::sum);
    }

    /** Schedules equal numbers of kills, pauses and partitions, counting both kinds of partition together. */
    private void shuffleAll() {
        for (Outage outage : Outage.possibleIn(cluster)) {
            for (int i = Outage.OF_PROCESSES.contains(outage) ? 2 : 1; i > 0; i--) {
                left.add(new Next(outage, true));
                left.add(new Next(outage, false));
            }
        }
        Collections.shuffle(left, random);
    }

    private long millis(Outage outage) {
        return switch (outage) {
            case KILLED -> 0; // the restart itself is a long enough outage
            case PAUSED -> longerThanALock(random);
            case CUT_OFF, HALF_CUT_OFF -> SHORTEST_CUT_MILLIS + random.nextInt((int) LockProgram.LONGEST.toMillis());
        };
    }

    int count() {
        return Stream.concat(ofLeaders.values().stream(), ofFollowers.values().stream())
                .mapToInt(Integer::intValue)
                .sum();
    }

    @Override
    public String toString() {
        return "%d outages: leaders %s, followers %s".formatted(count(), ofLeaders, ofFollowers);
    }
}
