package kvstore.cluster.requests;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kvstore.StoreStats;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.state.GroupStore;
import kvstore.net.StatsMessage;
import kvstore.net.client.AddedStats;
import kvstore.net.link.Failures;
import kvstore.net.link.Ranges;
import kvstore.net.link.Workers;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;

/**
 * Serves statistics, flush and compaction requests for this node's stores. They can be slow, so they run on dedicated
 * threads.
 */
public final class Maintenance implements Closeable {
    private final Supplier<List<GroupMember>> members;
    private final ExecutorService work = Workers.few("kvstore-maintain");

    /** @param members supplies this node's replicas of all groups */
    public Maintenance(Supplier<List<GroupMember>> members) {
        this.members = members;
    }

    public void run(Request request, Consumer<Reply> answer) {
        work.execute(() -> {
            Reply.Builder reply = Reply.newBuilder().setId(request.getId());
            try {
                run(request, reply);
            } catch (IOException | RuntimeException e) {
                reply.setFailure(Failures.of(e));
            }
            answer.accept(reply.build());
        });
    }

    private void run(Request request, Reply.Builder reply) throws IOException {
        switch (request.getOperationCase()) {
            case STATS -> reply.setFigures(StatsMessage.of(stats()));
            case FLUSH ->
                forEach(store -> {
                    store.flush();
                    return store;
                });
            case COMPACT ->
                forEach(store -> {
                    store.compact(Ranges.of(request.getCompact().getRange()));
                    return store;
                });
            default ->
                throw new UnsupportedOperationException(
                        "this node does not know the request " + request.getOperationCase());
        }
    }

    private void forEach(GroupMember.Use<GroupStore> work) throws IOException {
        for (GroupMember member : members.get()) {
            member.use(work);
        }
    }

    /** Returns the statistics aggregated over all local replicas. */
    private StoreStats stats() throws IOException {
        List<StoreStats> all = new ArrayList<>();
        for (GroupMember member : members.get()) {
            all.add(member.use(GroupStore::stats)
                    .with("log_committed", member.committed(), "entries")
                    .with("log_applied", member.applied(), "entries")
                    .with("log_in_tables", member.durable(), "entries"));
        }
        return all.size() == 1 ? all.get(0) : AddedStats.of(all);
    }

    @Override
    public void close() {
        Workers.close(work);
    }
}
