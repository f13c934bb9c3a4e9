package kvstore.raft.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.raft.sim.Step.Fate;
import kvstore.raft.sim.Step.Kind;
import kvstore.raft.store.NodeFactory;

/**
 * The text format of a run, with one step per line:
 *
 * <pre>
 * nodes n1 n2 n3 n4       all nodes; the default is n1 n2 n3
 * members n1 n2 n3        the initial voters; the default is all nodes
 * entries 1               the maximum per message; the default is 8
 * timeouts 17             the seed for election timeouts; by default all timeouts are equal
 * class a.b.Factory       the {@link NodeFactory} of the nodes; the default is the installed implementation
 * # a comment
 * n1 timeout              time passes until a timer fires at n1
 * n1 tick 3               three ticks pass at n1
 * n1 &gt; n2                 the oldest message from n1 to n2 arrives
 * n1 &gt; n2 #2 lost         the second-oldest is lost; or "twice": a duplicate stays in flight
 * c1 put x=1 at n1        also: c1 get x at n1, c1 delete x at n1
 * c1 again at n2          c1 retries its request
 * n1 crash                or "n1 crash after 2": it loses power two effects later
 * n1 disk full            the next save fails, and n1 stops
 * n1 repair               cancels both kinds of scheduled failure
 * n1 start
 * n1 snapshot             n1 compacts its log
 * n1 members n1 n2 n4     n1 is asked to change the members
 * cut n1 | n2 n3          or "cut n1 &gt; n2 n3": only messages from n1 are lost
 * heal
 * calm without n3         the last step: all faults end, n3 stays down, and a write must succeed
 * </pre>
 */
public final class RunText {
    private static final int ENTRIES = 8;

    private static final Pattern HEADER = Pattern.compile("(nodes|members|entries|timeouts|class) (.+)");
    private static final Pattern DELIVER = Pattern.compile("(n\\d) > (n\\d)(?: #(\\d{1,6}))?(?: (lost|twice))?");
    private static final Pattern NODE = Pattern.compile("(n\\d) (timeout|start|repair|snapshot|disk full|crash)");
    private static final Pattern NUMBERED = Pattern.compile("(n\\d) (tick|crash after)(?: (\\d{1,6}))?");
    private static final Pattern MEMBERS = Pattern.compile("(n\\d) members((?: n\\d)+)");
    private static final Pattern CALL =
            Pattern.compile("(c\\d) (?:(put) (\\w+)=(\\w+)|(get|delete) (\\w+)|(again)) at (n\\d)");
    private static final Pattern CUT = Pattern.compile("cut ((?:n\\d )+)([|>])((?: n\\d)+)");
    private static final Pattern CALM = Pattern.compile("calm(?: without((?: n\\d)+))?");

    private RunText() {}

    /**
     * Parses a run.
     *
     * @throws IllegalArgumentException if a line is not a valid step; the message identifies the line
     */
    public static Run parse(String text) {
        List<String> nodes = List.of("n1", "n2", "n3");
        List<String> members = List.of();
        int entries = ENTRIES;
        long timeouts = 0;
        NodeFactory factory = Setup.INSTALLED;
        List<Step> steps = new ArrayList<>();
        int number = 0;
        for (String raw : text.lines().toList()) {
            number++;
            String line = raw.strip().replaceAll("\\s+", " ");
            Matcher header = HEADER.matcher(line);
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            try {
                if (!header.matches()) {
                    steps.add(step(line));
                } else if (header.group(1).equals("nodes")) {
                    nodes = names(header.group(2));
                } else if (header.group(1).equals("members")) {
                    members = names(header.group(2));
                } else if (header.group(1).equals("entries")) {
                    entries = Math.max(1, Integer.parseInt(header.group(2)));
                } else if (header.group(1).equals("class")) {
                    factory = factory(header.group(2));
                } else {
                    timeouts = Long.parseLong(header.group(2));
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "line " + number + " of the run is no step: '" + line
                                + "'; steps are such as 'n1 timeout', 'n1 > n2' and 'c1 put x=1 at n1'",
                        e);
            }
        }
        return new Run(new Setup(nodes, members.isEmpty() ? nodes : members, entries, timeouts, factory), steps);
    }

    private static NodeFactory factory(String name) {
        try {
            return Class.forName(name, false, RunText.class.getClassLoader())
                    .asSubclass(NodeFactory.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException | ClassCastException e) {
            throw new IllegalArgumentException("no node factory: class=" + name, e);
        }
    }

    private static Step step(String line) {
        Matcher deliver = DELIVER.matcher(line);
        if (deliver.matches()) {
            int place = deliver.group(3) == null ? 1 : Integer.parseInt(deliver.group(3));
            Fate fate = deliver.group(4) == null
                    ? Fate.ARRIVES
                    : Fate.valueOf(deliver.group(4).toUpperCase(Locale.ROOT));
            return new Step.Deliver(deliver.group(1), deliver.group(2), place, fate, null);
        }
        Matcher node = NODE.matcher(line);
        if (node.matches()) {
            return ofNode(node.group(1), node.group(2));
        }
        Matcher numbered = NUMBERED.matcher(line);
        if (numbered.matches()) {
            int count = numbered.group(3) == null ? 1 : Integer.parseInt(numbered.group(3));
            return numbered.group(2).equals("tick")
                    ? new Step.Tick(numbered.group(1), count)
                    : new Step.Crash(numbered.group(1), count);
        }
        Matcher change = MEMBERS.matcher(line);
        if (change.matches()) {
            return new Step.Change(change.group(1), names(change.group(2)));
        }
        Matcher call = CALL.matcher(line);
        if (call.matches()) {
            return call(call);
        }
        return ofAll(line);
    }

    private static Step ofNode(String node, String what) {
        return switch (what) {
            case "timeout" -> new Step.Timeout(node);
            case "start" -> new Step.Start(node);
            case "repair" -> new Step.Repair(node);
            case "snapshot" -> new Step.Compact(node);
            case "crash" -> new Step.Crash(node, 0);
            default -> new Step.FullDisk(node);
        };
    }

    private static Step call(Matcher call) {
        String client = call.group(1);
        String node = call.group(8);
        if (call.group(7) != null) {
            return new Step.Again(client, node);
        }
        return call.group(2) != null
                ? new Step.Call(client, Kind.PUT, call.group(3), call.group(4), node)
                : new Step.Call(client, Kind.valueOf(call.group(5).toUpperCase(Locale.ROOT)), call.group(6), "", node);
    }

    private static Step ofAll(String line) {
        Matcher cut = CUT.matcher(line);
        if (cut.matches()) {
            return new Step.Cut(
                    names(cut.group(1)), names(cut.group(3)), cut.group(2).equals("|"));
        }
        Matcher calm = CALM.matcher(line);
        if (calm.matches()) {
            return new Step.Calm(calm.group(1) == null ? List.of() : names(calm.group(1)));
        }
        if (line.equals("heal")) {
            return new Step.Heal();
        }
        throw new IllegalArgumentException("no step: line=" + line);
    }

    private static List<String> names(String words) {
        List<String> names = Arrays.asList(words.strip().split(" ", -1));
        if (!names.stream().allMatch(name -> name.matches("n\\d"))) {
            throw new IllegalArgumentException("nodes are named n1 to n9: names=" + words);
        }
        return names;
    }

    /** Formats a run so that {@link #parse} reproduces it. */
    public static String of(Run run) {
        Setup setup = run.setup();
        StringBuilder text = new StringBuilder("nodes " + String.join(" ", setup.nodes()) + "\n");
        if (!setup.members().equals(setup.nodes())) {
            text.append("members ").append(String.join(" ", setup.members())).append('\n');
        }
        if (setup.entries() != ENTRIES) {
            text.append("entries ").append(setup.entries()).append('\n');
        }
        if (setup.timeouts() != 0) {
            text.append("timeouts ").append(setup.timeouts()).append('\n');
        }
        NodeFactory factory = setup.factory();
        if (factory != null && !factory.getClass().isSynthetic()) { // a lambda cannot be loaded by name
            text.append("class ").append(factory.getClass().getName()).append('\n');
        }
        run.steps().forEach(step -> text.append(of(step)).append('\n'));
        return text.toString();
    }

    /** Formats a step. */
    public static String of(Step step) {
        return switch (step) {
            case Step.Tick tick -> tick.node() + " tick" + (tick.count() == 1 ? "" : " " + tick.count());
            case Step.Timeout timeout -> timeout.node() + " timeout";
            case Step.Deliver deliver ->
                deliver.from() + " > " + deliver.to() + (deliver.place() == 1 ? "" : " #" + deliver.place())
                        + (deliver.fate() == Fate.ARRIVES ? "" : " " + word(deliver.fate()));
            case Step.Crash crash ->
                crash.node() + " crash" + (crash.effects() == 0 ? "" : " after " + crash.effects());
            case Step.FullDisk full -> full.node() + " disk full";
            case Step.Repair repair -> repair.node() + " repair";
            case Step.Start start -> start.node() + " start";
            case Step.Compact compact -> compact.node() + " snapshot";
            case Step.Change change -> change.node() + " members " + String.join(" ", change.voters());
            case Step.Cut cut ->
                "cut " + String.join(" ", cut.from()) + (cut.bothWays() ? " | " : " > ") + String.join(" ", cut.to());
            case Step.Call call -> {
                String what = call.kind() == Kind.PUT ? call.key() + "=" + call.value() : call.key();
                yield call.client() + " " + word(call.kind()) + " " + what + " at " + call.node();
            }
            case Step.Again again -> again.client() + " again at " + again.node();
            case Step.Calm calm -> calm.down().isEmpty() ? "calm" : "calm without " + String.join(" ", calm.down());
            case Step.Heal() -> "heal";
        };
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
