package kvstore.raft.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import kvstore.WriteBatch;
import kvstore.linearizable.Event;
import kvstore.linearizable.History;
import kvstore.linearizable.Linearizability;
import kvstore.raft.Command;
import kvstore.raft.Effect.Answer;
import kvstore.raft.Effect.Result;
import kvstore.raft.Request;
import kvstore.raft.sim.Step.Call;
import kvstore.raft.sim.Step.Kind;
import kvstore.raft.store.StateMachine;
import org.jspecify.annotations.Nullable;

/** The simulated clients and their operation history. Each client has at most one request in flight. */
final class Clients {
    /** A pending request and the nodes that may respond to it. */
    private record Open(Call call, Request request, long called, Set<String> asked) {}

    private final SortedMap<String, Open> open = new TreeMap<>();
    private final SortedMap<String, Long> numbers = new TreeMap<>();
    private final List<Event> events = new ArrayList<>();

    /** Starts a request. The client abandons any pending request, which may still take effect later, or never. */
    kvstore.raft.Event call(Call call, long now) {
        giveUp(call.client());
        long number = numbers.merge(call.client(), 1L, Long::sum);
        Open begun = new Open(call, new Request(call.client(), number), now, new TreeSet<>(List.of(call.node())));
        open.put(call.client(), begun);
        return event(begun);
    }

    /** Returns a retry of the pending request with the same number, or empty if there is none. */
    Optional<kvstore.raft.Event> again(String client, String node) {
        Open request = open.get(client);
        if (request == null) {
            return Optional.empty();
        }
        request.asked().add(node);
        return Optional.of(event(request));
    }

    /** Records that a node has stopped and will not respond to earlier requests. */
    void disconnected(String node) {
        open.values().forEach(request -> request.asked().remove(node));
    }

    boolean waits(String client) {
        return open.containsKey(client);
    }

    private static kvstore.raft.Event event(Open request) {
        Call call = request.call();
        byte[] key = call.key().getBytes(UTF_8);
        return switch (call.kind()) {
            case GET -> new kvstore.raft.Event.Read(request.request());
            case PUT -> write(request, new WriteBatch().put(key, call.value().getBytes(UTF_8)));
            case DELETE -> write(request, new WriteBatch().delete(key));
        };
    }

    private static kvstore.raft.Event write(Open request, WriteBatch batch) {
        return new kvstore.raft.Event.Write(new Command(request.request(), StateMachine.change(batch)));
    }

    /** Records a successful response, if the client is waiting for it from this node. */
    void answered(Host host, Answer answer, long now) {
        String client = answer.request().client();
        Open request = open.get(client);
        if (request == null
                || !request.request().equals(answer.request())
                || answer.result() != Result.DONE
                || !request.asked().contains(host.name())) {
            return;
        }
        open.remove(client);
        byte[] value = host.state().get(request.call().key().getBytes(UTF_8));
        add(request, request.call().kind() == Kind.GET ? value : written(request), now);
    }

    private static byte @Nullable [] written(Open request) {
        return request.call().kind() == Kind.DELETE
                ? null
                : request.call().value().getBytes(UTF_8);
    }

    private void giveUp(String client) {
        Open request = open.remove(client);
        if (request != null && request.call().kind() != Kind.GET) {
            add(request, written(request), Event.NEVER);
        }
    }

    private void add(Open request, byte @Nullable [] value, long returned) {
        Call call = request.call();
        Map<String, @Nullable String> entry = new TreeMap<>();
        entry.put(call.key(), value == null ? null : new String(value, UTF_8));
        events.add(new Event(
                Integer.parseInt(call.client().substring(1)),
                call.kind().name().toLowerCase(Locale.ROOT),
                call.kind() == Kind.GET ? Event.Kind.READ : Event.Kind.WRITE,
                entry,
                request.called(),
                returned));
    }

    /**
     * Returns a linearizability violation in the history, if any. Every call affects one key, so keys are checked
     * independently.
     */
    Optional<String> violation() {
        List.copyOf(open.keySet()).forEach(this::giveUp);
        SortedMap<String, List<Event>> byKey = new TreeMap<>();
        for (Event event : events) {
            if (event.returned() != Event.NEVER || isSeen(event)) {
                byKey.computeIfAbsent(event.entries().toString().split("=", 2)[0], key -> new ArrayList<>())
                        .add(event);
            }
        }
        return byKey.values().stream()
                .flatMap(calls -> Linearizability.violationInSteps(new History(new TreeMap<>(), calls)).stream())
                .findFirst();
    }

    /**
     * Returns whether any read observed this write. Unobserved writes with an unknown outcome are omitted from the
     * check: they explain no read, and there may be too many to search.
     */
    private boolean isSeen(Event write) {
        return events.stream()
                .anyMatch(event ->
                        event.kind() == Event.Kind.READ && event.entries().equals(write.entries()));
    }
}
