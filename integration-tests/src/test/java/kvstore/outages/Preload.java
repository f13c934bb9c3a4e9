package kvstore.outages;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import kvstore.net.KvClient;

/**
 * Initial data for fault tests. A group retains only as much log for an absent node as a snapshot would take, so in an
 * almost empty cluster a returning node tends to fetch a snapshot, and never repairs its log.
 *
 * <p>The values are incompressible, and fill three log segments. The keys share a hash tag, so a sharded cluster has one
 * shard that retains its log, and others that send snapshots.
 */
public final class Preload {
    static final String HASH_TAG = "{preload}";

    private static final int KEYS = 96;

    /** 128 KiB in Base64. */
    private static final int RANDOM_BYTES = 96 << 10;

    private Preload() {}

    /** Writes the key-value pairs to a cluster, and returns them. */
    public static Map<String, String> into(String addresses) throws IOException {
        Map<String, String> pairs = new HashMap<>();
        Random random = new Random(0);
        byte[] bytes = new byte[RANDOM_BYTES];
        try (KvClient client = KvClient.connect(addresses, Duration.ofSeconds(90))) {
            for (int i = 0; i < KEYS; i++) {
                random.nextBytes(bytes);
                String value = Base64.getEncoder().encodeToString(bytes);
                client.put((HASH_TAG + i).getBytes(UTF_8), value.getBytes(UTF_8));
                pairs.put(HASH_TAG + i, value);
            }
        }
        return pairs;
    }
}
