package kvstore.operator;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kvstore.repeat.Setting;

/** Generates the operator's next step at random. Sensible steps are more likely. */
final class RandomSteps {
    private static final int LONGEST_MILLIS = 3_000;
    private static final int MAX_NODES = 6;
    private static final int MAX_EXCHANGED = 3;
    private static final int MAX_DRAWS = 10_000;

    /** Suspend durations; clients are forgotten after ten minutes. */
    private static final List<Integer> SECONDS = List.of(10, 700, 40_000);

    private final Pattern allowed = Pattern.compile(Setting.ONLY_STEPS.text().orElse(".*"));
    private final Random random;
    private Step last = Step.of("status");

    RandomSteps(Random random) {
        this.random = random;
    }

    /** Returns a step that the cluster guarantees to survive; empty if {@link Setting#ONLY_STEPS} allows none. */
    Optional<Step> next(Session session) throws IOException {
        Set<Integer> running = session.cluster().hosts().processes().keySet();
        Set<Integer> awake = session.cluster().hosts().awake();
        for (int i = 0; i < MAX_DRAWS; i++) {
            Step next = draw(session.disks(), running, awake);
            if (allowed.matcher(next.toString()).matches() && session.disks().permits(next)) {
                return Optional.of(next);
            }
        }
        return Optional.empty();
    }

    private Step draw(DisksModel disks, Set<Integer> running, Set<Integer> awake) {
        if (last.isInterrupted() && random.nextInt(4) > 0) {
            last = Step.of(last.line()); // rerun the interrupted command, as the documentation advises
            return last;
        }
        List<Integer> members = List.copyOf(disks.members());
        int node = members.get(random.nextInt(members.size()));
        int other = members.get(random.nextInt(members.size()));
        List<String> choices = new ArrayList<>();
        add(choices, 2, "replace " + node);
        add(choices, 2, "remove " + node);
        add(choices, members.size() < MAX_NODES ? 3 : 0, "add");
        add(choices, disks.isDivided() || !disks.lost().isEmpty() ? 1 : members.size() > 3 ? 4 : 0, "balance");
        add(choices, 3, MachineFailures.LOSE + " " + node);
        add(choices, 3, "kill " + (random.nextBoolean() ? "leader" : node));
        add(choices, 1, "pause " + node);
        add(choices, node != other ? 1 : 0, "cut " + node + " " + other);
        add(choices, 2, MachineFailures.POWER_CUT + (random.nextBoolean() ? "" : " " + node));
        add(choices, 1, MachineFailures.SUSPEND + " " + node + " " + SECONDS.get(random.nextInt(SECONDS.size())));
        MachineFailures.ofDisks().forEach(accident -> add(choices, 1, accident + " " + node));
        add(choices, 1, MachineFailures.NEW_ADDRESS + " " + node);
        add(choices, 1, MachineFailures.CLONE + " " + node);
        add(choices, 12, Damage.random(node, random).line());
        add(choices, disks.damaged().isEmpty() ? 0 : 4, Step.READ);
        add(choices, disks.damaged().isEmpty() ? 0 : 12, Audit.VERB);
        add(choices, running.containsAll(members) ? 4 : 8, exchange(members, running));
        add(choices, node != other ? 12 : 0, splitOutage(node, other));
        add(choices, 1, "stop");
        add(choices, 1, "move-leader" + (random.nextBoolean() ? "" : " " + node));
        add(choices, 1, "check");
        add(choices, 1, "set disk-warn " + (1 + random.nextInt(2)) + "MB --yes");
        add(choices, 1, Step.MEND);
        add(choices, disks.hasCuts() ? 3 : 0, "heal");
        add(choices, running.size() < members.size() ? 4 : 0, "restart");
        add(choices, running.contains(node) ? 0 : 4, "restart " + node);
        add(choices, running.contains(node) && !awake.contains(node) ? 6 : 0, "resume " + node);
        add(choices, running.isEmpty() ? 20 : 0, "start");
        for (int gone : disks.lost()) {
            add(choices, 4, (random.nextInt(3) > 0 ? "replace " : "remove ") + gone);
        }
        String line = choices.get(random.nextInt(choices.size()));
        last = !Step.of(line).isCommand() || random.nextInt(5) > 0
                ? Step.of(line)
                : new Step(
                        line,
                        random.nextBoolean() ? Step.Ending.CTRL_C : Step.Ending.KILLED,
                        1 + random.nextInt(LONGEST_MILLIS));
        return last;
    }

    private static void add(List<String> choices, int times, String line) {
        for (int i = 0; i < times; i++) {
            choices.add(line);
        }
    }

    /** Leaves at least one node through which the successors can join, and prefers dead nodes. */
    private String exchange(List<Integer> members, Set<Integer> running) {
        List<Integer> candidates = new ArrayList<>(members);
        Collections.shuffle(candidates, random);
        if (random.nextBoolean()) {
            candidates.sort(Comparator.comparing(running::contains));
        }
        int count = Math.min(1 + random.nextInt(MAX_EXCHANGED), Math.max(1, members.size() - 1));
        return candidates.stream()
                .limit(count)
                .map(String::valueOf)
                .collect(Collectors.joining(" ", Exchange.VERB + " ", ""));
    }

    private String splitOutage(int node, int other) {
        List<String> outages = List.of(
                "kill " + node,
                "pause " + node,
                "cut " + node + " " + other,
                MachineFailures.LOSE + " " + node,
                MachineFailures.POWER_CUT + " " + node,
                MachineFailures.POWER_CUT);
        Step outage = Step.of(outages.get(random.nextInt(outages.size())));
        return new SplitOutage(1 + random.nextInt(SplitOutage.MAX_REPLICAS), outage).line();
    }
}
