package kvstore.lab.replication;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kvstore.WriteBatch;
import kvstore.linearizable.Event;
import kvstore.replication.LeadingStore;
import org.jspecify.annotations.Nullable;

/** A simulated client that sequentially reads and writes one key and records its history. */
final class Client {
    static final String KEY = "x";

    private final int number;
    private final boolean quorumReads;
    private final List<Event> events = new ArrayList<>();
    private LeadingStore server;
    private @Nullable Call call;

    /**
     * The call in flight.
     *
     * @param value the value written or read
     * @param operation the operation number of a write
     * @param confirmed completes when a read is confirmed not to be stale
     */
    private record Call(
            Event.Kind kind,
            @Nullable String value,
            long began,
            long operation,
            CompletableFuture<@Nullable Void> confirmed) {}

    Client(int number, LeadingStore server, boolean quorumReads) {
        this.number = number;
        this.server = server;
        this.quorumReads = quorumReads;
    }

    boolean isIdle() {
        return call == null;
    }

    void put(String value, long now) throws IOException {
        long operation = server.writeHere(new WriteBatch().put(KEY.getBytes(UTF_8), value.getBytes(UTF_8)));
        call = new Call(Event.Kind.WRITE, value, now, operation, CompletableFuture.completedFuture(null));
    }

    void get(long now) throws IOException {
        byte[] value = server.get(KEY.getBytes(UTF_8));
        call = new Call(
                Event.Kind.READ,
                value == null ? null : new String(value, UTF_8),
                now,
                0,
                quorumReads ? server.confirmLead() : CompletableFuture.completedFuture(null));
    }

    /** Completes the call in flight if the server's response is available. */
    void look(long now) {
        Call current = call;
        if (current != null && isAnswered(current)) {
            note(current, now);
        }
    }

    private boolean isAnswered(Call waiting) {
        return waiting.kind() == Event.Kind.READ
                ? waiting.confirmed().isDone()
                : server.isConfirmed(waiting.operation());
    }

    private void note(Call over, long ended) {
        events.add(new Event(
                number,
                over.kind() == Event.Kind.READ ? "get" : "put",
                over.kind(),
                Collections.singletonMap(KEY, over.value()),
                over.began(),
                ended));
        call = null;
    }

    /** Abandons the call in flight. The outcome of a write is recorded as unknown. */
    void giveUp() {
        Call current = call;
        if (current != null && current.kind() == Event.Kind.WRITE) {
            note(current, Event.NEVER);
        }
        call = null;
    }

    /** Switches to another server. */
    void moveTo(LeadingStore other) {
        giveUp();
        server = other;
    }

    List<Event> events() {
        return events;
    }

    static Map<String, String> initial(String value) {
        return Map.of(KEY, value);
    }
}
