package kvstore.net.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import kvstore.Snapshot;
import kvstore.net.StoreService;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;

/** Withholds responses until a given number of writes are done, so a caller that writes sequentially blocks forever. */
final class WriteBarrier implements StoreService {
    private final StoreService service;
    private final int count;
    private final List<Runnable> held = new ArrayList<>();

    /** The number of writes in each call that had any. */
    final List<Long> calls = new CopyOnWriteArrayList<>();

    WriteBarrier(StoreService service, int count) {
        this.service = service;
        this.count = count;
    }

    @Override
    public CompletableFuture<HelloReply> hello(HelloRequest request) {
        return service.hello(request);
    }

    @Override
    public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
        return service.snapshot(forwarded);
    }

    @Override
    public void ask(List<Request> requests, Consumer<Reply> answer) {
        long writes = requests.stream().filter(Request::hasWrite).count();
        if (writes > 0) {
            calls.add(writes);
        }
        service.ask(requests, reply -> {
            if (reply.hasWritten()) {
                hold(() -> answer.accept(reply));
            } else {
                answer.accept(reply);
            }
        });
    }

    private void hold(Runnable answer) {
        List<Runnable> all;
        synchronized (held) {
            held.add(answer);
            all = held.size() < count ? List.of() : List.copyOf(held);
        }
        all.forEach(Runnable::run);
    }
}
