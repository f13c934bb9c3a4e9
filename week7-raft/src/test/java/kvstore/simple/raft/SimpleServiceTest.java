package kvstore.simple.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.raft.Effect.Answer;
import kvstore.raft.Effect.Result;
import kvstore.raft.Event;
import kvstore.raft.Request;
import kvstore.raft.sim.Decoded;
import kvstore.simple.map.SimpleMapEngine;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests {@link RaftHandler}. The test plays the Raft node. */
class SimpleServiceTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final byte[] KEY = "n".getBytes(UTF_8);

    private final Deque<Event> events = new ArrayDeque<>();
    private final CompletableFuture<Reply> reply = new CompletableFuture<>();
    private final KeyValueStore store;
    private final RaftHandler handler;

    SimpleServiceTest() throws IOException {
        store = new SimpleMapEngine()
                .open(Path.of("/state"), StoreOptions.defaults().withDisk(new SimulatedDisk()));
        handler = new RaftHandler(new Commands(store), events::add, TIMEOUT);
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void writeIsNeitherExecutedNorAcknowledgedBeforeItIsCommitted() throws IOException {
        handler.submit(Command.of("SET", KEY, 1), reply);

        assertThat(events).singleElement().isInstanceOf(Event.Write.class);
        assertThat(reply).isNotDone();
        assertThat(store.get(KEY)).isNull();
    }

    @Test
    void committedWriteIsExecutedOnce() throws IOException {
        Request request = handler.submit(Command.of("INCR", KEY), reply);

        commitAt(handler);
        handler.answer(new Answer(request, Result.DONE));

        assertThat(reply).isCompletedWithValue(new Reply.Int(1));
        assertThat(store.get(KEY)).asString(UTF_8).isEqualTo("1");
    }

    @Test
    void concurrentWritesGetIncreasingNumbersAndTheirOwnReplies() throws IOException {
        CompletableFuture<Reply> laterReply = new CompletableFuture<>();
        Request first = handler.submit(Command.of("INCR", KEY), reply);
        Request second = handler.submit(Command.of("INCR", KEY), laterReply);

        commitAt(handler);
        commitAt(handler);

        assertThat(second).isEqualTo(new Request(first.client(), first.number() + 1));
        assertThat(reply).isCompletedWithValue(new Reply.Int(1));
        assertThat(laterReply).isCompletedWithValue(new Reply.Int(2));
    }

    @Test
    void followerExecutesAWriteOfAnotherNodesClient() throws IOException {
        new RaftHandler(command -> Reply.ok(), events::add, TIMEOUT)
                .submit(Command.of("SET", KEY, 7), new CompletableFuture<>());
        handler.submit(Command.of("DEL", KEY), reply);

        commitAt(handler);

        assertThat(store.get(KEY)).asString(UTF_8).isEqualTo("7");
        assertThat(reply).as("the reply to this node's own client").isNotDone();
    }

    @Test
    void readIsExecutedOnlyAfterTheLeadershipIsConfirmed() throws IOException {
        Request request = handler.submit(Command.of("DBSIZE"), reply);
        store.put(KEY, KEY);

        handler.answer(new Answer(request, Result.DONE));

        assertThat(events).containsExactly(new Event.Read(request));
        assertThat(reply).isCompletedWithValue(new Reply.Int(1));
    }

    @Test
    void followerServesNoRead() throws IOException {
        handler.answer(new Answer(handler.submit(Command.of("GET", KEY), reply), Result.NOT_LEADER));

        assertThat(reply).isCompletedWithValue(RaftHandler.NOT_LEADER);
    }

    @Test
    void writeOfADeposedLeaderIsInDoubt() throws IOException {
        handler.answer(new Answer(handler.submit(Command.of("INCR", KEY), reply), Result.UNKNOWN));

        assertThat(reply).isCompletedWithValue(RaftHandler.IN_DOUBT);
        assertThat(store.get(KEY)).isNull();
    }

    @Test
    void writeThatTimedOutIsStillExecutedWhenItCommits() throws IOException {
        RaftHandler hasty = new RaftHandler(new Commands(store), events::add, Duration.ZERO);
        assertThat(hasty.handle(Command.of("INCR", KEY))).isEqualTo(RaftHandler.IN_DOUBT);

        hasty.answer(new Answer(commitAt(hasty), Result.DONE));

        assertThat(store.get(KEY)).asString(UTF_8).isEqualTo("1");
    }

    @Test
    void invalidCommandInTheLogGetsAnErrorReply() throws IOException {
        handler.submit(Command.of("SET", KEY), reply);

        commitAt(handler);

        assertThat(reply.getNow(Reply.ok())).isInstanceOf(Reply.Failure.class);
    }

    @Test
    void diskFailureStopsTheNode() throws IOException {
        Handler failing = command -> {
            throw new IOException("disk full");
        };
        handler.submit(Command.of("INCR", KEY), reply);

        assertThatThrownBy(() -> commitAt(new RaftHandler(failing, events::add, TIMEOUT)))
                .hasMessage("disk full");
    }

    @Test
    void nodeMayRespondBeforeSubmitReturns() throws IOException {
        List<RaftHandler> self = new ArrayList<>();
        Consumer<Event> fastNode = event -> {
            events.add(event);
            try {
                commitAt(self.get(0));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        self.add(new RaftHandler(new Commands(store), fastNode, TIMEOUT));

        self.get(0).submit(Command.of("INCR", KEY), reply);

        assertThat(reply).isCompletedWithValue(new Reply.Int(1));
    }

    /** Applies the oldest proposed write at a node, and returns its ID. */
    private Request commitAt(RaftHandler node) throws IOException {
        assertThat(events.peek()).as("the event for the node").isInstanceOf(Event.Write.class);
        kvstore.raft.Command command = Decoded.command(((Event.Write) events.remove()).command());
        node.apply(command.request(), command.change());
        return command.request();
    }
}
