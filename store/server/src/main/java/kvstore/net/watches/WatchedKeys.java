package kvstore.net.watches;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.List;
import kvstore.KeyRange;
import kvstore.net.v1.Event;
import kvstore.net.v1.WatchRequest;

/**
 * The keys that a client watches.
 *
 * @param exact true for a single key, false for a prefix
 */
public record WatchedKeys(boolean exact, ByteString bytes) {
    /**
     * Returns the key or prefix of a request.
     *
     * @param maxKeyBytes the maximum key length of the source
     */
    public static WatchedKeys of(WatchRequest request, int maxKeyBytes) {
        WatchedKeys keys = switch (request.getWhatCase()) {
            case KEY -> new WatchedKeys(true, request.getKey());
            case PREFIX -> new WatchedKeys(false, request.getPrefix());
            case WHAT_NOT_SET -> throw new IllegalArgumentException("a watch names a key or a prefix");
        };
        if (keys.exact && keys.bytes.isEmpty()) {
            throw new IllegalArgumentException(
                    "a key has at least one byte; to watch all keys, give an empty prefix: keyBytes=0");
        }
        if (keys.bytes.size() > maxKeyBytes) {
            throw new IllegalArgumentException("no key here has more than " + maxKeyBytes
                    + " bytes, so nothing would be seen: keyBytes=" + keys.bytes.size());
        }
        return keys;
    }

    public boolean has(ByteString key) {
        return exact ? key.equals(bytes) : key.startsWith(bytes);
    }

    public KeyRange range() {
        byte[] from = bytes.toByteArray();
        return exact ? KeyRange.of(from, Arrays.copyOf(from, from.length + 1)) : KeyRange.prefix(from);
    }

    List<Event> eventsOf(Revision revision) {
        return revision.events().stream().filter(event -> has(event.getKey())).toList();
    }
}
