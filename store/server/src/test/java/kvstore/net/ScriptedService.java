package kvstore.net;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import kvstore.Snapshot;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import org.jspecify.annotations.Nullable;

/** A stub service that records requests and returns scripted replies. */
public final class ScriptedService implements StoreService {
    public final List<Request> asked = new CopyOnWriteArrayList<>();
    private final Supplier<@Nullable HelloReply> hello;
    private final Function<Request, Reply.@Nullable Builder> script;

    /** @param script the reply to a request, without its id, or {@code null} for none */
    public ScriptedService(HelloReply hello, Function<Request, Reply.@Nullable Builder> script) {
        this(() -> hello, script);
    }

    /** Takes a separate reply for each handshake, or {@code null} for no reply. */
    ScriptedService(Supplier<@Nullable HelloReply> hello, Function<Request, Reply.@Nullable Builder> script) {
        this.hello = hello;
        this.script = script;
    }

    @Override
    public CompletableFuture<HelloReply> hello(HelloRequest request) {
        HelloReply reply = hello.get();
        return reply == null ? new CompletableFuture<>() : CompletableFuture.completedFuture(reply);
    }

    @Override
    public void ask(List<Request> requests, Consumer<Reply> answer) {
        for (Request request : requests) {
            asked.add(request);
            Reply.Builder reply = script.apply(request);
            if (reply != null) {
                answer.accept(reply.setId(request.getId()).build());
            }
        }
    }

    @Override
    public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("this service has no snapshots"));
    }
}
