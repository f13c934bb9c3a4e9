package kvstore.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import kvstore.net.KvClient;
import kvstore.net.Update;

/**
 * The keys whose blocks a {@link FaultTrial} makes faulty. They share a shard, exceed the block cache, and contain
 * random markers by which their bytes are found in uncompressed files. Each trial overwrites the same keys.
 */
final class ColdData {
    static final String TAG = "{cold}";

    /** Smaller than one large value, and than the TTL index. */
    static final String CACHE_SIZE = "64KB";

    /** The large value that the drawn fault affects. */
    static final int FAULTY = 3;

    /** The large value that is corrupted to cause a repair. */
    static final int REPAIRED = 1;

    private static final int LARGE_VALUES = 5;
    private static final int LARGE_CHARACTERS = 80_000;
    private static final int TTL_KEYS = 64;
    private static final int TTL_KEY_CHARACTERS = 2_000;
    private static final int MARKER_CHARACTERS = 32;

    private final Map<String, String> large = new LinkedHashMap<>();
    private final Map<String, String> withTtl = new LinkedHashMap<>();
    private final String logMarker;
    private final boolean expires;

    /** @param expires whether the keys with a TTL expire during the trial */
    ColdData(Random random, boolean expires) {
        this.expires = expires;
        for (int i = 0; i < LARGE_VALUES; i++) {
            large.put(TAG + i, hex(random, LARGE_CHARACTERS));
        }
        for (int i = 0; i < TTL_KEYS; i++) {
            String key = TAG + "ttl" + (TTL_KEYS + i) + hex(new Random(i), TTL_KEY_CHARACTERS);
            withTtl.put(key, hex(random, MARKER_CHARACTERS));
        }
        logMarker = hex(random, MARKER_CHARACTERS);
    }

    private static String hex(Random random, int characters) {
        byte[] bytes = new byte[characters / 2];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    void write(KvClient client, Duration ttl) throws IOException {
        rewriteLargeValues(client);
        Update update = new Update();
        withTtl.forEach((key, value) -> update.put(bytes(key), bytes(value), ttl));
        var _ = client.update(update);
    }

    /** Writes the same values again, so that a write with an unknown outcome changes no expected value. */
    void rewriteLargeValues(KvClient client) throws IOException {
        for (Map.Entry<String, String> pair : large.entrySet()) {
            client.put(bytes(pair.getKey()), bytes(pair.getValue()));
        }
    }

    /** Call after the flush, which lets a node purge its log. The second entry keeps the marker out of the log's tail. */
    void writeLogMarker(KvClient client) throws IOException {
        client.put(bytes(TAG + "log"), bytes(logMarker));
        client.delete(bytes(TAG + "log"));
    }

    /** Returns a text that first occurs at the given place, or in the table whose index or footer is meant. */
    String markerOf(Combination.Place place) {
        Map.Entry<String, String> middle = List.copyOf(withTtl.entrySet()).get(TTL_KEYS / 2);
        return switch (place) {
            case LOG -> logMarker;
            case TTL_INDEX -> middleOf(middle.getKey()); // the TTL index precedes the users' keys
            case DATA, INDEX, FOOTER -> expires ? middle.getValue() : markerOf(FAULTY);
        };
    }

    String markerOf(int largeValue) {
        return middleOf(List.copyOf(large.values()).get(largeValue));
    }

    private static String middleOf(String text) {
        return text.substring(text.length() / 2, text.length() / 2 + MARKER_CHARACTERS);
    }

    /** Returns a write that every replica can apply only by reading a large value, which stays in its table. */
    static Update conditionalOn(int largeValue) {
        return new Update().ifPresent(bytes(TAG + largeValue)).put(bytes(TAG + "conditional"), bytes("done"));
    }

    /**
     * Reads and checks every key.
     *
     * @throws AssertionError if a value is wrong
     * @throws IOException if a key cannot be read, or has not expired yet
     */
    void read(KvClient client) throws IOException {
        Entries.requireUnchanged(client, large);
        if (!expires) {
            Entries.requireUnchanged(client, withTtl);
            return;
        }
        for (String key : withTtl.keySet()) {
            if (client.get(bytes(key)) != null) {
                throw new IOException("a key outlives its TTL");
            }
        }
    }
}
