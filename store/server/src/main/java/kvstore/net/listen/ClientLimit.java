package kvstore.net.listen;

import java.util.concurrent.atomic.AtomicInteger;
import kvstore.net.link.LimitLog;
import kvstore.net.link.OpenFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits concurrent client connections by a fixed maximum and by the available file descriptors. Rejections are logged
 * at most once a minute. Thread-safe.
 */
public final class ClientLimit {
    private static final Logger LOG = LoggerFactory.getLogger(ClientLimit.class);

    private final int most;
    private final String protocol;
    private final AtomicInteger clients = new AtomicInteger();
    private final LimitLog log = new LimitLog(LOG::warn);

    /** @param protocol the protocol name for log messages */
    public ClientLimit(int most, String protocol) {
        this.most = most;
        this.protocol = protocol;
    }

    /**
     * Tries to admit a client. On {@code false}, reject the client; otherwise call {@link #leave} when it disconnects.
     */
    public boolean enter() {
        int connected = clients.incrementAndGet();
        if (connected <= most && OpenFiles.mayOpen()) {
            return true;
        }
        leave();
        if (log.warn("{} clients of {} are connected, which is the limit; more are refused", connected - 1, protocol)) {
            String trouble = OpenFiles.trouble();
            if (!trouble.isEmpty()) {
                LOG.warn("{}", trouble);
            }
        }
        return false;
    }

    /** Returns the number of connected clients. */
    public int count() {
        return clients.get();
    }

    public void leave() {
        clients.decrementAndGet();
    }
}
