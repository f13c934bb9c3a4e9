package kvstore.operator;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import kvstore.admin.cluster.LocalNode;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.net.Slots;
import kvstore.operator.Combination.Activity;
import kvstore.programs.Programs;
import kvstore.realworld.Totals;
import kvstore.repeat.Setting;

/** A small cluster that serves one {@link FaultTrial} after another, for as long as they pass and fit its layout. */
final class TrialCluster implements AutoCloseable {
    static final String BALANCE = "balance --shards 2 --yes";

    private static final String OPTIONS =
            " --cache-size=" + ColdData.CACHE_SIZE + " --compression=none --election-timeout=1s";

    private static final int REPLICAS = 3;
    private static final int MIN_NODES_TO_SHARD = 4;

    /** Each of these discards writes that an intact replica still has. */
    private static final Pattern LOSSY_ADVICE = Pattern.compile("kv restore|kv cluster recover|--without");

    private final StepLog story = new StepLog();
    private final Session session;
    private int trials;

    /** The voters of the Raft group that owns the {@link ColdData}. */
    record Group(String id, int leader, List<Integer> followers) {}

    TrialCluster(Path directory) throws IOException, InterruptedException {
        session = new Session(directory, story, new Totals(), new Random(Setting.seed()));
    }

    Session session() {
        return session;
    }

    StepLog story() {
        return story;
    }

    Machines machines() {
        if (session.machines().isEmpty()) {
            Programs.skip("the search for disk faults", "gcc cannot compile machine.c");
        }
        return session.machines().orElseThrow();
    }

    /** Returns whether {@link #prepareFor} can give this cluster the layout that a combination needs. */
    boolean fits(Combination combination) {
        int size = session.disks().members().size();
        boolean isMove = combination.activity() == Activity.MOVE;
        return session.disks().isDivided()
                ? combination.isSharded() && (!isMove || size == MIN_NODES_TO_SHARD)
                : combination.isSharded() || !isMove || size <= REPLICAS;
    }

    /** Starts, enlarges or shards the cluster as needed, and returns the number of the trial on this cluster. */
    int prepareFor(Combination combination) throws IOException, InterruptedException {
        boolean needsFour = combination.isSharded() || combination.activity() == Activity.BALANCE;
        int size = needsFour ? MIN_NODES_TO_SHARD : REPLICAS;
        if (session.disks().members().isEmpty()) {
            machines().unmapTables();
            require("start " + size + OPTIONS);
        }
        if (!session.disks().isDivided() && session.disks().members().size() < size) {
            require("add");
        }
        if (!session.disks().isDivided() && combination.isSharded()) {
            require(BALANCE);
        }
        new SuggestedCommands(session).followUntilAllIsWell();
        return ++trials;
    }

    /** Starts a new cluster, and shards it if requested. */
    void start(int size, boolean sharded, String... moreOptions) throws IOException, InterruptedException {
        machines().unmapTables();
        require(("start " + size + OPTIONS + " " + String.join(" ", moreOptions)).strip());
        if (sharded) {
            require(BALANCE);
        }
        new SuggestedCommands(session).followUntilAllIsWell();
    }

    /** Runs a {@code kv cluster} command that must succeed. */
    void require(String command) throws IOException, InterruptedException {
        Program.Ended ended = session.follow(Step.of(command));
        if (!ended.isDone()) {
            throw new AssertionError("P19: 'kv cluster " + command + "' had no reason to fail: " + ended);
        }
    }

    /** Waits until the group has a leader and no membership change in progress. */
    Group group() throws IOException, InterruptedException {
        Deadline deadline = Deadline.ofCommand();
        do {
            for (LocalNode node : session.cluster().nodes()) {
                Optional<Group> group = node.status().flatMap(TrialCluster::groupLedBy);
                if (group.isPresent()) {
                    return group.get();
                }
            }
        } while (deadline.pause());
        throw new AssertionError("P17: the cluster is healthy, but a group has no leader with two followers");
    }

    private static Optional<Group> groupLedBy(NodeStatus node) {
        int slot = Slots.of(ByteString.copyFromUtf8(ColdData.TAG));
        Optional<String> shard = node.getPlacement().getGroupsList().stream()
                .filter(placed -> placed.getFirstSlot() <= slot && slot < placed.getFirstSlot() + placed.getSlots())
                .map(PlacedGroup::getGroup)
                .findFirst();
        for (GroupStatus replica : node.getGroupsList()) {
            List<Integer> followers = new ArrayList<>();
            replica.getMembersList().stream()
                    .map(member -> member.getId())
                    .filter(id -> !id.equals(node.getNode())
                            && !replica.getSparesList().contains(id))
                    .sorted()
                    .forEach(id -> followers.add(numberOf(id)));
            if (shard.map(replica.getGroup()::equals).orElse(true)
                    && replica.getRole() == GroupStatus.Role.LEADER
                    && !replica.getChanging()
                    && followers.size() == REPLICAS - 1) {
                return Optional.of(new Group(replica.getGroup(), numberOf(node.getNode()), followers));
            }
        }
        return Optional.empty();
    }

    static int numberOf(String id) {
        return Integer.parseInt(NodeName.of(id).substring(1));
    }

    /** Returns the applied index of each replica of a group. */
    LongStream appliedIndexes(String group) throws IOException {
        return session.cluster().nodes().stream()
                .flatMap(node -> node.status().stream())
                .flatMap(status -> status.getGroupsList().stream())
                .filter(replica -> replica.getGroup().equals(group))
                .mapToLong(GroupStatus::getApplied);
    }

    String addressOf(int node) throws IOException {
        return session.cluster().find(node).orElseThrow().address();
    }

    /** Runs {@code kv cluster status}, and checks its advice and that of the nodes that have exited. */
    Program.Ended status() throws IOException, InterruptedException {
        Program.Ended status = session.program().run("cluster status", Deadline.ofCommand(), true);
        session.log("status → " + status);
        if (status.isInterrupted()) {
            throw new AssertionError("P19: 'kv cluster status' does not terminate");
        }
        requireSafeAdvice(status.err());
        for (String message : session.cluster().hosts().exitMessages().values()) {
            requireSafeAdvice(message);
        }
        return status;
    }

    private static void requireSafeAdvice(String message) {
        if (LOSSY_ADVICE.matcher(message).find()) {
            throw new AssertionError("P18: a replica is intact, but this advice loses writes: " + message.strip());
        }
    }

    @Override
    public void close() {
        session.close();
    }
}
