package kvstore.simple.sharding;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import org.jspecify.annotations.Nullable;

/** Iterates over a server's keys in order. It fetches one page at a time with {@code RANGE}. */
public final class RemoteScan implements EntryIterator {
    private final Handler server;
    private final Queue<KeyValue> page = new ArrayDeque<>();

    /** The first key of the next page, or {@code null} after the last page. */
    private byte @Nullable [] nextKey;

    public RemoteScan(Handler server, byte[] from) {
        this.server = server;
        this.nextKey = from;
    }

    @Override
    public @Nullable KeyValue next() throws IOException {
        if (page.isEmpty() && nextKey != null) {
            nextKey = fetch(nextKey);
        }
        return page.poll();
    }

    /**
     * Requests {@link Commands#MAX_RANGE_KEYS} keys and adds them to the page. If the reply is full, its last key is
     * left out and returned as the start of the next page. Otherwise returns {@code null}.
     */
    private byte @Nullable [] fetch(byte[] from) throws IOException {
        // exercise week5/simple-scan
        Reply reply = server.handle(Command.of("RANGE", from, Commands.MAX_RANGE_KEYS));
        List<byte[]> items = reply.as(Reply.Array.class).items();
        for (int i = 0; i < items.size(); i += 2) {
            if (page.size() == Commands.MAX_RANGE_KEYS - 1) {
                return items.get(i);
            }
            page.add(new KeyValue(items.get(i), items.get(i + 1)));
        }
        return null;
        // exercise ends
    }
}
