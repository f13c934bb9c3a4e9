package kvstore.sharded;

import java.io.Closeable;
import java.io.IOException;
import kvstore.WriteBatch;
import kvstore.net.Login;

/**
 * Online rebalancing: changes the server list of a sharded store and moves keys to their new owners, while clients
 * continue to read and write.
 *
 * <p>A rebalance may be interrupted or crash at any point. Running it again with the same list resumes it. Running it
 * with the old list rolls it back, as long as the new list has not taken effect.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class ShardMove implements Closeable {
    /**
     * The limit on catch-up rounds. If writers keep outpacing the copy, the final, blocking round takes longer instead.
     */
    private static final int MAX_ROUNDS = 20;

    /** The long-running phases of a rebalance, in order. */
    public enum Work {
        COPYING("copied"),
        COPYING_CHANGES("changed meanwhile, and copied again"),
        CLEANING("removed where they were");

        private final String words;

        Work(String words) {
            this.words = words;
        }

        /** Returns the text that follows an entry count in progress messages. */
        public String words() {
            return words;
        }
    }

    /** A listener for the progress of a rebalance. */
    public interface Progress {
        /** A listener that ignores all events. */
        Progress NONE = new Progress() {};

        /** Called after each batch, with the number of entries processed so far in this phase. */
        default void at(Work work, long entries) {}

        /** Reports a warning that does not stop the rebalance. */
        default void note(String text) {}
    }

    private final Shards shards;
    private final ServerList target;
    private final Progress progress;

    private long removed;

    private ShardMove(Shards shards, ServerList target, Progress progress) {
        this.shards = shards;
        this.target = target;
        this.progress = progress;
    }

    /**
     * Prepares a rebalance by locating the existing data.
     *
     * @param servers the target list, in the syntax of {@link ServerList#parse}; at least one of these servers must
     *     already hold data
     */
    public static ShardMove to(String servers, Progress progress) throws IOException {
        return to(servers, Login.NONE, progress);
    }

    /** Prepares a rebalance on servers that require TLS certificates. */
    public static ShardMove to(String servers, Login login, Progress progress) throws IOException {
        return to(ServerList.parse(servers), progress, new Shards(server -> new ServedShard(server, login)));
    }

    static ShardMove to(ServerList target, Progress progress, Shards shards) throws IOException {
        try {
            new Membership(shards, target).openToMove();
            return new ShardMove(shards, target, progress);
        } catch (IOException | RuntimeException | Error e) {
            try (shards) {
                throw e;
            }
        }
    }

    /** Runs the rebalance. Returns when every key is on its owner in the new list, and on no other server. */
    public void run() throws IOException {
        while (!isDone(shards.record())) {
            try {
                next(shards.record());
            } catch (OutdatedListException e) {
                shards.catchUp(e.server()); // another client advanced the record, or a server lags behind
            }
        }
    }

    private boolean isDone(ListRecord record) {
        return record.step() == ListRecord.Step.SETTLED
                && record.list().method() == target.method()
                && record.list().servers().equals(target.servers());
    }

    private void next(ListRecord record) throws IOException {
        switch (record.step()) {
            case SETTLED -> {
                requireEmptyNewcomers(record);
                boolean moves = !record.list().placesLike(target);
                shards.advance(record, moves ? record.copyingTo(target) : record.settledAs(target));
            }
            case COPYING -> {
                if (record.list().placesLike(target)) {
                    shards.advance(record, record.cancelled());
                } else {
                    copy(record);
                }
            }
            case CLOSING -> shards.finish(record);
            case CLEANING -> {
                clean(record);
                shards.advance(record, record.settled());
            }
            default -> throw new IllegalStateException("a list that is used has settled: record=" + record);
        }
    }

    private void requireEmptyNewcomers(ListRecord record) throws IOException {
        for (Server server : target.servers()) {
            if (!record.list().has(server) && Membership.hasEntries(shards.at(server))) {
                throw new IllegalArgumentException(server
                        + " has entries of its own, which would be mixed with those of the others; start it with a new"
                        + " directory");
            }
        }
    }

    private void copy(ListRecord record) throws IOException {
        if (!record.other().placesLike(target)) {
            throw new IllegalArgumentException("entries are being moved from " + record.list() + " to " + record.other()
                    + "; finish that with 'kv --connect " + record.other()
                    + " shards move', or take it back with the first"
                    + " list");
        }
        shards.spread(record, record.servers());
        RebalanceCopier copier = new RebalanceCopier(shards, record);
        if (record.round() == 1) {
            long copied = 0;
            for (int some = copier.copyNext(); some > 0; some = copier.copyNext()) {
                copied += some;
                progress.at(Work.COPYING, copied);
            }
            shards.advance(record, record.nextRound());
            return;
        }
        long changed = copier.copyChanged();
        progress.at(Work.COPYING_CHANGES, changed);
        boolean isLast = changed <= shards.entriesAtOnce() || record.round() > MAX_ROUNDS; // keeps the last round short
        shards.advance(record, isLast ? record.closing() : record.nextRound());
    }

    private void clean(ListRecord record) throws IOException {
        shards.spread(record, record.list().servers());
        for (Server server : record.list().servers()) {
            clean(record, server);
        }
        for (Server server : record.other().servers()) {
            if (!record.list().has(server)) {
                try {
                    release(record, server);
                } catch (OutdatedListException e) {
                    throw e;
                } catch (IOException e) {
                    progress.note(server + " has left, and could not be emptied: " + e.getMessage()
                            + "; delete its data before you use it again");
                }
            }
        }
    }

    /** Empties a server that has left, so that it can be reused. */
    private void release(ListRecord record, Server server) throws IOException {
        if (shards.at(server).record() == null) {
            return; // already released by an earlier attempt
        }
        shards.catchUp(server);
        clean(record, server);
        shards.at(server).write(new WriteBatch().delete(ReservedKeys.record()), record.bytes());
    }

    private void clean(ListRecord record, Server server) throws IOException {
        RebalanceCleaner cleaner = new RebalanceCleaner(shards, record, server);
        while (!cleaner.isDone()) {
            removed += cleaner.deleteNext();
            progress.at(Work.CLEANING, removed);
        }
    }

    /** Closes the connections. An unfinished rebalance can be resumed later. */
    @Override
    public void close() throws IOException {
        shards.close();
    }
}
