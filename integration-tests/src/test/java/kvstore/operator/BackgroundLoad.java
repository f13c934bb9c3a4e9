package kvstore.operator;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import kvstore.net.KvClient;
import kvstore.waiting.Overload;
import org.jspecify.annotations.Nullable;

/** A client that stays connected and reads and writes continuously during all operator actions. */
final class BackgroundLoad implements AutoCloseable {
    private static final long TIMEOUT_MILLIS = 60_000;

    /** The pause while no caller is waiting for a round, which leaves CPU to the nodes. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Entries entries;
    private final KvClient client;
    private final Thread thread = new Thread(this::work, "load");
    private volatile boolean enough;
    private final AtomicLong rounds = new AtomicLong();
    private volatile long wanted;
    private volatile String trouble = "it gets no answer";
    private volatile @Nullable AssertionError wrong;

    BackgroundLoad(String addresses) throws IOException {
        this(addresses, new Entries("load"));
    }

    BackgroundLoad(String addresses, Entries entries) throws IOException {
        this.entries = entries;
        client = KvClient.connect(addresses);
        thread.start();
    }

    /** Closes this client, and returns a new one that continues to check the same entries. */
    BackgroundLoad reconnect(String addresses) throws IOException, InterruptedException {
        close();
        thread.join();
        throwIfWrong();
        return new BackgroundLoad(addresses, entries);
    }

    private void throwIfWrong() {
        AssertionError found = wrong;
        if (found != null) {
            throw found;
        }
    }

    private void work() {
        try (client) {
            while (!enough) {
                workOnce();
            }
        } catch (AssertionError e) {
            wrong = e;
        } catch (InterruptedException e) {
            return;
        }
    }

    private void workOnce() throws InterruptedException {
        try {
            entries.write(client, TIMEOUT_MILLIS);
            entries.read(client, TIMEOUT_MILLIS);
            if (rounds.incrementAndGet() >= wanted) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } catch (IOException e) {
            trouble = String.valueOf(e.getMessage());
        }
    }

    /** Returns the round count at which a round that started after this call has finished. */
    long afterNext() {
        return rounds.get() + 2;
    }

    /** Waits until the client has completed the given number of rounds. */
    void awaitRounds(long count, long timeoutMillis) throws InterruptedException {
        wanted = count;
        LockSupport.unpark(thread);
        Overload overload = new Overload();
        long started = System.nanoTime();
        while (rounds.get() < count) {
            throwIfWrong();
            if (System.nanoTime() - started > TimeUnit.MILLISECONDS.toNanos(timeoutMillis)) {
                if (!overload.allowsRetry()) {
                    throw new AssertionError("P17: new clients are served, but one that stayed connected is not: "
                            + trouble + " (" + overload + ")");
                }
                started = System.nanoTime();
            }
            TimeUnit.MILLISECONDS.sleep(5);
        }
    }

    @Override
    public void close() {
        enough = true;
        thread.interrupt();
    }
}
