package kvstore.naive.election;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import kvstore.naive.election.NaiveNode.Message;
import kvstore.naive.election.NaiveNode.Role;

/** The five runs of chapter 7.0, on three simulated nodes. A message arrives only when the run delivers it. */
final class Failures {
    private static final List<String> NAMES = List.of("n1", "n2", "n3");

    private record Envelope(String to, Message message) {}

    private final Map<String, NaiveNode> nodes = new TreeMap<>();
    private final Map<String, NaiveNode.Disk> disks = new TreeMap<>();
    private final List<Envelope> inFlight = new ArrayList<>();
    private final Random random = new Random(7);
    private final StringBuilder table = new StringBuilder(row("", NAMES));
    private List<String> shown = List.of();

    private Failures() {
        NAMES.forEach(this::start);
    }

    public static void main(String[] args) {
        System.out.println(run(String.join(" ", args)));
    }

    /** Returns the table of a run. Its last line names the leaders. */
    static String run(String name) {
        Failures run = new Failures();
        switch (name) {
            case "two-timeouts" -> run.twoTimeouts(false);
            case "failover" -> run.failover();
            case "old-leader" -> run.oldLeader();
            case "split-vote" -> run.splitVote();
            case "restart" -> run.twoTimeouts(true);
            default ->
                throw new IllegalArgumentException(
                        "name one of two-timeouts, failover, old-leader, split-vote and restart: run=" + name);
        }
        return run.table + "leaders: " + (run.leaders().isEmpty() ? "none" : String.join(" and ", run.leaders()));
    }

    private void twoTimeouts(boolean restartVoter) {
        timeOut("n1");
        timeOut("n2");
        exchange("n1", "n3");
        if (restartVoter) {
            start("n3");
            show("n3 restarts");
        }
        exchange("n2", "n3");
    }

    /** Returns the first leader, which has stopped. */
    private NaiveNode failover() {
        timeOut("n1");
        deliver("n1", "n2");
        exchange("n1", "n3");
        NaiveNode stopped = node("n1");
        nodes.remove("n1");
        show("n1 stops");
        timeOut("n2");
        exchange("n2", "n3");
        return stopped;
    }

    private void oldLeader() {
        nodes.put("n1", failover());
        inFlight.clear();
        show("n1 resumes");
        for (String node : List.of("n1", "n2")) {
            node(node).tick();
            NAMES.forEach(other -> deliver(node, other));
        }
    }

    /** All nodes start at the same moment, and each message takes one tick. */
    private void splitVote() {
        for (int tick = 1; tick <= 45 && leaders().isEmpty(); tick++) {
            List<Envelope> arriving = List.copyOf(inFlight);
            inFlight.clear();
            arriving.forEach(envelope -> node(envelope.to).receive(envelope.message));
            nodes.values().forEach(NaiveNode::tick);
            if (tick == 1 || !states().equals(shown)) {
                show("tick " + tick);
            }
        }
    }

    private void start(String name) {
        NaiveNode.Disk disk = disks.computeIfAbsent(name, _ -> new NaiveNode.Disk());
        nodes.put(
                name,
                new NaiveNode(
                        name,
                        disk,
                        random,
                        (to, message) -> NAMES.stream()
                                .filter(other -> to.equals(NaiveNode.OTHERS) ? !other.equals(name) : other.equals(to))
                                .forEach(other -> inFlight.add(new Envelope(other, message)))));
    }

    /** Lets time pass at one follower, until its timer expires. */
    private void timeOut(String name) {
        for (int i = 0; i < 2 * NaiveNode.TIMEOUT && node(name).role == Role.FOLLOWER; i++) {
            node(name).tick();
        }
        show(name + " times out");
    }

    private void exchange(String from, String to) {
        deliver(from, to);
        deliver(to, from);
    }

    private void deliver(String from, String to) {
        for (Envelope envelope : List.copyOf(inFlight)) {
            if (envelope.message.from().equals(from) && envelope.to.equals(to)) {
                inFlight.remove(envelope);
                node(to).receive(envelope.message);
                show(from + " > " + to + " " + envelope.message.kind());
            }
        }
    }

    private NaiveNode node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    private List<String> leaders() {
        return nodes.keySet().stream()
                .filter(name -> node(name).role == Role.LEADER)
                .toList();
    }

    private List<String> states() {
        return NAMES.stream()
                .map(name -> nodes.containsKey(name) ? describe(node(name)) : "-")
                .toList();
    }

    private static String describe(NaiveNode node) {
        return node.role.name().toLowerCase(Locale.ROOT)
                + (node.term == 0 ? "" : " t" + node.term)
                + (node.vote == null ? "" : " (" + node.vote + ")");
    }

    private void show(String step) {
        shown = states();
        table.append(row(step, shown));
    }

    private static String row(String step, List<String> cells) {
        String row = String.format(Locale.ROOT, "%-22s%-19s%-19s%s", step, cells.get(0), cells.get(1), cells.get(2));
        return row + "\n";
    }
}
