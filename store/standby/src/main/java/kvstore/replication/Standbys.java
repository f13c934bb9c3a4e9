package kvstore.replication;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.io.Disk;

/** Utilities for inspecting the replication role of a store directory and for promoting a standby. */
public final class Standbys {
    private Standbys() {}

    /** Returns the store's role, or empty if the store has never had or been a standby. */
    public static Optional<Role> roleOf(Path directory, Disk disk) throws IOException {
        return ReplicationState.read(directory, disk).map(ReplicationState::role);
    }

    /**
     * Checks that the store in a directory may accept direct writes, as opposed to only replicated ones.
     *
     * @throws NotLeaderException if the store is a standby, or was replaced by a promoted standby
     */
    public static void requireLeader(Path directory, Disk disk) throws IOException {
        Optional<ReplicationState> state = ReplicationState.read(directory, disk);
        if (state.isPresent() && state.get().role() != Role.LEADER) {
            throw notLeader(state.get());
        }
    }

    static NotLeaderException notLeader(ReplicationState state) {
        String leader = state.leader().isEmpty() || state.isFenced() ? "another server" : state.leader();
        return new NotLeaderException(
                switch (state.role()) {
                    case COPYING ->
                        "the store is a copy of " + leader
                                + " that is not finished; resume it with kv follow, or give another directory";
                    case REPLACED ->
                        "this store was replaced: a standby was promoted, and " + leader
                                + " leads since; use that one, or follow it with kv follow ADDRESS --data DIR";
                    default ->
                        "the store is a standby of " + leader
                                + ", and only follows; write there, or make it a store of its own with kv promote";
                });
    }

    /**
     * Promotes a standby to leader and starts a new epoch. The epoch lets the old leader and its standbys detect that
     * the old leader was replaced. This method does not contact the old leader; {@link Promotion} does.
     *
     * @param store the open store, whose replication must have stopped
     * @param options the options that the store was opened with
     * @return the address of the old leader
     * @throws IllegalArgumentException if the store is not a standby, or has never become consistent
     */
    public static String promote(KeyValueStore store, Path directory, StoreOptions options, LongSupplier ids)
            throws IOException {
        ReplicationState state = promotable(store, directory, options);
        long position = ReplicatedStore.lastOperation(store) + state.offset();
        store.sync();
        state.as(Role.LEADER)
                .with(state.lineage().promoted(ids.getAsLong(), position))
                .write(directory, options.disk());
        return state.leader();
    }

    /** Returns the state of a standby, or throws as {@link #promote} does. */
    static ReplicationState promotable(KeyValueStore store, Path directory, StoreOptions options) throws IOException {
        ReplicationState state = ReplicationState.read(directory, options.disk())
                .filter(found -> found.role() == Role.STANDBY || found.role() == Role.COPYING)
                .orElseThrow(
                        () -> new IllegalArgumentException("there is no standby to promote: directory=" + directory));
        if (state.role() == Role.COPYING || ReplicatedStore.lastOperation(store) + state.offset() < state.wholeAt()) {
            throw new IllegalArgumentException(
                    "the first copy was not finished, so this is not a consistent state of the leader; resume it with kv follow"
                            + " first: directory=" + directory);
        }
        return state;
    }
}
