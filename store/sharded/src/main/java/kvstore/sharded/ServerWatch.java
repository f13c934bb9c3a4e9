package kvstore.sharded;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import kvstore.net.ConnectionLostException;
import kvstore.net.RefusedException;
import kvstore.net.Watch;
import kvstore.net.WireForms;
import kvstore.net.v1.Event;
import kvstore.net.v1.Failure;
import kvstore.net.v1.WatchCursor;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;

/**
 * Watches the client writes on one server, until the server list changes.
 *
 * <p>A rebalance also writes, and those writes must be hidden. The {@link RebalanceCopier} writes to a server that does
 * not own the key yet, so its changes are filtered by key ownership. The {@link RebalanceCleaner} deletes only after
 * the server has a record of the next {@link ListRecord#epoch epoch}, so the watch rechecks the server's record after
 * every message.
 *
 * <p><b>Threads.</b> One reader; any thread may close the watch.
 */
final class ServerWatch {
    /**
     * How often an idle watch polls for a newer server list. Polling is needed because this server sends no message for
     * changes on a newly added server.
     */
    private static final Duration LOOK = Duration.ofMillis(500);

    private final Shards shards;
    private final ListRecord record;
    private final Server server;
    private final VersionOffsets offsets;
    private final Watch watch;

    /** @throws OutdatedListException if the server has a newer record */
    ServerWatch(Shards shards, ListRecord record, Server server, WatchRequest request) throws IOException {
        this.shards = shards;
        this.record = record;
        this.server = server;
        this.offsets = shards.offsets(record, server);
        this.watch = shards.at(server).withVersions().watch(WireForms.query(request));
    }

    Server server() {
        return server;
    }

    Optional<WatchCursor> cursor() {
        return WireForms.cursorOf(watch);
    }

    /** Returns the next message, which may contain only a cursor. Returns empty if keys have moved or are about to. */
    Optional<WatchReply> next() throws IOException, InterruptedException {
        WatchReply came = watch.next(LOOK).map(WireForms::of).orElse(WatchReply.getDefaultInstance());
        if (!awaitSameEpoch()) {
            return Optional.empty();
        }
        WatchReply.Builder reply = came.toBuilder().clearEvents();
        cursor().ifPresent(reply::setCursor);
        for (Event event : came.getEventsList()) {
            byte[] key = event.getKey().toByteArray();
            int slot = ServerList.slotOf(key);
            if (!ReservedKeys.isReserved(key) && record.list().serverOf(slot).equals(server)) {
                reply.addEvents(event.toBuilder().setVersion(offsets.shown(slot, event.getVersion())));
            }
        }
        return Optional.of(reply.build());
    }

    /**
     * Returns whether the server still owns the same keys. Waits while the server is down, like a single-server watch.
     */
    private boolean awaitSameEpoch() throws IOException, InterruptedException {
        ListRecord known = shards.record();
        while (known.epoch() == record.epoch() && known.step() != ListRecord.Step.CLOSING) {
            try {
                if (known.isSameAs(shards.at(server).record())) {
                    return true;
                }
                shards.catchUp(server);
            } catch (IOException e) {
                if (!mayPass(e)) {
                    throw e;
                }
                askOthers(known);
            }
            if (Thread.interrupted()) {
                throw new InterruptedException("interrupted while a server was down");
            }
            known = shards.record();
        }
        return false;
    }

    /** Checks the other servers for a newer record, in case the unreachable server has been removed. */
    private void askOthers(ListRecord known) throws IOException {
        for (Server other : known.servers()) {
            try {
                if (!other.equals(server) && shards.record().version() == known.version()) {
                    shards.catchUp(other);
                }
            } catch (IOException e) {
                if (!mayPass(e)) {
                    throw e;
                }
            }
        }
    }

    /** Returns whether a failure is transient, meaning that the server is currently unreachable or unavailable. */
    static boolean mayPass(IOException failure) {
        return failure instanceof ConnectionLostException
                || (failure instanceof RefusedException refused && refused.reason() == Failure.Reason.UNAVAILABLE);
    }

    void close() {
        watch.close();
    }
}
