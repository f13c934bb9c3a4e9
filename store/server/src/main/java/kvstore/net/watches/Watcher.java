package kvstore.net.watches;

import java.util.function.Consumer;
import kvstore.net.WatchReceiver;
import kvstore.net.v1.WatchReply;
import org.jspecify.annotations.Nullable;

/**
 * The server-side state of one watch. It has a position but no event buffer: missed events are reread from the change
 * history.
 *
 * <p><b>Threads.</b> Confined to the thread of {@link Watches}, except for {@link #proceed} and {@link #close}.
 */
final class Watcher implements WatchReceiver.Source {
    private final WatchedKeys keys;
    private final int slots;
    private final WatchReceiver client;
    private final Consumer<Watcher> onProceed;
    private final Consumer<Watcher> onClose;

    /** Whether changes are pushed as they happen. Otherwise the watcher has missed those after {@link #position}. */
    private boolean live;

    private long position;
    private final long begunNanos = System.nanoTime();
    private long lastSentNanos = begunNanos;
    private @Nullable CurrentEntries entries;

    /** @param slots the number of slots that the client expects the shard to own */
    Watcher(WatchedKeys keys, int slots, WatchReceiver client, Consumer<Watcher> onProceed, Consumer<Watcher> onClose) {
        this.keys = keys;
        this.slots = slots;
        this.client = client;
        this.onProceed = onProceed;
        this.onClose = onClose;
    }

    WatchedKeys keys() {
        return keys;
    }

    int slots() {
        return slots;
    }

    WatchReceiver client() {
        return client;
    }

    boolean isLive() {
        return live;
    }

    /** The revision up to which all changes have been sent. A live watcher may have received later ones too. */
    long position() {
        return position;
    }

    /** Switches to live delivery of the changes after the given revision. */
    void follow(long revision) {
        live = true;
        entries = null;
        position = revision;
    }

    /** Suspends live delivery until the watcher has caught up from the given revision. */
    void fallBehind(long revision) {
        live = false;
        entries = null;
        position = Math.max(position, revision);
    }

    /** Switches to sending all current entries. */
    void restart(CurrentEntries all) {
        live = false;
        position = 0;
        entries = all;
    }

    @Nullable
    CurrentEntries entries() {
        return entries;
    }

    void send(WatchReply reply) {
        lastSentNanos = System.nanoTime();
        client.send(reply);
    }

    /** The time since the watch started. */
    long ageNanos() {
        return System.nanoTime() - begunNanos;
    }

    long idleNanos() {
        return System.nanoTime() - lastSentNanos;
    }

    @Override
    public void proceed() {
        onProceed.accept(this);
    }

    @Override
    public void close() {
        onClose.accept(this);
    }
}
