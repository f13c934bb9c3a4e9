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
import java.util.concurrent.Executor;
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
import kvstore.net.Protection;
import kvstore.net.ServedStore;
import kvstore.net.SteppedTime;
import kvstore.net.StoreService;
import kvstore.net.link.Failures;
import kvstore.net.memory.Allowance;
import kvstore.net.memory.Leases;
import kvstore.net.memory.MemoryBudget;
import kvstore.net.redis.Action.OnEntries;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Found;
import kvstore.net.v1.Get;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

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

    /** Runs after each get, including those of a snapshot. */
    Runnable afterRead = () -> {};

    /** Whether reads are served at once, like those of a single server from memory. */
    boolean quickReads;

    /** Whether to report no stamps, like a standby. */
    boolean ignoresStamps;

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
        table.add(SubstringCommands.all());
        table.add(KeyCommands.all());
        table.add(CopyCommands.all());
        table.add(new TransactionCommands(table).all());
        shared = new RedisServer.Shared(
                this,
                this,
                new Interpreter(table),
                new ServerInfo(new KeyCount(this, Runnable::run)),
                new Leases(MemoryBudget.OF_PROCESS),
                new ClientMemory(new Allowance(Long.MAX_VALUE)),
                new ContendedKeys(true),
                new FlushGate(),
                new ScanReadAhead(Runnable::run),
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
        List<String> replies = start(channel, batch);
        channel.runPendingTasks();
        channel.checkException();
        assertThat(replies).as("replies to %s", batch).hasSameSizeAs(batch);
        return replies;
    }

    /** Starts a batch, whose later steps are pending tasks of the channel. The result fills once it has finished. */
    List<String> start(EmbeddedChannel channel, List<Sent> batch) {
        List<String> replies = new ArrayList<>();
        OptimisticBatch.start(
                shared,
                new ClientLoop(channel),
                batch.stream().map(this::prepare).toList(),
                answers -> answers.forEach(answer -> replies.add(text(answer))));
        return replies;
    }

    @Override
    public boolean isSharded() {
        return sharded;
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

    /** Serves concurrent requests in reverse, because a service may choose any order. */
    @Override
    public void ask(List<Request> requests, Consumer<Reply> answer) {
        for (int i = requests.size() - 1; i >= 0; i--) {
            answer.accept(serve(requests.get(i)));
        }
    }

    @Override
    public @Nullable Found findNow(ByteString key) {
        return quickReads
                ? serve(Request.newBuilder()
                                .setGet(Get.newBuilder().setKey(key))
                                .build())
                        .getFound()
                : null;
    }

    @Override
    public void getAtomically(List<Request> gets, Executor workers, Consumer<Reply> answer) {
        StoreService.super.getAtomically(gets, workers, reply -> {
            afterRead.run();
            answer.accept(reply);
        });
    }

    private Reply serve(Request request) {
        Optional<Reason> failure = request.hasWrite() ? beforeWrite.apply(request.getWrite()) : Optional.empty();
        if (failure.isPresent()) {
            return Failures.reply(request.getId(), Failures.of(failure.get(), "injected failure"));
        }
        Request.Builder sent = request.toBuilder();
        if (ignoresStamps && request.hasGet()) {
            sent.getGetBuilder().clearWithStamp();
        }
        CompletableFuture<Reply> pending = new CompletableFuture<>();
        served.ask(List.of(sent.build()), pending::complete);
        Reply reply = pending.join();
        if (request.hasGet()) {
            afterRead.run();
        }
        return reply;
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
