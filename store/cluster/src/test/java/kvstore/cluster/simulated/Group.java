package kvstore.cluster.simulated;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.cluster.state.GroupStore;
import kvstore.consensus.Peer;
import kvstore.history.Change;
import kvstore.history.Notification;
import kvstore.net.v1.Event;
import org.jspecify.annotations.Nullable;

/** A single-threaded simulated group, as seen by clients and checks. A subclass supplies the log and injects faults. */
public abstract class Group implements Closeable {
    protected final Simulation simulation;
    protected final Map<String, SimulatedNode> nodes = new TreeMap<>();
    private int prefixes;

    protected Group(long seed) {
        this(new Simulation(seed));
    }

    Group(Simulation simulation) {
        this.simulation = simulation;
    }

    protected static List<Peer> peers(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> new Peer("n" + number, "log of n" + number, "n" + number))
                .toList();
    }

    /** Starts one more node. */
    protected final void add(Peer peer, SimulatedNode.Log log) throws IOException {
        add(peer, log, SimulatedNode.Setup.UNSHARDED);
    }

    final void add(Peer peer, SimulatedNode.Log log, SimulatedNode.Setup setup) throws IOException {
        SimulatedNode node = new SimulatedNode(peer, log, setup, simulation, this::node);
        nodes.put(peer.id(), node);
        node.start();
    }

    public final SimulatedNode node(String id) {
        return Objects.requireNonNull(nodes.get(id), id);
    }

    public final Simulation simulation() {
        return simulation;
    }

    /** Usually returns the leader, and sometimes another node, as a client would guess. */
    protected final SimulatedNode likelyLeader() {
        String leader = leader();
        return leader == null || simulation.oneIn(4) ? simulation.oneOf(List.copyOf(nodes.values())) : node(leader);
    }

    /** Returns the actual leader, or {@code null} if there is none. */
    protected abstract @Nullable String leader();

    /** Schedules a fault on a node, often the leader. */
    protected abstract void scheduleFault();

    /** Returns whether all nodes are up and caught up. */
    protected abstract boolean isUpToDate();

    /** Runs the simulation until the condition holds and all nodes are up and caught up. */
    public final void runUntil(BooleanSupplier done) {
        simulation.runUntil(() -> done.getAsBoolean() && isUpToDate());
    }

    /** Returns an unused key prefix. */
    String newPrefix() {
        return ++prefixes + "-";
    }

    /** Returns the number of changes so far. */
    long revision() {
        return nodes.values().stream()
                .mapToLong(node -> node.store().progress().getRevision())
                .max()
                .orElse(0);
    }

    /** Returns the changes after a revision, as reported afterwards by each node that has seen all of them. */
    List<List<Notification>> changesAfter(long revision, String prefix) {
        List<List<Notification>> all = new ArrayList<>();
        for (SimulatedNode node : nodes.values()) {
            changesIn(node.store(), node.id(), revision, prefix).ifPresent(all::add);
        }
        return all;
    }

    /** Returns empty if the store has not seen all changes after the revision. */
    final Optional<List<Notification>> changesIn(GroupStore store, String name, long revision, String prefix) {
        return store.changes().after(revision, Integer.MAX_VALUE).map(made -> {
            List<Change> changes = made.stream()
                    .flatMap(change -> change.events().stream())
                    .map(Group::change)
                    .filter(change -> change.key().startsWith(prefix))
                    .toList();
            return List.of(new Notification(name, simulation.now(), false, changes, false));
        });
    }

    private static Change change(Event event) {
        String key = event.getKey().toStringUtf8();
        return switch (event.getKind()) {
            case PUT -> Change.put(event.getVersion(), key, event.getValue().toStringUtf8());
            case DELETE -> Change.delete(event.getVersion(), key);
            default -> Change.expire(event.getVersion(), key);
        };
    }

    /** Describes a difference between two nodes that have both applied the whole log. */
    public Optional<String> difference() {
        SimulatedNode first = node("n1");
        Map<String, String> expected = contents(first);
        for (SimulatedNode node : nodes.values()) {
            Map<String, String> found = node.equals(first) ? expected : contents(node);
            if (found.equals(expected)) {
                continue;
            }
            Set<String> keys = new TreeSet<>(expected.keySet());
            keys.addAll(found.keySet());
            for (String key : keys) {
                if (!Objects.equals(expected.get(key), found.get(key))) {
                    return Optional.of("the same log has made different data: of %s, n1 has %s and %s has %s%n"
                            .formatted(key, expected.get(key), node.id(), found.get(key)));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns all data of a node, including internal records. */
    private static Map<String, String> contents(SimulatedNode node) {
        Map<String, String> contents = new HashMap<>();
        try (Snapshot everything = node.store().everything();
                Cursor cursor = everything.scan(KeyRange.all())) {
            while (cursor.next()) {
                contents.put(
                        HexFormat.of().formatHex(cursor.key()), HexFormat.of().formatHex(cursor.value()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return contents;
    }

    @Override
    public void close() throws IOException {
        for (SimulatedNode node : nodes.values()) {
            node.close();
        }
    }
}
