package kvstore.cluster.simulated;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.state.Outcome;
import kvstore.history.Call;
import kvstore.history.KeyState;
import kvstore.history.Request;
import kvstore.net.v1.Found;
import kvstore.net.v1.Write;

/**
 * Sends sequential requests and records the responses. Writes with a sequence number are retried until answered; those
 * without are sent once. The network may duplicate numbered writes, even much later.
 */
final class SimulatedClient {
    private static final long TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(15);
    private static final int MAX_ATTEMPTS = 12;

    private final String name;
    private final Simulation simulation;
    private final Group group;
    private final RandomRequests requests;
    private final List<Call> calls = new ArrayList<>();

    /** The last observed state of each key. */
    private final Map<String, KeyState> known = new HashMap<>();

    private long client;
    private long lastNumber;
    private int left;

    /**
     * Creates a client that has not started yet.
     *
     * @param keys the prefix of all keys
     * @param requests the number of requests to send
     */
    SimulatedClient(String name, String keys, int requests, Group group) {
        this.name = name;
        this.left = requests;
        this.group = group;
        this.simulation = group.simulation();
        this.requests = new RandomRequests(name, keys, simulation);
    }

    List<Call> calls() {
        return calls;
    }

    boolean isDone() {
        return left == 0;
    }

    void begin() {
        new Exchange<>(GroupMember::newClient, MAX_ATTEMPTS)
                .run(
                        number -> {
                            client = number;
                            next();
                        },
                        this::begin);
    }

    private void next() {
        String key = requests.key();
        Request request = requests.next(key, known.getOrDefault(key, KeyState.absent(key)));
        if (request.equals(Request.READ)) {
            read(key);
        } else {
            write(request);
        }
    }

    private void end() {
        left--;
        if (left > 0) {
            simulation.soon(this::next);
        }
    }

    private void read(String key) {
        long began = simulation.now();
        new Exchange<>(member -> member.fresh().thenApply(fresh -> get(member, key)), MAX_ATTEMPTS)
                .run(
                        found -> {
                            KeyState seen = sight(key, found);
                            known.put(key, seen);
                            calls.add(Call.read(name, began, simulation.now(), 0, seen));
                            end();
                        },
                        this::end);
    }

    private static Found get(GroupMember member, String key) {
        try {
            return member.get(ByteString.copyFromUtf8(key));
        } catch (IOException e) {
            throw new AssertionError("the disk does not fail", e);
        }
    }

    private void write(Request request) {
        long began = simulation.now();
        boolean numbered = !simulation.oneIn(5);
        Write.Builder write = RandomRequests.write(request);
        if (numbered) {
            write.setClient(client).setNumber(++lastNumber).setWaitingFrom(lastNumber);
        }
        Write sent = write.build();
        new Exchange<>(member -> member.write(sent), numbered ? MAX_ATTEMPTS : 1)
                .run(
                        outcome -> {
                            note(request, began, outcome);
                            end();
                        },
                        () -> {
                            calls.add(Call.unanswered(name, request, began));
                            end();
                        });
    }

    private void note(Request request, long began, Outcome outcome) {
        long ended = simulation.now();
        String touched = request.touched();
        KeyState condition = request.condition();
        switch (outcome.kind()) {
            case DONE ->
                calls.add(
                        touched == null
                                ? Call.done(name, request, began, ended, outcome.version())
                                : Call.touched(
                                        name, request, began, ended, new KeyState(touched, outcome.version(), null)));
            case REFUSED -> {
                String key = condition == null ? String.valueOf(touched) : condition.key();
                Found current = outcome.current();
                if (current != null) { // null if the key has changed since, so its state is unknown
                    KeyState seen = sight(key, current);
                    known.put(key, seen);
                    calls.add(Call.refused(name, request, began, ended, seen));
                }
            }
            default -> throw new AssertionError("nobody was silent, and there is one group: " + outcome);
        }
    }

    private static KeyState sight(String key, Found found) {
        return found.hasValue()
                ? new KeyState(key, found.getVersion(), found.getValue().toStringUtf8())
                : KeyState.absent(key);
    }

    /** A request that is retried until answered, possibly at several nodes. */
    private final class Exchange<T> {
        private final Function<GroupMember, CompletableFuture<T>> question;
        private final int maxAttempts;
        private int attempts;
        private boolean over;

        Exchange(Function<GroupMember, CompletableFuture<T>> question, int maxAttempts) {
            this.question = question;
            this.maxAttempts = maxAttempts;
        }

        void run(Consumer<T> answered, Runnable unanswered) {
            attempts++;
            int attempt = attempts;
            SimulatedNode node = group.likelyLeader();
            simulation.soon(() -> deliver(node, answered, unanswered, attempt));
            if (maxAttempts > 1 && simulation.oneIn(8)) {
                simulation.after(
                        simulation.draw((int) (3 * TIMEOUT_NANOS)), () -> deliver(node, answered, unanswered, attempt));
            }
            simulation.after(TIMEOUT_NANOS, () -> again(answered, unanswered, attempt));
        }

        private void deliver(SimulatedNode node, Consumer<T> answered, Runnable unanswered, int attempt) {
            node.ask(
                    question,
                    (answer, failure) -> simulation.soon(() -> {
                        if (failure != null) {
                            again(answered, unanswered, attempt);
                        } else if (!over) {
                            over = true;
                            answered.accept(answer);
                        }
                    }));
        }

        private void again(Consumer<T> answered, Runnable unanswered, int attempt) {
            if (over || attempt != attempts) {
                return;
            }
            if (attempts == maxAttempts) {
                over = true;
                unanswered.run();
            } else {
                run(answered, unanswered);
            }
        }
    }
}
