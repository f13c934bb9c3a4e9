package kvstore.replication;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import kvstore.net.Login;
import kvstore.net.link.Workers;
import kvstore.replication.v1.FetchRequest;
import kvstore.replication.v1.Refusal.Reason;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fences the previous leader after a promotion, by retrying a notification until that server is reachable again. Until
 * then, the previous leader cannot know that it was replaced.
 */
public final class Succession implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Succession.class);

    private static final int SECONDS_BETWEEN = 5;

    private final LeadingStore store;
    private final String address;
    private final Login login;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Workers.named("kv-succession"));

    /** @param address the address at which clients reach this store */
    public Succession(LeadingStore store, String address) {
        this(store, address, Login.NONE);
    }

    /** Creates an instance for servers that require TLS certificates. */
    public Succession(LeadingStore store, String address, Login login) {
        this.login = login;
        this.store = store;
        this.address = address;
        if (!store.role().predecessor().isEmpty()) {
            Future<?> _ = thread.scheduleWithFixedDelay(this::tell, 0, SECONDS_BETWEEN, TimeUnit.SECONDS);
        }
    }

    private void tell() {
        try (RemoteLeader old = new RemoteLeader(store.role().predecessor(), login)) {
            if (isReplaced(old, store.role().announcement(address))) {
                LOG.info("{} was notified that this store has replaced it", old.address());
                store.role().forgetPredecessor();
                thread.shutdown();
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("the old leader cannot be notified yet", e);
        }
    }

    static boolean isReplaced(LeaderLink old, FetchRequest announcement) throws IOException {
        return old.fetch(announcement).getRefusal().getReason() == Reason.REPLACED;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
