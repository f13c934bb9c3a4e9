package kvstore.course.distributed;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.simple.server.Command;
import kvstore.simple.server.Reply;

/** Writes numbered keys, and remembers which of them the store has acknowledged. Thread-safe. */
final class Ledger {
    static final int VALUE_BYTES = 100;

    private final AtomicInteger next = new AtomicInteger();
    private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();

    /** The result of reading acknowledged keys back. A key is lost if it is absent, or has another value. */
    record Loss(int lost, int acknowledged) {}

    static Command put(int key) {
        return Command.of("SET", "key" + key, valueOf(key));
    }

    static Command get(int key) {
        return Command.of("GET", "key" + key);
    }

    private static byte[] valueOf(int key) {
        return Arrays.copyOf((key + ".").repeat(VALUE_BYTES / 2).getBytes(UTF_8), VALUE_BYTES);
    }

    /** Writes a new key. If that fails, the key is in doubt, and is never checked. */
    void write(Session session, Duration timeout) throws IOException, InterruptedException {
        int key = next.getAndIncrement();
        session.call(put(key), Reply.Status.class, timeout);
        acknowledged.add(key);
    }

    /** Has each client write a number of new keys. */
    void write(Clients clients, int keysEach) throws IOException, InterruptedException {
        clients.run(session -> {
            for (int written = 0; written < keysEach; written++) {
                write(session, Session.TIMEOUT);
            }
        });
    }

    /** Reads every acknowledged key. Forgets the lost ones, so that no later fault is blamed for them. */
    Loss check(Clients clients) throws IOException, InterruptedException {
        Queue<Integer> unread = new ConcurrentLinkedQueue<>(acknowledged);
        int before = unread.size();
        clients.run(session -> {
            for (Integer key = unread.poll(); key != null; key = unread.poll()) {
                if (!Arrays.equals(session.call(get(key), Reply.Bulk.class).value(), valueOf(key))) {
                    acknowledged.remove(key);
                }
            }
        });
        return new Loss(before - acknowledged.size(), before);
    }
}
