package kvstore.sharded;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The versioned shard map that every server of a sharded store holds: the server list that determines key placement
 * and, during a rebalance, the rebalance's progress. Servers store it in the format of {@link ListText}. Immutable.
 *
 * <p>Records are totally ordered. Each has the next version number, and is created only after the previous record's
 * step is complete.
 */
final class ListRecord {
    /** The phases of the shard map, in order. */
    enum Step {
        /** The first list is being distributed to the servers. No keys are read or written yet. */
        NEW,
        /** No rebalance is in progress. */
        SETTLED,
        /**
         * Keys are being copied to their owners in the other list. The old list still applies, and writers mark changed
         * keys.
         */
        COPYING,
        /** The final changes are being copied. Reads and writes of moving keys are blocked. */
        CLOSING,
        /**
         * The new list applies, and the other list is the old one. Moved keys are being deleted from their old servers.
         */
        CLEANING
    }

    private final String store;
    private final long version;
    private final Step step;
    private final int round;
    private final ServerList list;
    private final @Nullable ServerList other;
    private final byte[] bytes;

    /**
     * Creates a record.
     *
     * @param store the unique ID of the sharded store
     * @param round the copy round, starting at 1; 0 in steps without rounds
     * @param list the current placement
     * @param other the future or previous placement, if a rebalance is in progress
     */
    ListRecord(String store, long version, Step step, int round, ServerList list, @Nullable ServerList other) {
        this.store = store;
        this.version = version;
        this.step = step;
        this.round = round;
        this.list = list;
        this.other = other;
        this.bytes = ListText.of(this).getBytes(UTF_8);
    }

    static ListRecord first(String store, ServerList list) {
        return new ListRecord(store, 1, Step.NEW, 0, list, null);
    }

    /** @throws IOException if this version cannot parse the record */
    static ListRecord parse(byte[] bytes) throws IOException {
        return ListText.parse(new String(bytes, UTF_8));
    }

    ListRecord settled() {
        return settledAs(list);
    }

    /**
     * Returns the next settled record, for a list with the same placement but possibly different addresses or order.
     */
    ListRecord settledAs(ServerList same) {
        return new ListRecord(store, version + 1, Step.SETTLED, 0, same, null);
    }

    ListRecord copyingTo(ServerList target) {
        return new ListRecord(store, version + 1, Step.COPYING, 1, list, target);
    }

    ListRecord nextRound() {
        return new ListRecord(store, version + 1, Step.COPYING, round + 1, list, other);
    }

    ListRecord closing() {
        return new ListRecord(store, version + 1, Step.CLOSING, round + 1, list, other);
    }

    ListRecord moved() {
        return new ListRecord(store, version + 1, Step.CLEANING, 0, /* list= */ other(), /* other= */ list);
    }

    /** Returns the record that cancels the rebalance and keeps the old list. */
    ListRecord cancelled() {
        return new ListRecord(store, version + 1, Step.CLEANING, 0, list, other());
    }

    String store() {
        return store;
    }

    long version() {
        return version;
    }

    /**
     * Returns a number that changes only when a change of the list takes effect. Within an epoch, no key changes
     * servers.
     */
    long epoch() {
        return step == Step.CLEANING ? version + 1 : version - round;
    }

    Step step() {
        return step;
    }

    int round() {
        return round;
    }

    ServerList list() {
        return list;
    }

    /** @throws IllegalStateException if no rebalance is in progress */
    ServerList other() {
        return otherIfAny().orElseThrow(() -> new IllegalStateException("there is one list only: step=" + step));
    }

    Optional<ServerList> otherIfAny() {
        return Optional.ofNullable(other);
    }

    /** Returns the servers of both lists, without duplicates. */
    List<Server> servers() {
        Stream<Server> more =
                otherIfAny().stream().flatMap(there -> there.servers().stream()).filter(server -> !list.has(server));
        return Stream.concat(list.servers().stream(), more).toList();
    }

    /** Returns the current owner of a key. */
    Server serverOf(byte[] key) {
        return list.serverOf(key);
    }

    /** Returns whether a slot is being moved to another server. */
    boolean moves(int slot) {
        return (step == Step.COPYING || step == Step.CLOSING)
                && !list.serverOf(slot).name().equals(other().serverOf(slot).name());
    }

    /**
     * Returns whether a server holds or will hold keys of this store. A server that has left is free for other uses.
     */
    boolean uses(Server server) {
        return list.has(server) || (step != Step.CLEANING && other != null && other.has(server));
    }

    /**
     * Returns the server on which the next record is committed. The choice does not depend on the order of the list.
     */
    Server home() {
        return list.servers().stream()
                .min((one, two) -> one.name().compareTo(two.name()))
                .orElseThrow();
    }

    /** Returns the serialized form that servers store. */
    byte[] bytes() {
        return bytes.clone();
    }

    boolean isSameAs(byte @Nullable [] stored) {
        return Arrays.equals(bytes, stored);
    }

    /** Returns a human-readable summary. */
    @Override
    public String toString() {
        return step.name().toLowerCase(Locale.ROOT) + ", version " + version + ": " + list;
    }
}
