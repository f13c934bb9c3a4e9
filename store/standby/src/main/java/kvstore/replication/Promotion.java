package kvstore.replication;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.replication.v1.FetchReply;
import kvstore.replication.v1.FetchRequest;

/**
 * Promotion of a standby that loses no write of a running primary (switchover). The standby catches up, fences the
 * primary, and fetches the remaining writes. Only an unreachable primary is left behind.
 *
 * <p>An interrupted promotion can be repeated: a fenced primary keeps sending changes to the standby that fenced it.
 */
public final class Promotion {
    private static final String WAY_OUT = "To promote the standby without that server's writes, stop the server first";

    private Promotion() {}

    /**
     * The outcome of a promotion.
     *
     * @param primary the address of the old primary
     * @param fenced whether it was fenced, and the promoted store has all its writes; otherwise it was unreachable
     */
    public record Result(String primary, boolean fenced) {}

    /**
     * Promotes the standby in a directory, and closes its store.
     *
     * @param links connects to the address of the primary
     * @param note receives the announcement of each irreversible step
     * @throws IOException if the primary is running but cannot hand over its writes; the store remains a standby
     * @throws IllegalArgumentException if the store is not a standby, or has never become consistent
     */
    public static Result run(
            KeyValueStore store,
            Path directory,
            StoreOptions options,
            Function<String, LeaderLink> links,
            LongSupplier ids,
            Consumer<String> note)
            throws IOException {
        try (store;
                LeaderLink primary = links.apply(
                        Standbys.promotable(store, directory, options).leader())) {
            if (!isRunning(primary, note)) {
                return new Result(Standbys.promote(store, directory, options, ids), false);
            }
            long keepBytes = LeaderOptions.defaults().keepBytes();
            try (Standby standby = Standby.open(store, directory, options, keepBytes, primary, ids)) {
                takeOver(standby, primary, ids, note);
                return new Result(Standbys.promote(store, directory, options, ids), true);
            }
        }
    }

    private static boolean isRunning(LeaderLink primary, Consumer<String> note) throws IOException {
        try {
            primary.fetch(FetchRequest.getDefaultInstance()); // rejected without any effect on replication
            return true;
        } catch (LeaderAwayException e) {
            if (e.isDenied()) {
                throw new IOException(
                        "cannot fence the running primary: " + e.getMessage() + ". Pass the --certs of kv follow. "
                                + WAY_OUT,
                        e);
            }
            note.accept(e.getMessage() + "; promoting without the writes that this standby has not received");
            return false;
        } catch (IOException e) {
            throw new IOException(
                    "the server at " + primary.address() + " is running, but is no longer a primary. " + WAY_OUT, e);
        }
    }

    private static void takeOver(Standby standby, LeaderLink primary, LongSupplier ids, Consumer<String> note)
            throws IOException {
        try {
            // This shortens the outage, and finds a refusal before the fence.
            if (!catchUp(standby, primary, false).getFenced()) {
                standby.changeId(ids.getAsLong()); // or a clone could pass for this standby repeating its promotion
            }
            note.accept("fencing " + primary.address() + ", which then rejects all requests");
            if (!catchUp(standby, primary, true).getFenced()) {
                throw new IOException("the primary at " + primary.address() + " is of a release that cannot be fenced;"
                        + " stop its clients, repeat this command to fetch their last writes, stop the primary, and"
                        + " repeat it once more");
            }
        } catch (RefusedStandbyException e) {
            throw new IOException(
                    "the server at " + primary.address() + " is running, and rejects this standby: " + e.getMessage()
                            + ". " + WAY_OUT,
                    e);
        } catch (LeaderAwayException e) {
            throw new IOException(
                    "the promotion was interrupted: " + e.getMessage() + "; run the same command again", e);
        }
    }

    /** Applies all writes that the primary has at its first response, and returns that response. */
    private static FetchReply catchUp(Standby standby, LeaderLink primary, boolean fence) throws IOException {
        FetchReply first = primary.fetch(request(standby, fence));
        standby.apply(first);
        while (standby.position() < first.getLastOperation()) {
            standby.apply(primary.fetch(request(standby, fence)));
        }
        return first;
    }

    /** A fencing request confirms no writes, because the primary would count the new ID as another standby. */
    private static FetchRequest request(Standby standby, boolean fence) {
        FetchRequest request = standby.request(0);
        return fence ? request.toBuilder().setFence(true).setWhole(false).build() : request;
    }
}
