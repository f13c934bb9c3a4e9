package kvstore.outages;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import kvstore.Snapshot;
import kvstore.net.KvClient;
import kvstore.net.KvServer;
import kvstore.net.StoreConnection;
import kvstore.net.StoreService;
import kvstore.net.link.Failures;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;

/** A proxy between clients and a node that transparently changes how writes are delivered. */
final class WriteProxy implements StoreService, Closeable {
    private final StoreConnection node;
    private final Way way;
    private final KvServer server;

    /** Delivers a write to the node and returns the response. Must not block, because it runs on a network thread. */
    @FunctionalInterface
    interface Way {
        CompletableFuture<Reply> of(Request write, StoreConnection node);
    }

    WriteProxy(String node, Way way) throws IOException {
        this.node = StoreConnection.open(node);
        this.way = way;
        this.server = KvServer.start(this, "127.0.0.1", 0);
    }

    /** Drops the first two responses, so that the node receives the write three times. */
    static CompletableFuture<Reply> threeTimes(Request write, StoreConnection node) {
        return node.ask(write).thenCompose(lost -> node.ask(write)).thenCompose(lost -> node.ask(write));
    }

    /**
     * Delivers a write three times without its deduplication number, which simulates a cluster that violates rule 8.
     */
    static CompletableFuture<Reply> threeTimesUnrecognised(Request write, StoreConnection node) {
        return threeTimes(
                write.toBuilder()
                        .setWrite(write.getWrite().toBuilder()
                                .clearClient()
                                .clearNumber()
                                .clearWaitingFrom())
                        .build(),
                node);
    }

    KvClient client(Duration timeout) throws IOException {
        return KvClient.connect(server.address(), timeout);
    }

    /** Clients must not discover addresses that bypass the proxy. */
    @Override
    public CompletableFuture<HelloReply> hello(HelloRequest request) {
        return node.hello(request)
                .thenApply(reply -> reply.toBuilder().clearAddresses().build());
    }

    @Override
    public void ask(List<Request> requests, Consumer<Reply> answer) {
        for (Request request : requests) {
            var _ = (request.hasWrite() ? way.of(request, node) : node.ask(request))
                    .exceptionally(failure -> Failures.reply(request.getId(), Failures.of(failure)))
                    .thenAccept(reply -> answer.accept(reply.toBuilder()
                            .setId(request.getId())
                            .clearSoonerAt()
                            .build()));
        }
    }

    @Override
    public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
        return node.snapshot(forwarded);
    }

    @Override
    public void close() throws IOException {
        server.close();
        node.close();
    }
}
