package kvstore.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.net.link.OneShard.LIST;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import kvstore.KeyValueStore;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one server of a sharded store from answering for the whole store. Such a server holds the server list under a
 * reserved key.
 *
 * <p>A server can become a shard while it has clients. A rebalance starts only after the list's write has been
 * acknowledged, so a result that is checked after it was computed is not affected by the rebalance.
 *
 * <p><b>Threads.</b> Any.
 */
public final class ShardGuard {
    private static final Failure RESERVED = Failures.of(
            Reason.INVALID,
            "the key of a zero byte and 'kv-shards' is reserved for the list of sharded servers; choose another key");

    private final KeyValueStore store;
    private final boolean isReplica;

    // Written under the lock. While the list has not been read, each check reads it.
    private volatile boolean isKnown;
    private volatile @Nullable Failure refusal;

    /** @param isReplica whether the store changes without this server, so that the list cannot be cached */
    ShardGuard(KeyValueStore store, boolean isReplica) {
        this.store = store;
        this.isReplica = isReplica;
    }

    /** Returns the failure for a request that expects the whole store, or {@code null} if this is not a shard. */
    @Nullable
    Failure refusal() {
        return isKnown ? refusal : readList();
    }

    private synchronized @Nullable Failure readList() {
        try {
            byte[] list = store.get(LIST.toByteArray());
            refusal = list == null ? null : refusalFor(new String(list, UTF_8));
            isKnown = !isReplica;
            return refusal;
        } catch (IOException | RuntimeException e) {
            return Failures.of(e);
        }
    }

    private synchronized void forgetList() {
        isKnown = false;
    }

    private static Failure refusalFor(String list) {
        String servers = list.lines()
                .takeWhile(line -> !line.startsWith("other "))
                .map(line -> List.of(line.split(" ", -1)))
                .filter(words -> words.size() == 3 && words.get(0).equals("server"))
                .map(words -> words.get(1).equals(words.get(2)) ? words.get(1) : words.get(1) + "=" + words.get(2))
                .collect(Collectors.joining(","));
        return Failures.of(
                Reason.INVALID,
                "this server holds only one shard; use --sharded --connect " + servers
                        + ", or ShardedStore in Java, of release 0.8.0 or later");
    }

    /**
     * Admits a write. The writes of a sharded client are recognized by a reserved key: they are conditional on
     * the list, or maintain it.
     *
     * @param wholeStore whether the client expects the whole store
     * @return the receiver of the request's reply, or {@code null} if the request was rejected
     */
    @Nullable
    Consumer<Reply> admitWrite(Request request, boolean wholeStore, Consumer<Reply> answer) {
        Write write = request.getWrite();
        if (!wholeStore && namesReservedKey(write)) {
            return changesList(write) ? forgetting(answer) : answer;
        }
        Failure refused = changesList(write) ? RESERVED : refusal();
        if (refused != null) {
            answer.accept(Failures.reply(request.getId(), refused));
            return null;
        }
        return reply -> answer.accept(checkedWrite(reply));
    }

    private Consumer<Reply> forgetting(Consumer<Reply> answer) {
        return reply -> {
            forgetList();
            answer.accept(reply);
        };
    }

    private static boolean namesReservedKey(Write write) {
        for (int i = 0; i < write.getConditionsCount(); i++) {
            if (write.getConditions(i).getKey().startsWith(LIST)) {
                return true;
            }
        }
        return write.getChangesCount() > 0 && write.getChanges(0).getKey().startsWith(LIST);
    }

    private static boolean changesList(Write write) {
        for (int i = 0; i < write.getChangesCount(); i++) {
            if (write.getChanges(i).getKey().equals(LIST)) {
                return true;
            }
        }
        return false;
    }

    /** A write that raced with the list is applied here, but the rebalance may miss it. */
    private Reply checkedWrite(Reply reply) {
        Failure refused = reply.hasFailure() ? null : refusal();
        return refused == null
                ? reply
                : Failures.reply(
                        reply.getId(),
                        Failures.of(Reason.FAILED, "the outcome of the write is unknown: " + refused.getMessage()));
    }

    /** Returns a receiver that replaces the result of a get by the refusal. */
    Consumer<Reply> checkingReads(Consumer<Reply> answer) {
        return reply -> {
            Failure refused = refusal();
            answer.accept(refused == null ? reply : Failures.reply(reply.getId(), refused));
        };
    }

    /** Returns a receiver that ends the watch once this server is a shard, instead of reporting moved keys as deleted. */
    WatchReceiver checking(WatchReceiver client) {
        return new WatchReceiver() {
            @Override
            public boolean isReady() {
                return client.isReady();
            }

            @Override
            public void send(WatchReply reply) {
                Failure refused = refusal();
                if (refused == null) {
                    client.send(reply);
                } else {
                    client.fail(refused);
                }
            }

            @Override
            public void fail(Failure failure) {
                client.fail(failure);
            }

            @Override
            public Runnable holdSnapshot(Runnable release) {
                return client.holdSnapshot(release);
            }
        };
    }
}
