package kvstore.operator;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import kvstore.KeyRange;
import kvstore.corruption.NodeFile;
import kvstore.net.KvClient;
import kvstore.operator.Combination.Activity;
import kvstore.operator.Combination.Place;
import kvstore.operator.Combination.Role;
import kvstore.operator.DiskRule.Call;
import kvstore.operator.DiskRule.Effect;
import org.jspecify.annotations.Nullable;

/**
 * Injects the fault of a {@link Combination} during its activity. The timing follows the nodes' system calls and files
 * instead of delays, so that the two overlap on a machine of any speed.
 */
final class FaultInjection implements Closeable {
    private static final Duration SHORT_TTL = Duration.ofSeconds(4);
    private static final Duration LONG_TTL = Duration.ofDays(1);

    /** The time that a node gets to meet the fault by itself, after the activity. */
    private static final int MEETING_MILLIS = 1_500;

    /** Allows for a source that hangs until the repair's timeout of 30 seconds, and for the backoff after it. */
    private static final int REPAIR_MILLIS = 90_000;

    /** The directory in which the source of a snapshot takes its checkpoint. */
    private static final String CHECKPOINT = "*/copy-*";

    private static final String RECEIVED_SNAPSHOT = "copy.part";

    private final TrialCluster cluster;
    private final Session session;
    private final Combination combination;
    private final ColdData data;
    private final Random random;
    private final KvClient client;
    private final Deadline expiry;
    private final TrialCluster.Group group;
    private final int node;

    /** A follower other than the faulty node. */
    private final int other;

    private @Nullable DiskFault fault;
    private Optional<FileByte> corruption = Optional.empty();
    private Optional<ConcurrentCommand> command = Optional.empty();

    /** Stores the data in tables, and chooses the faulty node. The caller closes the client. */
    FaultInjection(TrialCluster cluster, Combination combination, ColdData data, KvClient client, Random random)
            throws IOException, InterruptedException {
        this.cluster = cluster;
        this.session = cluster.session();
        this.combination = combination;
        this.data = data;
        this.client = client;
        this.random = random;
        expiry = storeData();
        group = cluster.group();
        int follower = random.nextInt(2);
        node = combination.role() == Role.LEADER
                ? group.leader()
                : group.followers().get(follower);
        other = group.followers().get(1 - follower);
    }

    /** Returns when the keys with a TTL expire. The TTL is doubled until enough of it is left after the compactions. */
    private Deadline storeData() throws IOException, InterruptedException {
        Duration ttl = combination.activity() == Activity.EXPIRY ? SHORT_TTL : LONG_TTL;
        for (; ; ttl = ttl.multipliedBy(2)) {
            Deadline expires = Deadline.after(ttl.toMillis());
            data.write(client, ttl);
            awaitApplied();
            for (int each : session.cluster().hosts().awake()) {
                try (KvClient local = KvClient.connect(cluster.addressOf(each))) {
                    local.flush();
                    local.compact(KeyRange.all()); // otherwise a compaction might soon delete the faulty table
                }
            }
            data.writeLogMarker(client);
            awaitApplied();
            if (expires.remainingMillis() > ttl.toMillis() / 3) {
                return expires;
            }
        }
    }

    private void awaitApplied() throws IOException, InterruptedException {
        String id = cluster.group().id();
        long committed = cluster.appliedIndexes(id).max().orElseThrow();
        require(() -> cluster.appliedIndexes(id).allMatch(applied -> applied >= committed), "a replica lags behind");
    }

    int node() {
        return node;
    }

    DiskFault fault() {
        return Objects.requireNonNull(fault);
    }

    Optional<ConcurrentCommand> command() {
        return command;
    }

    /** Injects the fault and starts the activity. Returns when the node has met the fault, or the activity is over. */
    void begin() throws IOException, InterruptedException {
        session.log(group + "; the faulty node is n" + node);
        session.record(Step.of(Damage.VERB + " " + node));
        switch (combination.activity()) {
            case IDLE -> inject();
            case CONDITIONAL_WRITES -> {
                inject();
                var _ = client.updateAsync(ColdData.conditionalOn(ColdData.FAULTY));
            }
            case EXPIRY -> {
                inject();
                var _ = Deadline.ofCommand().await(expiry::hasPassed);
            }
            case MOVE -> injectDuring(combination.isSharded() ? removal() : "add");
            case BALANCE -> injectDuring(TrialCluster.BALANCE);
            case REPAIR_SOURCE -> injectIntoSource();
            case REPAIR_TARGET -> injectIntoTarget();
        }
        var _ = Deadline.after(MEETING_MILLIS).await(fault()::isMet);
    }

    private String removal() {
        session.disks().beginExchange(other, other); // the node exits when it has been removed
        return "remove " + other;
    }

    /** The load would meet a fault of log writes at once, so that fault waits until the command creates a replica. */
    private void injectDuring(String line) throws IOException, InterruptedException {
        long before = replicas();
        if (!combination.fault().affectsWrites() || affectsTableWrites()) {
            inject();
        }
        ConcurrentCommand running = new ConcurrentCommand(session, line);
        command = Optional.of(running);
        if (fault == null) {
            require(() -> replicas() > before || running.hasEnded(), "'" + line + "' creates no replica");
            inject();
        }
        require(() -> fault().isMet() || running.hasEnded(), "'" + line + "' does not terminate");
    }

    private long replicas() throws IOException {
        return session.cluster().hosts().directories().stream()
                .mapToLong(each -> NodeFile.WATERMARK
                        .in(session.cluster().hosts().directory(each))
                        .size())
                .sum();
    }

    /** The other nodes refuse to be the source until the faulty node has been chosen. */
    private void injectIntoSource() throws IOException, InterruptedException {
        List<DiskRule> rules = new ArrayList<>();
        try {
            for (int each : session.cluster().hosts().awake()) {
                if (each != node) {
                    rules.add(cluster.machines().onCalls(each, Call.MKDIR, CHECKPOINT, Effect.FAIL));
                }
            }
            DiskRule pause = cluster.machines().onCalls(node, Call.MKDIR, CHECKPOINT, Effect.HANG);
            rules.add(pause);
            injectDuringRepairOf(other, pause);
        } finally {
            rules.forEach(DiskRule::close);
        }
        Path target = session.cluster().hosts().directory(other);
        if (!Deadline.renewable(REPAIR_MILLIS)
                .await(() -> !corruption.orElseThrow().isUsedIn(target))) {
            throw new AssertionError("P17: n" + other + " is not repaired, although an intact replica is healthy");
        }
        session.log("n" + other + " is repaired");
    }

    /** A read fault in a table affects the received snapshot, before the node verifies it. */
    private void injectIntoTarget() throws IOException, InterruptedException {
        try (DiskRule pause = cluster.machines().onCalls(node, Call.FSYNC, "*/" + RECEIVED_SNAPSHOT, Effect.HANG)) {
            injectDuringRepairOf(node, pause);
        }
    }

    /** @param pause holds the repair at the point where the fault is injected, unless it affects table writes */
    private void injectDuringRepairOf(int target, DiskRule pause) throws IOException, InterruptedException {
        if (affectsTableWrites()) {
            inject();
        }
        FileByte place = find(tablesOf(target), data.markerOf(ColdData.REPAIRED), Place.DATA);
        corruption = Optional.of(place);
        place.flip(random);
        session.record(Step.of(Damage.VERB + " " + target));
        session.log("n" + target + " needs a repair, because of a flipped bit at " + place);
        var _ = client.updateAsync(ColdData.conditionalOn(ColdData.REPAIRED));
        require(
                () -> pause.wasHit() || (fault != null && fault.isMet()),
                "the repair of n" + target + " does not begin");
        if (fault == null) {
            inject();
        }
    }

    private boolean affectsTableWrites() {
        return combination.fault().affectsWrites() && combination.place() != Place.LOG;
    }

    private void inject() throws IOException {
        if (combination.fault().affectsWrites()) {
            fault = DiskFault.ofWrites(combination, cluster.machines(), node);
        } else {
            FileByte place = find(candidateFiles(), data.markerOf(combination.place()), combination.place());
            fault = DiskFault.ofReads(combination, cluster.machines(), node, place, random);
        }
        session.log("n" + node + " has the fault " + fault);
    }

    private List<Path> candidateFiles() throws IOException {
        if (combination.place() == Place.LOG) {
            return Stream.concat(filesOf(node, NodeFile.OPEN_SEGMENT), filesOf(node, NodeFile.CLOSED_SEGMENT))
                    .toList();
        }
        if (combination.activity() != Activity.REPAIR_TARGET) {
            return tablesOf(node);
        }
        try (Stream<Path> received =
                Files.list(directoryOf(node).resolve("data").resolve(RECEIVED_SNAPSHOT))) {
            return received.filter(file -> file.toString().endsWith(".db")).toList();
        }
    }

    private List<Path> tablesOf(int owner) {
        return filesOf(owner, NodeFile.TABLE).toList();
    }

    private Stream<Path> filesOf(int owner, NodeFile kind) {
        return kind.in(session.cluster().hosts().directory(owner)).stream()
                .filter(file -> file.startsWith(directoryOf(owner)));
    }

    private Path directoryOf(int owner) {
        return session.cluster().hosts().directory(owner).resolve(group.id());
    }

    private FileByte find(List<Path> files, String marker, Place place) throws IOException {
        return FileByte.find(files, marker, place, random)
                .orElseThrow(() -> new IllegalStateException("no file has the marker: files=" + files));
    }

    private static void require(Deadline.Condition condition, String otherwise)
            throws IOException, InterruptedException {
        Deadline deadline = Deadline.ofCommand();
        if (!deadline.await(condition)) {
            throw new AssertionError("P17: after " + deadline + ", " + otherwise);
        }
    }

    @Override
    public void close() throws IOException {
        command.ifPresent(ConcurrentCommand::close);
        if (fault != null) {
            fault.close();
        }
        if (corruption.isPresent()) {
            corruption.get().close();
        }
    }
}
