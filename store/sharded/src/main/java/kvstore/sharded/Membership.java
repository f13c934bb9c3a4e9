package kvstore.sharded;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import kvstore.Cursor;
import kvstore.KeyRange;

/** Bootstraps a client: discovers and validates the servers' shard map before the store is used or rebalanced. */
final class Membership {
    private final Shards shards;
    private final ServerList given;

    Membership(Shards shards, ServerList given) {
        this.shards = shards;
        this.given = given;
    }

    /** Loads the servers' list and checks it against the given one. The very first client installs its own list. */
    void open() throws IOException {
        if (!findRecord()) {
            Optional<Server> full = withEntries().stream().findFirst();
            if (full.isPresent()) {
                throw new IllegalArgumentException(full.get()
                        + " has entries from before it shared them with others; to divide them, use 'kv --connect "
                        + given
                        + " shards move'");
            }
            begin(given);
        }
        finishBeginning();
        ListRecord record = shards.record();
        boolean agrees = record.list().placesLike(given)
                || record.otherIfAny().filter(given::placesLike).isPresent();
        if (!agrees) {
            throw new IllegalArgumentException("the entries are on the servers " + record.list()
                    + ", and this program was given " + given
                    + "; use the first list, or move the entries with 'kv --connect " + given + " shards move'");
        }
    }

    /**
     * Like {@link #open}, but for a rebalance: the keys may be on other servers, or on one previously unsharded server.
     */
    void openToMove() throws IOException {
        if (!findRecord()) {
            List<Server> full = withEntries();
            if (full.size() > 1) {
                throw new IllegalArgumentException(
                        full.get(0) + " and " + full.get(1)
                                + " have entries of two stores; export those of one, and import them when the servers are one store");
            }
            if (full.isEmpty()) {
                throw new IllegalArgumentException(
                        "none of these servers has entries yet, so there is nothing to move: servers=" + given
                                + "; name at least one that has some");
            }
            begin(new ServerList(given.method(), full));
        }
        finishBeginning();
    }

    /**
     * Adopts the newest record found on the given servers, ignoring servers that have left their store. Returns whether
     * a record was found.
     *
     * @throws IOException if no record was found and some server could not be queried
     */
    private boolean findRecord() throws IOException {
        List<IOException> failures = new ArrayList<>();
        String store = "";
        for (Server server : given.servers()) {
            try {
                byte[] stored = shards.at(server).record();
                ListRecord there = stored == null ? null : ListRecord.parse(stored);
                if (there != null && there.uses(server)) {
                    if (!store.isEmpty() && !store.equals(there.store())) {
                        throw new IllegalArgumentException(
                                server + " shares its entries with other servers: " + there.list() + ", and not "
                                        + shards.record().list() + "; give each sharded store servers of its own");
                    }
                    store = there.store();
                    shards.learn(there);
                }
            } catch (IOException e) {
                failures.add(e);
            }
        }
        if (store.isEmpty() && !failures.isEmpty()) {
            IOException first = failures.get(0);
            failures.subList(1, failures.size()).forEach(first::addSuppressed);
            throw first;
        }
        return !store.isEmpty();
    }

    private void begin(ServerList list) throws IOException {
        ListRecord first = ListRecord.first(UUID.randomUUID().toString(), list);
        byte[] stored = shards.at(first.home()).record();
        boolean isFree = stored == null || !ListRecord.parse(stored).uses(first.home());
        if (isFree && shards.at(first.home()).replaceRecord(stored, first.bytes())) {
            shards.learn(first);
        } else if (!findRecord()) {
            throw new IOException("the list of servers is changing; try again: servers=" + list);
        }
    }

    private void finishBeginning() throws IOException {
        while (shards.record().step() == ListRecord.Step.NEW) {
            ListRecord first = shards.record();
            try {
                shards.spread(first, first.servers());
                shards.advance(first, first.settled());
            } catch (OutdatedListException e) {
                shards.catchUp(e.server());
            }
        }
    }

    private List<Server> withEntries() throws IOException {
        List<Server> full = new ArrayList<>();
        for (Server server : given.servers()) {
            if (hasEntries(shards.at(server))) {
                full.add(server);
            }
        }
        return full;
    }

    static boolean hasEntries(Shard shard) throws IOException {
        try (Cursor cursor = shard.store().scan(KeyRange.all())) {
            while (cursor.next()) {
                if (!ReservedKeys.isReserved(cursor.key())) {
                    return true;
                }
            }
            return false;
        }
    }
}
