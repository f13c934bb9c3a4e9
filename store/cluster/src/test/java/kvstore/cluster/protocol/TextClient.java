package kvstore.cluster.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Found;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Replies;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Requests;
import kvstore.net.v1.ScanPage;
import kvstore.net.v1.ScanRequest;
import kvstore.net.v1.SnapshotLease;
import kvstore.net.v1.StoreGrpc;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import kvstore.net.v1.Written;

/**
 * A plain gRPC client that sends messages in protobuf's text format, without the checks of {@code KvClient}. In a message,
 * {@code $} stands for a key prefix that no other client uses.
 */
final class TextClient {
    private static final AtomicInteger CLIENTS = new AtomicInteger();

    private final String prefix = "test" + CLIENTS.incrementAndGet() + "/";
    private final ManagedChannel server;
    private final ManagedChannel writable;

    /** @param writable the server for {@link #write}; the primary if {@code server} is a standby */
    TextClient(ManagedChannel server, ManagedChannel writable) {
        this.server = server;
        this.writable = writable;
    }

    HelloReply hello(String text) {
        return StoreGrpc.newBlockingStub(server)
                .hello(parse(text, HelloRequest.newBuilder()).build());
    }

    Reply ask(String text) {
        return StoreGrpc.newBlockingStub(server)
                .ask(parse(text, Request.newBuilder()).build());
    }

    /** Sends a request that must fail, and returns the reason. */
    Reason rejection(String text) {
        Reply reply = ask(text);
        assertThat(reply.hasFailure())
                .as("%s is rejected, but the reply is: %s", text, reply)
                .isTrue();
        return reply.getFailure().getReason();
    }

    /** Sends a request that must succeed. */
    Reply accepted(String text) {
        return withoutFailure(ask(text));
    }

    /** Sends the fields of a write that must not fail. Its conditions may. */
    Written write(String text) {
        Request request = parse("write {" + text + "}", Request.newBuilder()).build();
        return withoutFailure(StoreGrpc.newBlockingStub(writable).ask(request)).getWritten();
    }

    private static Reply withoutFailure(Reply reply) {
        assertThat(reply.hasFailure()).as(reply.toString()).isFalse();
        return reply;
    }

    Written put(String key, String value) {
        return write("changes {key: '" + key + "' value: '" + value + "'}");
    }

    Found get(String key) {
        return accepted("get {key: '" + key + "'}").getFound();
    }

    /** Returns the value of a key; empty if the key is absent. */
    String value(String key) {
        return get(key).getValue().toStringUtf8();
    }

    List<String> keys(List<ScanPage> pages) {
        assertThat(pages).noneMatch(ScanPage::hasFailure);
        return pages.stream()
                .flatMap(page -> page.getEntriesList().stream())
                .map(entry -> key(entry.getKey()))
                .toList();
    }

    List<String> watched(List<WatchReply> replies) {
        assertThat(replies).noneMatch(WatchReply::hasFailure);
        return replies.stream()
                .flatMap(reply -> reply.getEventsList().stream())
                .map(event -> key(event.getKey()))
                .toList();
    }

    SnapshotLease snapshot() {
        return accepted("open_snapshot {}").getSnapshot();
    }

    private String key(ByteString key) {
        return key.toStringUtf8().replace(prefix, "$");
    }

    List<Reply> exchange(String text) {
        Stream<Requests> requests = Stream.of(parse(text, Requests.newBuilder()).build());
        List<Replies> replies = call(StoreGrpc.newStub(server)::exchange, requests);
        return replies.stream().flatMap(some -> some.getRepliesList().stream()).toList();
    }

    /** Sends one message for each page. */
    List<ScanPage> scan(String... texts) {
        return call(
                StoreGrpc.newStub(server)::scan,
                Stream.of(texts)
                        .map(text -> parse(text, ScanRequest.newBuilder()).build()));
    }

    private static <Q, R> List<R> call(Function<StreamObserver<R>, StreamObserver<Q>> method, Stream<Q> requests) {
        List<R> responses = new ArrayList<>();
        CompletableFuture<List<R>> all = new CompletableFuture<>();
        StreamObserver<Q> call = method.apply(new StreamObserver<>() {
            @Override
            public void onNext(R response) {
                responses.add(response);
            }

            @Override
            public void onError(Throwable failure) {
                all.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {
                all.complete(responses);
            }
        });
        requests.forEach(call::onNext);
        call.onCompleted();
        return all.join();
    }

    /** Returns the replies of a watch, up to a failure or the first that matches. */
    List<WatchReply> watch(String text, Predicate<WatchReply> isLast) throws Exception {
        WatchRequest request = parse(text, WatchRequest.newBuilder()).build();
        Callable<List<WatchReply>> read = () -> {
            Iterator<WatchReply> stream = StoreGrpc.newBlockingStub(server).watch(request);
            List<WatchReply> replies = new ArrayList<>();
            WatchReply last;
            do {
                last = stream.next();
                replies.add(last);
            } while (!last.hasFailure() && !isLast.test(last));
            return replies;
        };
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            return call.call(read);
        }
    }

    private <B extends Message.Builder> B parse(String text, B message) {
        try {
            TextFormat.merge(text.replace("$", prefix), message);
            return message;
        } catch (TextFormat.ParseException e) {
            throw new UncheckedIOException(e);
        }
    }
}
