package kvstore.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.corruption.FileDamage;
import kvstore.corruption.NodeFile;
import kvstore.net.KvClient;
import kvstore.operator.DiskRule.Call;
import kvstore.operator.DiskRule.Effect;
import kvstore.waiting.Overload;

/**
 * Runs one {@link Scenario}, in which two nodes are faulty, on a new cluster. Afterwards it follows the advice of the
 * status, and throws {@link AssertionError} unless the cluster becomes healthy with every acknowledged write.
 */
final class DoubleFaultTrial {
    /** Allows for the detection of a hang, and for the 30 seconds after which a move gets another target. */
    private static final int REBUILD_MILLIS = 120_000;

    /** The time for which a promotion that stops the cluster is awaited. */
    private static final int PROMOTION_MILLIS = 15_000;

    private static final Pattern REMOVAL = Pattern.compile("'kv cluster (remove n\\d+)'");
    private static final Pattern WATERMARK = Pattern.compile("entry (\\d+)");

    private final TrialCluster cluster;
    private final Session session;
    private final Random random;
    private final Entries entries = Entries.small("entry");

    enum Scenario {
        /** A voter dies while the learner's disk hangs. */
        HUNG_LEARNER,
        /** A shard is rebuilt while the disk of a possible target hangs. */
        HUNG_TARGET,
        /** The leader's disk hangs while an operator changes a setting, and then chooses the next leader. */
        HUNG_LEADER,
        /** All nodes crash, and only the one with the oldest store and the shortest log can open its store. */
        TWO_DAMAGED_STORES
    }

    DoubleFaultTrial(TrialCluster cluster, Random random) {
        this.cluster = cluster;
        this.session = cluster.session();
        this.random = random;
    }

    void run(Scenario scenario) throws IOException, InterruptedException {
        try {
            switch (scenario) {
                case HUNG_LEARNER -> killVoterBesideAHungLearner();
                case HUNG_TARGET -> rebuildBesideAHungTarget();
                case HUNG_LEADER -> administerBesideAHungLeader();
                case TWO_DAMAGED_STORES -> crashWithTwoDamagedStores();
            }
            var _ = cluster.status(); // rejects advice that loses writes
            new SuggestedCommands(session).followUntilAllIsWell();
            try (KvClient client = connect()) {
                entries.read(client, Availability.RECOVERY_MILLIS);
            }
            Audit.perform(session);
        } catch (AssertionError | IOException | IllegalStateException e) {
            session.keepEvidence();
            throw e;
        }
    }

    private void killVoterBesideAHungLearner() throws IOException, InterruptedException {
        cluster.start(3, false);
        cluster.require("add"); // the first nodes would all be voters
        TrialCluster.Group group = cluster.group();
        int learner = oneOf(nodesOutside(group));
        int dead = oneOf(votersOf(group));
        boolean byAdvice = random.nextBoolean();
        setRebuildAfter(byAdvice ? "off" : "1s");
        try (DiskRule hang = hang(learner, "*")) {
            writeEntries();
            require(hang::wasHit, "the learner stores no entry");
            if (random.nextBoolean()) {
                require(() -> !cluster.status().isDone(), "the status does not report the hang");
            }
            cluster.require("kill " + dead);
            Deadline promotion = Deadline.after(PROMOTION_MILLIS);
            while (!promotion.hasPassed()) {
                writeEntries();
                Matcher removal = REMOVAL.matcher(cluster.status().err());
                if (byAdvice && removal.find()) {
                    var _ = session.follow(Step.of(removal.group(1)));
                }
            }
            writeEntries();
        }
    }

    /** Of five nodes, one has both shards. The faulty nodes each have one, so that all groups keep their quorum. */
    private void rebuildBesideAHungTarget() throws IOException, InterruptedException {
        cluster.start(5, true);
        writeEntries();
        TrialCluster.Group group = cluster.group();
        List<Integer> targets = nodesOutside(group);
        List<Integer> voters = votersOf(group);
        shards().stream()
                .filter(shard -> !shard.getGroup().equals(group.id()))
                .forEach(other -> voters.removeAll(nodesOf(other)));
        int dead = oneOf(voters);
        int hung = oneOf(targets);
        try (DiskRule hang = hang(hung, random.nextBoolean() ? "*" : "*/copy.part")) {
            setRebuildAfter("1s");
            cluster.require("kill " + dead);
            int healthy = targets.get(1 - targets.indexOf(hung));
            require(
                    () -> statusOf(healthy).getGroupsList().stream()
                            .anyMatch(replica -> replica.getGroup().equals(group.id()) && !replica.getWithoutLog()),
                    "the shard is not rebuilt on the healthy n" + healthy);
            session.log("the shard is rebuilt; the hang was met: " + hang.wasHit());
            writeEntries();
        }
        setRebuildAfter("default");
    }

    /** The commands ask the first node, which cannot learn of the next leader. */
    private void administerBesideAHungLeader() throws IOException, InterruptedException {
        cluster.start(3, false);
        if (cluster.group().leader() != 1) {
            cluster.require("move-leader 1");
        }
        cluster.require("set format hold");
        try (DiskRule hang = hang(1, "*")) {
            setRebuildAfter("1h");
            require(hang::wasHit, "the leader stores no entry");
            cluster.require("set format auto");
            cluster.require("move-leader " + (2 + random.nextInt(2)));
            writeEntries();
        }
    }

    private void crashWithTwoDamagedStores() throws IOException, InterruptedException {
        cluster.start(3, false, "--memtable-size=200MB"); // so large that the values cause no idle flush
        List<Integer> damaged = votersOf(cluster.group());
        Collections.shuffle(damaged, random);
        int intact = damaged.removeFirst();
        try (KvClient client = connect()) {
            byte[] value = new byte[200_000];
            random.nextBytes(value);
            for (int i = 0; i < 45; i++) { // two segments of the log, and less than a memtable
                client.put(new byte[] {1}, value);
            }
        }
        writeEntries();
        long applied = cluster.appliedIndexes(cluster.group().id()).max().orElseThrow();
        for (int node : damaged) {
            session.flush(node);
            require(() -> filesOf(node, NodeFile.CLOSED_SEGMENT).size() < 2, "n" + node + " does not purge its log");
        }
        require(() -> watermarkOf(intact) >= applied, "the watermark does not rise");
        cluster.require("kill " + intact);
        if (filesOf(intact, NodeFile.CLOSED_SEGMENT).size() < 2) {
            throw new AssertionError("n" + intact + " has flushed, so its store is not older than the others' logs");
        }
        writeEntries();
        for (int node : damaged) {
            cluster.require("kill " + node);
        }
        for (int node : damaged) {
            FileDamage how = random.nextBoolean() ? FileDamage.FLIP : FileDamage.ZERO;
            new Damage(node, NodeFile.MANIFEST, how, random.nextInt(10_000)).inject(session);
            // Damage to the last record alone is a torn tail, with which the store opens.
            try (FileChannel manifest =
                    FileChannel.open(filesOf(node, NodeFile.MANIFEST).get(0), WRITE)) {
                manifest.write(ByteBuffer.wrap("corrupt".getBytes(UTF_8)), 20);
            }
        }
        var _ = session.follow(Step.of("start"));
    }

    private long watermarkOf(int node) throws IOException {
        Matcher entry = WATERMARK.matcher(
                Files.readString(filesOf(node, NodeFile.WATERMARK).get(0)));
        return entry.find() ? Long.parseLong(entry.group(1)) : -1;
    }

    private List<Path> filesOf(int node, NodeFile kind) {
        return kind.in(session.cluster().hosts().directory(node));
    }

    private DiskRule hang(int node, String files) throws IOException {
        session.log("the fsyncs of " + files + " hang on n" + node);
        return cluster.machines().onCalls(node, Call.FSYNC, files, Effect.HANG);
    }

    private void setRebuildAfter(String value) throws IOException, InterruptedException {
        cluster.require("set rebuild-after " + value);
    }

    private void writeEntries() throws IOException, InterruptedException {
        Overload overload = new Overload();
        while (true) {
            try (KvClient client = connect()) {
                entries.write(client, Availability.RECOVERY_MILLIS);
                return;
            } catch (IOException e) {
                if (!overload.allowsRetry()) {
                    throw new AssertionError("P17: a quorum is healthy, but " + e.getMessage(), e);
                }
            }
        }
    }

    private KvClient connect() throws IOException {
        return Availability.connect(session.addresses(), Availability.RECOVERY_MILLIS);
    }

    private NodeStatus statusOf(int node) throws IOException {
        return session.cluster().find(node).orElseThrow().status().orElse(NodeStatus.getDefaultInstance());
    }

    private List<PlacedGroup> shards() throws IOException, InterruptedException {
        return statusOf(cluster.group().leader()).getPlacement().getGroupsList();
    }

    private static List<Integer> nodesOf(PlacedGroup shard) {
        return shard.getNodesList().stream().map(TrialCluster::numberOf).toList();
    }

    private static List<Integer> votersOf(TrialCluster.Group group) {
        List<Integer> voters = new ArrayList<>(group.followers());
        voters.add(group.leader());
        return voters;
    }

    private List<Integer> nodesOutside(TrialCluster.Group group) {
        Set<Integer> others = new TreeSet<>(session.disks().members());
        votersOf(group).forEach(others::remove);
        return List.copyOf(others);
    }

    private int oneOf(List<Integer> nodes) {
        return nodes.get(random.nextInt(nodes.size()));
    }

    private static void require(Deadline.Condition condition, String otherwise)
            throws IOException, InterruptedException {
        Deadline deadline = Deadline.renewable(REBUILD_MILLIS);
        if (!deadline.await(condition)) {
            throw new AssertionError("P17: after " + deadline + ", " + otherwise);
        }
    }
}
