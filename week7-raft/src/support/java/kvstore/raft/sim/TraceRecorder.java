package kvstore.raft.sim;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.raft.Effect;
import kvstore.raft.Entry;
import kvstore.raft.Log;
import kvstore.raft.Message;
import kvstore.raft.Rule;
import kvstore.raft.Snapshot;
import kvstore.raft.Status;
import kvstore.raft.Stored;
import kvstore.raft.sim.Replayer.Played;
import kvstore.raft.sim.Step.Deliver;
import kvstore.raft.trace.RunTrace;
import kvstore.raft.trace.RunTrace.Box;
import kvstore.raft.trace.RunTrace.Frame;
import kvstore.raft.trace.RunTrace.Node;

/** Replays a run and records a trace with one frame per step. */
final class TraceRecorder {
    private final SimulatedCluster world;
    private final boolean hasDetails;
    private final Set<Rule> rules = EnumSet.noneOf(Rule.class);
    private final List<Frame> frames = new ArrayList<>();

    private TraceRecorder(SimulatedCluster world, boolean hasDetails) {
        this.world = world;
        this.hasDetails = hasDetails;
    }

    /** Traces a run, with the details of its messages if it has failed. */
    static RunTrace trace(Played played) {
        return trace(played.taken(), played.failure().isPresent());
    }

    /** @param hasDetails whether to fill in {@link Frame#details} */
    static RunTrace trace(Run run, boolean hasDetails) {
        TraceRecorder recorder = new TraceRecorder(new SimulatedCluster(run.setup()), hasDetails);
        recorder.world.watch(recorder::note);
        recorder.take("", "", "");
        for (Step step : run.steps()) {
            recorder.take(step);
        }
        return new RunTrace(RunText.of(run), run.setup().nodes(), recorder.frames);
    }

    private void note(Effect effect) {
        if (effect instanceof Effect.Because because) {
            rules.add(because.rule());
        }
    }

    private void take(Step step) {
        String text = RunText.of(step);
        switch (step) {
            case Deliver deliver -> takeDelivery(deliver, text);
            case Step.Calm(List<String> nodes) -> {
                world.step(step);
                String stay = nodes.size() == 1 ? " stays down" : " stay down";
                String down = nodes.isEmpty() ? "" : ", but " + String.join(" ", nodes) + stay;
                take(text, "", "all faults end" + down);
            }
            default -> { // any other step is drawn as its text
                if (world.step(step)) {
                    String node = text.replaceFirst("^c\\d .* at (n\\d)$", "$1").replaceFirst("^(n\\d) .*$", "$1");
                    boolean one = node.length() == 2;
                    take(text, one ? node : "", one ? text.replaceFirst("^n\\d | at n\\d$", "") : text);
                }
            }
        }
    }

    private void takeDelivery(Deliver deliver, String text) {
        int place = world.network().find(deliver);
        if (place >= 0) {
            Message message =
                    world.network().inFlight(deliver.from(), deliver.to()).get(place).message;
            String details = hasDetails ? details(message, deliver.to()) : "";
            world.step(deliver);
            take(text, deliver.from(), deliver.to(), label(message), details, deliver.fate() == Step.Fate.LOST);
        }
    }

    /** Names the term of an outdated message, whose refusal would otherwise look like a mistake. */
    private String details(Message message, String to) {
        Status receiver = world.host(to).status();
        boolean isOld = receiver != null && message.term() < receiver.term();
        return Stream.of(indexes(message), isOld ? "sent in t" + message.term() : "")
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    /** Returns the previous index and the commit index of an AppendEntries, and nothing for other messages. */
    static String indexes(Message message) {
        return message instanceof Message.Append append
                ? "previous " + append.previousIndex() + ", commit " + append.commit()
                : "";
    }

    private void take(String step, String node, String label) {
        take(step, "", node, label, "", false);
    }

    private void take(String step, String from, String to, String label, String details, boolean lost) {
        List<Node> nodes = world.hosts().stream().map(TraceRecorder::node).toList();
        frames.add(new Frame(
                step,
                from,
                to,
                label,
                details,
                lost,
                nodes,
                rules.stream().map(Rule::toString).toList()));
        rules.clear();
    }

    private static Node node(Host host) {
        Status status = host.status();
        if (status == null) {
            Stored stored = host.disk().load();
            return new Node(host.name(), "down", stored.term(), 0, boxes(stored.snapshot(), stored.entries()));
        }
        Log log = status.log();
        return new Node(
                host.name(),
                status.role().name().toLowerCase(Locale.ROOT),
                status.term(),
                status.commit(),
                boxes(log.snapshot(), log.from(log.snapshot().index() + 1, Integer.MAX_VALUE)));
    }

    private static List<Box> boxes(Snapshot snapshot, List<Entry> entries) {
        List<Box> boxes = new ArrayList<>();
        if (snapshot.index() > 0) {
            boxes.add(new Box(snapshot.index(), snapshot.term(), "snapshot"));
        }
        entries.forEach(entry -> boxes.add(
                new Box(entry.index(), entry.term(), EntryText.of(entry).orElse(""))));
        return boxes;
    }

    /** Names a message as the paper does. A narrow diagram omits the part up to the colon. */
    static String label(Message message) {
        return switch (message) {
            case Message.Vote vote -> vote.pre() ? "PreVote" : "RequestVote";
            case Message.Voted voted -> voted.granted() ? "granted" : "denied";
            case Message.Append append ->
                append.entries().isEmpty()
                        ? "heartbeat"
                        : "AppendEntries: "
                                + append.entries().stream()
                                        .map(entry -> EntryText.of(entry).orElse("empty"))
                                        .collect(Collectors.joining(" "));
            case Message.Appended appended ->
                (appended.accepted() ? "success: has " : "failure: back to ") + appended.index();
            case Message.Install install ->
                "InstallSnapshot " + install.snapshot().index();
            default -> message.getClass().getSimpleName(); // a type that a student has added
        };
    }
}
