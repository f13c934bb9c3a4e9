package kvstore.net;

import java.util.Optional;
import kvstore.net.v1.Found;
import kvstore.net.v1.WatchCursor;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import kvstore.net.v1.Write;
import kvstore.net.v1.Written;

/**
 * Converts the arguments and results of a {@link ClusterStore} to and from protocol messages. Used by stores that
 * rewrite calls and delegate them to other stores.
 */
public final class WireForms {
    private WireForms() {}

    public static Write of(Update update) {
        return update.message().build();
    }

    public static Written of(UpdateResult result) {
        return result.message();
    }

    public static Found of(ClusterEntry entry) {
        return entry.message();
    }

    public static WatchRequest of(WatchQuery query) {
        return query.request();
    }

    public static WatchReply of(WatchNews notification) {
        return notification.message();
    }

    /** The {@link Watch#cursor} of a watch. */
    public static Optional<WatchCursor> cursorOf(Watch watch) {
        return watch.cursor()
                .map(text ->
                        WatchQuery.prefix(new byte[0]).after(text).request().getAfter());
    }

    public static Update update(Write write) {
        Update update = new Update();
        update.message().mergeFrom(write);
        return update;
    }

    public static UpdateResult result(Written written) {
        return new UpdateResult(written);
    }

    public static ClusterEntry entry(Found found) {
        return ClusterEntry.of(found);
    }

    public static WatchQuery query(WatchRequest request) {
        return WatchQuery.of(request);
    }

    public static WatchNews news(WatchReply reply) {
        return new WatchNews(reply);
    }

    /** Encodes a cursor for {@link WatchQuery#after}. */
    public static String text(WatchCursor cursor) {
        return WatchQuery.text(cursor);
    }
}
