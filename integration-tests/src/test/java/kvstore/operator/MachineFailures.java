package kvstore.operator;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import kvstore.nodes.ProcessCluster;

/** Injects machine failures. Without {@link Machines}, only process-level failures are available. */
final class MachineFailures {
    /** A machine is lost permanently, with its disk. */
    static final String LOSE = "lose";

    /** One node or all nodes lose power; data that was not fsynced may be lost. */
    static final String POWER_CUT = "power-cut";

    /** A machine is suspended for a number of seconds. */
    static final String SUSPEND = "suspend";

    /** A machine is switched off and returns at another address. */
    static final String NEW_ADDRESS = "new-address";

    /** A clone of a machine is started next to the original. */
    static final String CLONE = "clone";

    /** Each fsync takes longer than the election timeout. */
    static final String SLOW_DISK = "slow-disk";

    private static final Map<String, Machines.Trouble> TROUBLES = Map.of(
            SLOW_DISK,
            Machines.Trouble.SLOW,
            "full-disk",
            Machines.Trouble.FULL,
            "failing-disk",
            Machines.Trouble.FAILING);

    /** The time within which a node writes and detects the failure. A sharded node checks for 20 seconds. */
    private static final int MAX_SECONDS = 60;

    private static final long MAX_NANOS_OF_A_WRITE = TimeUnit.SECONDS.toNanos(1);

    private final ProcessCluster nodes;
    private final Optional<Machines> machines;
    private final Random random;

    /** The node whose disk fails now. */
    private Optional<ProcessHandle> troubled = Optional.empty();

    private int count;

    MachineFailures(ProcessCluster nodes, Optional<Machines> machines, Random random) {
        this.nodes = nodes;
        this.machines = machines;
        this.random = random;
    }

    static boolean isOne(Step step) {
        return Set.of(LOSE, POWER_CUT, SUSPEND, NEW_ADDRESS, CLONE).contains(step.verb())
                || TROUBLES.containsKey(step.verb());
    }

    static List<String> ofDisks() {
        return List.copyOf(TROUBLES.keySet());
    }

    /** Returns the name under which this kind of accident is counted. */
    String kind(Step accident) {
        return switch (accident.verb()) {
            case LOSE -> "machines lost";
            case POWER_CUT -> "kills of nodes";
            case NEW_ADDRESS -> "new addresses";
            default -> accident.verb().replace('-', ' ') + "s";
        };
    }

    /** Returns the number of nodes that the last accident hit. */
    int count() {
        return count;
    }

    /** Starts a disk fault on a node, and returns whether it lasts until {@link #happens}. */
    boolean begins(Step accident) throws IOException {
        Machines.Trouble trouble = TROUBLES.get(accident.verb());
        if (trouble == null || machines.isEmpty() || !nodes.hosts().awake().contains(accident.node())) {
            return false;
        }
        troubled = Optional.ofNullable(nodes.hosts().processes().get(accident.node()));
        machines.get().begin(trouble, accident.node());
        return true;
    }

    /** Performs the accident, or ends it, and returns the outcome. */
    String happens(Step accident) throws IOException, InterruptedException {
        int node = accident.node();
        count = 1;
        return switch (accident.verb()) {
            case LOSE -> {
                nodes.hosts().lose(node);
                yield "its process is killed, and its directory deleted";
            }
            case NEW_ADDRESS -> "its process is killed, and will be at " + nodes.move(node);
            case POWER_CUT -> {
                awaitUnsynced(node);
                Set<Integer> killed = nodes.hosts().kill(node);
                count = killed.size();
                int pages = 0;
                for (int each : killed) {
                    pages += machines.isPresent() ? machines.get().losePages(each, random) : 0;
                }
                yield "nodes " + killed + " are killed, and " + pages + " pages of their logs are missing";
            }
            case SUSPEND -> {
                if (machines.isPresent()) {
                    machines.get()
                            .suspended(node, Long.parseLong(accident.words().get(2)));
                }
                yield "";
            }
            default -> endOfTrouble(Objects.requireNonNull(TROUBLES.get(accident.verb())), node);
        };
    }

    /** Slows down fsyncs so that a power cut finds unsynced data. */
    private void awaitUnsynced(int node) throws IOException, InterruptedException {
        if (machines.isEmpty()) {
            return;
        }
        Set<Integer> hit = node == 0 ? nodes.hosts().awake() : Set.of(node);
        for (int each : hit) {
            machines.get().begin(Machines.Trouble.SLOW, each);
        }
        long started = System.nanoTime();
        boolean found = false;
        while (!found && System.nanoTime() - started < MAX_NANOS_OF_A_WRITE) {
            TimeUnit.MILLISECONDS.sleep(5);
            for (int each : hit) {
                found |= machines.get().hasUnsynced(each);
            }
        }
        for (int each : hit) {
            machines.get()
                    .end(Machines.Trouble.SLOW, each); // nodes sleeping in an fsync stay there until they are killed
        }
    }

    /** Checks that a node whose disk rejects writes exits, then repairs the disk. */
    private String endOfTrouble(Machines.Trouble trouble, int node) throws IOException, InterruptedException {
        if (troubled.isEmpty()) {
            count = 0;
            return "nothing, because it does not run";
        }
        ProcessHandle process = troubled.get();
        troubled = Optional.empty();
        boolean mustEnd = trouble != Machines.Trouble.SLOW;
        long started = System.nanoTime();
        while (mustEnd && process.isAlive() && System.nanoTime() - started < TimeUnit.SECONDS.toNanos(MAX_SECONDS)) {
            TimeUnit.MILLISECONDS.sleep(5);
        }
        machines.orElseThrow().end(trouble, node);
        return process.isAlive() ? "it goes on" : "it has ended";
    }
}
