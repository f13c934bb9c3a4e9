package kvstore.net.link;

import kvstore.Limits;
import kvstore.net.v1.HelloReply;

/** Size limits of protocol messages. */
public final class MessageSizes {
    /**
     * The maximum encoding overhead of a change, beyond its key and value. Counts toward {@link
     * HelloReply#getMaxWriteBytes}.
     */
    public static final int CHANGE_OVERHEAD_BYTES = 16;

    /** The largest write: the longest key and value, plus some headroom. */
    public static final int MAX_WRITE_BYTES = Limits.MAX_VALUE_BYTES + (1 << 20);

    /** The largest message that is accepted. */
    public static final int MAX_MESSAGE_BYTES = MAX_WRITE_BYTES + (1 << 20);

    /** The size at which batching of requests, replies or entries into one message stops. */
    public static final int FULL_MESSAGE_BYTES = 256 << 10;

    private MessageSizes() {}
}
