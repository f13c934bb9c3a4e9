package kvstore.net.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kvstore.net.StoreService;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;

/**
 * Collects independent writes and submits them together, so that a cluster needs only one log entry. Each succeeds or
 * fails on its own.
 */
final class WriteBatcher {
    private final List<Request> requests = new ArrayList<>();
    private final List<Consumer<Reply>> receivers = new ArrayList<>();

    /** @param receiver receives the reply, on any thread */
    void add(Write write, Consumer<Reply> receiver) {
        requests.add(Request.newBuilder().setId(requests.size()).setWrite(write).build());
        receivers.add(receiver);
    }

    void sendTo(StoreService service) {
        if (!requests.isEmpty()) {
            service.ask(requests, reply -> receivers.get((int) reply.getId()).accept(reply));
        }
    }
}
