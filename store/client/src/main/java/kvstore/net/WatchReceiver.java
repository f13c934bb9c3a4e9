package kvstore.net;

import kvstore.net.v1.Failure;
import kvstore.net.v1.WatchReply;

/**
 * The flow-controlled sink to which a {@link StoreService} sends the events of a watch.
 *
 * <p><b>Threads.</b> Any.
 */
public interface WatchReceiver {
    /** The no-op source of a rejected watch. */
    Source NOTHING = new Source() {
        @Override
        public void proceed() {}

        @Override
        public void close() {}
    };

    /** Returns whether the client can accept more events. If not, {@link Source#proceed} is called once it can. */
    boolean isReady();

    /** Sends events. Call only while the client is ready, because undelivered events are buffered in memory. */
    void send(WatchReply reply);

    /** Ends the watch with a failure. */
    void fail(Failure failure);

    /**
     * Reports that the producer holds a snapshot for this client, until it runs the returned action.
     *
     * @param release closes the snapshot; called if the server's readers retain too much memory
     */
    default Runnable holdSnapshot(Runnable release) {
        return () -> {};
    }

    /** The producer of a watch's events. Its methods run on a network thread and must not block. */
    interface Source {
        /** Signals that the client is ready again. */
        void proceed();

        /** Signals that the client has disconnected. */
        void close();
    }
}
