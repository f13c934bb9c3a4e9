package kvstore.sharded;

import java.io.Closeable;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import kvstore.KeyValueStore;
import org.jspecify.annotations.Nullable;

/**
 * A client's connections to the servers of a sharded store, and the newest {@link ListRecord} that it has seen.
 *
 * <p>Clients advance the record cooperatively. The next record is committed by a compare-and-set on the {@link
 * ListRecord#home home} server. Any client that finds a server with an older record then propagates the new one.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Shards implements Closeable {
    private static final int ENTRIES_AT_ONCE = 1_000;

    private final Connector connector;
    private final int entriesAtOnce;
    private final Map<String, Shard> byName = new ConcurrentHashMap<>();

    // Only ever replaced by a newer record, under this object's lock.
    private volatile @Nullable ListRecord known;

    Shards(Connector connector) {
        this(connector, ENTRIES_AT_ONCE);
    }

    /** @param entriesAtOnce the maximum number of entries that a rebalance moves in one batch */
    Shards(Connector connector, int entriesAtOnce) {
        this.connector = connector;
        this.entriesAtOnce = entriesAtOnce;
    }

    int entriesAtOnce() {
        return entriesAtOnce;
    }

    /** Opens a resource, such as a cursor, on one server. */
    interface Opening<T extends Closeable> {
        T at(KeyValueStore store) throws IOException;
    }

    /** Resources that were opened on all servers under the same record. */
    record Opened<T extends Closeable>(ListRecord record, Map<Server, T> parts) implements Closeable {
        @Override
        public void close() throws IOException {
            closeAll(parts.values());
        }
    }

    Shard at(Server server) {
        return byName.computeIfAbsent(server.name(), name -> connector.connect(server));
    }

    ListRecord record() {
        return Objects.requireNonNull(known, "the list of servers is read first");
    }

    synchronized void learn(ListRecord record) {
        if (known == null || record.version() > known.version()) {
            known = record;
        }
    }

    /**
     * Returns the record to use for a slot. If the final step of a rebalance blocks the slot, completes that step
     * first.
     */
    ListRecord recordFor(int slot) throws IOException {
        ListRecord record = record();
        while (record.step() == ListRecord.Step.CLOSING && record.moves(slot)) {
            finish(record);
            record = record();
        }
        return record;
    }

    /** Returns the record to use for all slots, after completing any final step of a rebalance. */
    ListRecord recordForAll() throws IOException {
        ListRecord record = record();
        while (record.step() == ListRecord.Step.CLOSING) {
            finish(record);
            record = record();
        }
        return record;
    }

    /**
     * Completes the {@code CLOSING} step, which blocks the moving keys. Any client that needs those keys does this
     * itself, so it never waits for a client that may have crashed. Several clients may do so concurrently.
     */
    synchronized void finish(ListRecord closing) throws IOException {
        if (record() != closing) {
            return; // another thread has already advanced the record
        }
        try {
            spread(closing, closing.servers());
            new RebalanceCopier(this, closing).copyChanged();
            VersionHandover.run(this, closing);
            advance(closing, closing.moved());
        } catch (OutdatedListException e) {
            catchUp(e.server());
        }
    }

    /** Commits the successor of a record whose step is complete. */
    void advance(ListRecord from, ListRecord to) throws IOException {
        if (!at(from.home()).replaceRecord(from.bytes(), to.bytes())) {
            throw new OutdatedListException(from.home());
        }
        learn(to);
    }

    /** Ensures that the servers have the record, so that they reject writes from clients with an older one. */
    void spread(ListRecord record, List<Server> servers) throws IOException {
        for (Server server : servers) {
            while (!record.isSameAs(at(server).record())) {
                catchUp(server);
                if (record() != record) {
                    throw new OutdatedListException(server);
                }
            }
        }
    }

    /**
     * Sends the server-list record to a server and reads the server's version offsets. The offsets stay valid until the
     * server receives a newer record.
     */
    VersionOffsets offsets(ListRecord record, Server server) throws IOException {
        spread(record, List.of(server)); // must come first: under an older record, the offsets may still change
        return VersionOffsets.read(at(server));
    }

    /**
     * Reconciles records after a server rejected a request: adopts the server's record if it is newer, and otherwise
     * replaces it.
     */
    void catchUp(Server server) throws IOException {
        ListRecord own = record();
        byte[] stored = at(server).record();
        ListRecord there = stored == null ? null : ListRecord.parse(stored);
        boolean isOfAnother = there != null && !there.store().equals(own.store());
        if (there != null && !isOfAnother && there.version() >= own.version()) {
            learn(there);
            return;
        }
        if ((there == null || isOfAnother) && !own.uses(server)) {
            return; // another thread has learned since the request that the server has left
        }
        if (there == null && !joins(server, own) && learnFromOthers(own)) {
            return; // the server has left and was emptied
        }
        if (there == null || isOfAnother) {
            requireFree(server, own, there);
        }
        at(server).replaceRecord(stored, own.bytes()); // the caller's retry detects a lost race
    }

    private static boolean joins(Server server, ListRecord own) {
        return own.step() == ListRecord.Step.NEW
                || (own.round() == 1 && !own.list().has(server));
    }

    /** Adopts any newer record from the other servers, and returns whether there was one. */
    private boolean learnFromOthers(ListRecord own) throws IOException {
        for (Server server : own.servers()) {
            byte[] stored = at(server).record();
            if (stored != null) {
                learn(ListRecord.parse(stored));
            }
        }
        return record() != own;
    }

    /** Checks that a server without this store's record is a joining server, and is not used by another store. */
    private static void requireFree(Server server, ListRecord own, @Nullable ListRecord there) throws IOException {
        if (there != null && there.uses(server)) {
            throw new IOException(server + " belongs to another sharded store, over " + there.list()
                    + "; give each one servers of its own");
        }
        if (!joins(server, own)) {
            throw new IOException(server + " has lost its list of servers, and probably its entries; start it with the"
                    + " data that it had");
        }
    }

    /** Opens a resource on every server, retrying until all of them were opened under the same record. */
    <T extends Closeable> Opened<T> openAll(Opening<T> opening) throws IOException {
        while (true) {
            Opened<T> opened = new Opened<>(recordForAll(), new LinkedHashMap<>());
            Server outdated = null;
            try {
                for (Server server : opened.record().list().servers()) {
                    opened.parts().put(server, opening.at(at(server).store()));
                }
                for (Server server : opened.parts().keySet()) {
                    if (!opened.record().isSameAs(at(server).record())) {
                        outdated = server;
                    }
                }
            } catch (IOException | RuntimeException | Error e) {
                try (opened) {
                    throw e;
                }
            }
            if (outdated == null) {
                return opened;
            }
            opened.close();
            catchUp(outdated);
        }
    }

    @Override
    public void close() throws IOException {
        closeAll(byName.values());
    }

    static void closeAll(Iterable<? extends Closeable> all) throws IOException {
        forEach(all, Closeable::close);
    }

    /** An action on one element that may throw an {@link IOException}. */
    interface Call<T> {
        void on(T one) throws IOException;
    }

    /** Applies an action to every element, even if some fail, and then throws the first failure. */
    static <T> void forEach(Iterable<? extends T> all, Call<T> call) throws IOException {
        IOException first = null;
        for (T one : all) {
            try {
                call.on(one);
            } catch (IOException e) {
                if (first == null) {
                    first = e;
                } else {
                    first.addSuppressed(e);
                }
            }
        }
        if (first != null) {
            throw first;
        }
    }
}
