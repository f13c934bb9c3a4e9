package kvstore.simple.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.docs.WorkedExample;
import kvstore.io.sim.SimulatedDisk;
import kvstore.linearizable.History;
import kvstore.linearizable.Linearizability;
import kvstore.raft.Effect;
import kvstore.raft.Effect.Answer;
import kvstore.raft.Effect.Result;
import kvstore.raft.Entry;
import kvstore.raft.Event;
import kvstore.raft.Log;
import kvstore.raft.Members;
import kvstore.raft.Message;
import kvstore.raft.Message.Append;
import kvstore.raft.Message.Appended;
import kvstore.raft.Message.Install;
import kvstore.raft.Message.Voted;
import kvstore.raft.RaftNode;
import kvstore.raft.Request;
import kvstore.raft.Settings;
import kvstore.raft.Snapshot;
import kvstore.raft.Stored;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Reply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the worked examples of week 8. */
class Week8ExamplesTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final int TIMEOUT = Settings.DEFAULT.electionTicks();

    private final RaftNode node = new RaftNode(
            "n1", new Stored(0, null, Snapshot.first(NODES), List.of()), (term, attempt) -> TIMEOUT, Settings.DEFAULT);

    /** The latest round that the node has sent. */
    private long round;

    @ParameterizedTest
    @CsvSource({"2, 5", "5, 6"})
    void historyHasTheShownVerdict(long called, long returned) throws IOException {
        var put =
                new kvstore.linearizable.Event(1, "put", kvstore.linearizable.Event.Kind.WRITE, Map.of("x", "2"), 1, 4);
        var get = new kvstore.linearizable.Event(
                2, "get", kvstore.linearizable.Event.Kind.READ, Map.of("x", "1"), called, returned);

        boolean holds = Linearizability.holds(new History(Map.of("x", "1"), List.of(put, get)));

        WorkedExample.ofPage("docs/week8/01-reads.md")
                .hasRow("from 1 to 4", "from " + called + " to " + returned, 1, holds ? "yes" : "no");
    }

    @Test
    void readsAreServedAfterTheShownResponses() throws IOException {
        for (int tick = 0; tick < TIMEOUT; tick++) {
            node.step(new Event.Tick());
        }
        receive(new Voted("n2", 0, true, true));
        receive(new Voted("n2", 1, false, true));

        assertReads("read A", node.step(new Event.Read(new Request("A", 1))));
        assertReads("read B", node.step(new Event.Read(new Request("B", 1))));
        for (Appended response : List.of(
                new Appended("n2", 1, 0, true, 1),
                new Appended("n2", 1, 1, true, 1),
                new Appended("n3", 1, 2, true, 1))) {
            assertReads(
                    response.from() + " acknowledges round " + response.round() + " and entry 1", receive(response));
        }
    }

    @Test
    void commandsGetTheShownReplies() throws IOException {
        try (KeyValueStore store =
                StorageEngine.named("map").open(DATA, StoreOptions.defaults().withDisk(new SimulatedDisk()))) {
            ServiceExample service = new ServiceExample(store);

            service.submit("INCR");
            service.apply();
            service.answer(Result.DONE);
            service.submit("GET");
            service.answer(Result.DONE);
            service.submit("INCR");
            service.answer(Result.UNKNOWN);
            service.apply();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 4})
    void compactionLeavesTheShownLog(long index) throws IOException {
        assertSnapshot("Compact at " + index, new Event.Compact(index, new byte[0]));
    }

    @ParameterizedTest
    @CsvSource({"4, 2", "4, 3", "1, 1"})
    void installationLeavesTheShownLog(long index, long term) throws IOException {
        Snapshot snapshot = new Snapshot(index, term, Members.of(NODES), new byte[0]);

        assertSnapshot(
                "InstallSnapshot of index " + index + ", term " + term,
                new Event.Received(new Install("n3", 3, 1, snapshot)));
    }

    private void assertReads(String event, List<Effect> effects) throws IOException {
        round = sent(effects, Append.class).mapToLong(Append::round).max().orElse(round);
        List<String> served = only(effects.stream(), Answer.class)
                .map(answer -> answer.request().client())
                .toList();
        WorkedExample.of("read").hasRow(event, round, node.status().commit(), served);
    }

    private void assertSnapshot(String name, Event event) throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (long term : List.of(1, 1, 1, 2, 2)) {
            entries.add(new Entry(entries.size() + 1, term, null, null));
        }
        receive(new Append("n2", 2, 1, 0, 0, entries, 2));

        String response = sent(node.step(event), Appended.class)
                .map(appended -> Long.toString(appended.index()))
                .findFirst()
                .orElse("none");

        Log log = node.status().log();
        long first = log.snapshot().index();
        List<Long> left =
                log.from(first + 1, entries.size()).stream().map(Entry::index).toList();
        WorkedExample.of("snapshot").hasRow(name, first, left, node.status().commit(), response);
    }

    private List<Effect> receive(Message message) {
        return node.step(new Event.Received(message));
    }

    private static <T> Stream<T> sent(List<Effect> effects, Class<T> type) {
        return only(only(effects.stream(), Effect.Send.class).map(Effect.Send::message), type);
    }

    private static <T> Stream<T> only(Stream<?> items, Class<T> type) {
        return items.filter(type::isInstance).map(type::cast);
    }

    /** Calls a handler for the latest request, and checks the example's row after each call. */
    private static final class ServiceExample {
        private final WorkedExample example = WorkedExample.of("simple-service");
        private final List<Event> events = new ArrayList<>();
        private final KeyValueStore store;
        private final RaftHandler handler;
        private CompletableFuture<Reply> reply = new CompletableFuture<>();
        private Request request = new Request("", 0);

        ServiceExample(KeyValueStore store) throws IOException {
            this.store = store;
            this.handler = new RaftHandler(new Commands(store), events::add, Duration.ofMinutes(1));
        }

        void submit(String name) throws IOException {
            events.clear();
            reply = new CompletableFuture<>();
            request = handler.submit(Command.of(name, "visits"), reply);
            assertThat(events).hasSize(1);
            assertRow("submit of " + name + " visits | "
                    + events.get(0).getClass().getSimpleName() + " " + request.number());
        }

        void apply() throws IOException {
            handler.apply(request, ((Event.Write) events.get(0)).command().change());
            assertRow("apply of request " + request.number() + " |");
        }

        void answer(Result result) throws IOException {
            handler.answer(new Answer(request, result));
            assertRow("answer of request " + request.number() + ": " + result + " |");
        }

        private void assertRow(String callAndEvent) throws IOException {
            byte[] visits = store.get(bytes("visits"));
            example.hasRow(
                    callAndEvent,
                    visits == null ? "absent" : new String(visits, UTF_8),
                    reply.isDone() ? text(reply.join()) : "none yet");
        }

        private static String text(Reply reply) {
            if (reply instanceof Reply.Int number) {
                return Long.toString(number.value());
            }
            return reply.equals(RaftHandler.IN_DOUBT) ? "IN_DOUBT" : reply.toString();
        }
    }
}
