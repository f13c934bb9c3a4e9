package kvstore.net;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.Base64;
import kvstore.net.v1.WatchCursor;
import kvstore.net.v1.WatchRequest;

/**
 * Selects the keys and the starting point of a {@link Watch}. By default, a watch starts with all current entries.
 * Immutable.
 */
public final class WatchQuery {
    private final WatchRequest request;

    private WatchQuery(WatchRequest request) {
        this.request = request;
    }

    static WatchQuery of(WatchRequest request) {
        return new WatchQuery(request);
    }

    /** Returns a query for a single key, which need not exist yet. */
    public static WatchQuery key(byte[] key) {
        return new WatchQuery(
                WatchRequest.newBuilder().setKey(ByteString.copyFrom(key)).build());
    }

    /** All keys with this prefix. An empty prefix means every key. */
    public static WatchQuery prefix(byte[] prefix) {
        return new WatchQuery(
                WatchRequest.newBuilder().setPrefix(ByteString.copyFrom(prefix)).build());
    }

    /** Reports only changes, not the current entries. */
    public WatchQuery onlyNew() {
        return new WatchQuery(request.toBuilder().setOnlyNew(true).build());
    }

    /**
     * Resumes an earlier watch of the same keys.
     *
     * @param cursor the result of {@link Watch#cursor}
     * @throws IllegalArgumentException if the cursor is malformed
     */
    public WatchQuery after(String cursor) {
        try {
            WatchCursor decoded = WatchCursor.parseFrom(Base64.getUrlDecoder().decode(cursor));
            return new WatchQuery(request.toBuilder().setAfter(decoded).build());
        } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("invalid watch cursor: cursor=" + cursor, e);
        }
    }

    public static String text(WatchCursor cursor) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(cursor.toByteArray());
    }

    WatchRequest request() {
        return request;
    }
}
