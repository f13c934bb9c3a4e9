package kvstore.net.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.Caller;
import kvstore.net.Claim;
import kvstore.net.CrossSlotException;
import kvstore.net.Protection;
import kvstore.net.ServedStore;
import kvstore.net.Slots;
import kvstore.net.SteppedTime;
import kvstore.net.StoreService;
import kvstore.net.link.Failures;
import kvstore.net.redis.Action.OnEntries;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;

/** Executes the commands of several connections as one batch, on the test's thread and without sockets. */
final class BatchDriver implements StoreService, Closeable {
    /** A command, with spaces between its words, and the number of its connection. */
    record Sent(int connection, String command) {
        @Override
        public String toString() {
            return connection + ": " + command;
        }
    }

    final SteppedTime time = new SteppedTime();

    /** Runs before each write, and returns the reason to fail it, if any. */
    Function<Write, Optional<Reason>> beforeWrite = write -> Optional.empty();

    /** Whether to act as a cluster in which each slot is a shard. */
    boolean sharded;

    private final KeyValueStore store = StorageEngine.named("map")
            .open(
                    Path.of("/data"),
                    StoreOptions.defaults().withDisk(new SimulatedDisk()).withTimeSource(time));
    private final ServedStore served = new ServedStore(store, "map");
    private final Map<Integer, Session> sessions = new HashMap<>();
    private final RedisServer.Shared shared;

    BatchDriver() throws IOException {
        CommandTable table = new CommandTable();
        table.add(StringCommands.all());
        table.add(KeyCommands.all());
        table.add(CopyCommands.all());
        table.add(new TransactionCommands(table).all());
        shared = new RedisServer.Shared(
                this,
                this,
                new Interpreter(table),
                new ServerInfo(new KeyCount(this, Runnable::run)),
                new ClientMemory(Long.MAX_VALUE),
                new ContendedKeys(),
                Runnable::run,
                Claim.UNCHECKED);
    }

    /** Executes a pipeline of one connection, and returns the last reply. */
    String ask(int connection, String... commands) {
        return execute(Stream.of(commands)
                        .map(command -> new Sent(connection, command))
                        .toList())
                .get(commands.length - 1);
    }

    /** Returns the replies in RESP, with spaces for line breaks. */
    List<String> execute(List<Sent> batch) {
        EmbeddedChannel channel = new EmbeddedChannel();
        List<Answer> answers = new ArrayList<>();
        OptimisticBatch.start(
                shared,
                new ClientLoop(channel),
                batch.stream().map(this::prepare).toList(),
                answers::addAll);
        channel.runPendingTasks();
        channel.checkException();
        assertThat(answers).as("replies to %s", batch).hasSameSizeAs(batch);
        return answers.stream().map(BatchDriver::text).toList();
    }

    private OnEntries prepare(Sent sent) {
        Session session = sessions.computeIfAbsent(
                sent.connection(),
                id -> new Session(
                        id, "", new AuthState(shared, Protection.NONE, () -> new Caller("", false, Claim.UNCHECKED))));
        List<ByteString> words = Stream.of(sent.command().split(" "))
                .map(ByteString::copyFromUtf8)
                .toList();
        return (OnEntries) shared.interpreter().action(words, session);
    }

    private static String text(Answer answer) {
        ByteBuf buffer = Unpooled.buffer();
        RespWriter writer = new RespWriter();
        writer.to(buffer);
        answer.write(writer);
        return buffer.toString(UTF_8).replace("\r\n", " ").strip();
    }

    @Override
    public void ask(List<Request> requests, Consumer<Reply> answer) {
        for (Request request : requests) {
            if (sharded && request.getWrite().getOneShard() && needsTwoPhases(request.getWrite())) {
                answer.accept(Failures.reply(request.getId(), Failures.of(new CrossSlotException("several shards"))));
                continue;
            }
            Optional<Reason> failure = request.hasWrite() ? beforeWrite.apply(request.getWrite()) : Optional.empty();
            CompletableFuture<Reply> reply = new CompletableFuture<>();
            failure.ifPresentOrElse(
                    reason -> reply.complete(Failures.reply(request.getId(), Failures.of(reason, "injected failure"))),
                    () -> served.ask(List.of(request), reply::complete));
            answer.accept(reply.join());
        }
    }

    static boolean needsTwoPhases(Write write) {
        Stream<ByteString> keys = Stream.concat(
                write.getConditionsList().stream().map(Condition::getKey),
                write.getChangesList().stream().map(Change::getKey));
        return !write.getApart() && keys.map(Slots::of).distinct().count() > 1;
    }

    @Override
    public CompletableFuture<HelloReply> hello(HelloRequest request) {
        return served.hello(request);
    }

    @Override
    public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
        return CompletableFuture.completedFuture(served.snapshot(forwarded).join());
    }

    @Override
    public void close() throws IOException {
        served.close();
        store.close();
    }
}
