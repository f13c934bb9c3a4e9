package kvstore.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.net.KvClient;
import org.jspecify.annotations.Nullable;

/**
 * Keys with increasing values, so that a read detects lost, stale or never-written values. The keys cover all shards.
 * One thread writes; any thread may read.
 */
final class Entries {
    private static final int COUNT = 48;
    private static final int ROUNDS_OF_A_LARGE_ONE = 50;
    private static final int LARGE = 1_000_000;

    private final List<Entry> all = new ArrayList<>();
    private final int padding;

    /** A key with its last sent and last acknowledged value. */
    private static final class Entry {
        private final byte[] key;

        /** Unacknowledged values, which may still be applied at any time. */
        private final Set<Long> unanswered = ConcurrentHashMap.newKeySet();

        private final AtomicLong sent = new AtomicLong();
        private volatile long acknowledged;

        Entry(String key) {
            this.key = key.getBytes(UTF_8);
        }
    }

    Entries(String prefix) {
        this(prefix, LARGE);
    }

    /** Returns entries whose values all stay small, so that they cause no flush or compaction. */
    static Entries small(String prefix) {
        return new Entries(prefix, 0);
    }

    private Entries(String prefix, int padding) {
        this.padding = padding;
        for (int i = 0; i < COUNT; i++) {
            all.add(new Entry(prefix + i));
        }
    }

    /** Writes the next value of each key. */
    void write(KvClient client, long timeoutMillis) throws IOException, InterruptedException {
        List<CompletableFuture<?>> answers = new ArrayList<>();
        for (int i = 0; i < COUNT; i++) {
            Entry entry = all.get(i);
            long value = entry.sent.incrementAndGet();
            entry.unanswered.add(value);
            answers.add(client.putAsync(entry.key, bytes(value, i)).thenRun(() -> {
                entry.acknowledged = value;
                entry.unanswered.remove(value);
            }));
        }
        await(answers, timeoutMillis, "written");
    }

    /** Occasionally returns a large value, which takes longer to reach the disk. */
    private byte[] bytes(long value, int entry) {
        String text = Long.toString(value);
        return ((value + entry) % ROUNDS_OF_A_LARGE_ONE == 0 ? text + " ".repeat(padding) : text).getBytes(UTF_8);
    }

    /**
     * Reads and checks each key.
     *
     * @throws AssertionError if a value is impossible
     * @throws IOException if a key cannot be read
     */
    void read(KvClient client, long timeoutMillis) throws IOException, InterruptedException {
        List<CompletableFuture<?>> answers = new ArrayList<>();
        for (Entry entry : all) {
            long before = entry.acknowledged;
            answers.add(client.getAsync(entry.key).thenAccept(found -> check(entry, before, found)));
        }
        await(answers, timeoutMillis, "read");
    }

    /** Reads key-value pairs that were written only once, and throws {@link AssertionError} if one differs. */
    static void requireUnchanged(KvClient client, Map<String, String> pairs) throws IOException {
        for (Map.Entry<String, String> pair : pairs.entrySet()) {
            byte[] found = client.get(pair.getKey().getBytes(UTF_8));
            if (!Arrays.equals(found, pair.getValue().getBytes(UTF_8))) {
                throw new AssertionError("P20: " + pair.getKey() + (found == null ? " is lost" : " has a wrong value"));
            }
        }
    }

    private static void check(Entry entry, long before, byte @Nullable [] found) {
        long value = found == null ? 0 : Long.parseLong(new String(found, UTF_8).strip());
        if ((value < before && !entry.unanswered.contains(value)) || value > entry.sent.get()) {
            throw new AssertionError("P20: " + new String(entry.key, UTF_8) + " is " + value + "; acknowledged: "
                    + before + ", sent: " + entry.sent + ", without an answer: " + entry.unanswered);
        }
    }

    private static void await(List<CompletableFuture<?>> answers, long timeoutMillis, String done)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        int failed = 0;
        String reason = "";
        for (CompletableFuture<?> answer : answers) {
            try {
                answer.get(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                failed++;
                reason = "no answer";
            } catch (ExecutionException e) {
                if (e.getCause() instanceof AssertionError wrong) {
                    throw wrong;
                }
                failed++;
                reason = String.valueOf(e.getCause());
            }
        }
        if (failed > 0) {
            throw new IOException(failed + " of " + answers.size() + " keys cannot be " + done + " within "
                    + timeoutMillis / 1_000 + " s: " + reason);
        }
    }
}
