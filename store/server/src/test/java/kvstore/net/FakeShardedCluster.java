package kvstore.net;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.link.Failures;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;

/**
 * A fake two-node sharded cluster. Node 0 leads the first half of the slots and node 1 the second. Either node serves
 * any request, and reports when the other node would have been the direct route.
 */
public final class FakeShardedCluster implements Closeable {
    private static final int SLOTS_OF_HALF = Slots.COUNT / 2;
    private static final int NOBODY = -1;

    private final KeyValueStore store;
    private final ServedStore entries;
    private final List<KvServer> servers = new ArrayList<>();
    private final AtomicIntegerArray leaders = new AtomicIntegerArray(new int[] {0, 1});
    private final AtomicInteger detours = new AtomicInteger();
    private final AtomicInteger refusals = new AtomicInteger();
    private final List<Write> writes = new CopyOnWriteArrayList<>();

    public FakeShardedCluster() throws IOException {
        store = StorageEngine.named("map")
                .open(Path.of("/data"), StoreOptions.defaults().withDisk(new SimulatedDisk()));
        entries = new ServedStore(store, "map");
        for (int node = 0; node < leaders.length(); node++) {
            servers.add(KvServer.start(node(node), "127.0.0.1", 0));
        }
    }

    /** Returns a node's service, for a server with another protocol. */
    public StoreService node(int number) {
        return new Node(number);
    }

    KvClient connect() throws IOException {
        return KvClient.connect(String.join(",", addresses()));
    }

    private List<String> addresses() {
        return servers.stream().map(KvServer::address).toList();
    }

    /** Makes a node the leader of one half of the slots. */
    void lead(int half, int node) {
        leaders.set(half, node);
    }

    void takeLeaderFrom(int half) {
        leaders.set(half, NOBODY);
    }

    void stop(int node) throws IOException {
        servers.get(node).close();
    }

    /** How many requests went to the wrong node. */
    int detours() {
        return detours.get();
    }

    /** How many requests found no leader. */
    int refusals() {
        return refusals.get();
    }

    /** Returns the applied writes, in order. */
    public List<Write> writes() {
        return writes;
    }

    @Override
    public void close() throws IOException {
        for (KvServer server : servers) {
            server.close();
        }
        entries.close();
        store.close();
    }

    private static int half(ByteString key) {
        return Slots.of(key) / SLOTS_OF_HALF;
    }

    private final class Node implements StoreService {
        private final int number;

        private Node(int number) {
            this.number = number;
        }

        @Override
        public CompletableFuture<HelloReply> hello(HelloRequest request) {
            return entries.hello(request)
                    .thenApply(hello -> hello.toBuilder()
                            .setClient(1)
                            .addAllAddresses(addresses())
                            .build());
        }

        @Override
        public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
            return entries.snapshot(forwarded);
        }

        @Override
        public void ask(List<Request> requests, Consumer<Reply> answer) {
            requests.forEach(request -> ask(request, answer));
        }

        private void ask(Request request, Consumer<Reply> answer) {
            List<ByteString> keys = keys(request);
            if (keys.isEmpty()) {
                store(request, answer);
                return;
            }
            ToIntFunction<ByteString> together =
                    request.getWrite().getConditionsCount() > 0 ? Slots::of : FakeShardedCluster::half;
            for (ByteString key : keys) {
                if (together.applyAsInt(key) != together.applyAsInt(keys.get(0))
                        && !request.getWrite().getApart()) {
                    String tag = "give the keys the same {tag}, such as " + Slots.suggestion(keys.get(0), key);
                    answer.accept(Failures.reply(request.getId(), Failures.of(new CrossSlotException(tag))));
                    return;
                }
            }
            int half = half(keys.get(0));
            int leader = leaders.get(half);
            if (leader == NOBODY) {
                refusals.incrementAndGet();
                answer.accept(Failures.reply(request.getId(), Failures.of(Reason.UNAVAILABLE, "no leader")));
                return;
            }
            if (request.hasWrite()) {
                writes.add(request.getWrite());
            }
            store(request, reply -> answer.accept(leader == number ? reply : withHint(reply, half)));
        }

        /** Removes the client ID, which the single server that stores the entries would reject. */
        private void store(Request request, Consumer<Reply> answer) {
            Request.Builder anonymous = request.toBuilder();
            if (request.hasWrite()) {
                anonymous.getWriteBuilder().clearClient();
            }
            entries.ask(List.of(anonymous.build()), answer);
        }

        private Reply withHint(Reply reply, int half) {
            detours.incrementAndGet();
            return reply.toBuilder()
                    .setSoonerAt(addresses().get(leaders.get(half)))
                    .setFirstSlot(half * SLOTS_OF_HALF)
                    .setSlots(SLOTS_OF_HALF)
                    .build();
        }

        private static List<ByteString> keys(Request request) {
            if (request.hasGet()) {
                return List.of(request.getGet().getKey());
            }
            return Stream.concat(
                            request.getWrite().getConditionsList().stream().map(Condition::getKey),
                            request.getWrite().getChangesList().stream().map(Change::getKey))
                    .toList();
        }
    }
}
