package kvstore.etcd.server;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import kvstore.etcd.mvcc.EtcdError;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the body of an HTTP request. The body of a client stream is split after each JSON object, so that its requests
 * are served as they arrive, and the size limit applies only to its backlog. Not thread-safe.
 */
final class RequestBody {
    private final boolean isStream;
    private final int maxBytes;
    private final Memory memory;

    private byte[] buffer = new byte[0];
    private int start;
    private int end;
    private boolean isComplete;
    private boolean hasDelivered;

    // The state of the scan for the end of an object.
    private int scanned;
    private int depth;
    private byte openQuote;
    private boolean isEscaped;

    /** Accounts for a body. A single request stays charged after it has been removed, until the next {@link #charge}. */
    @FunctionalInterface
    interface Memory {
        /** Sets the size, and whether the client must send more before the memory can be released. */
        void hold(long totalBytes, boolean isIncomplete);
    }

    RequestBody(boolean isStream, int maxBytes, Memory memory) {
        this.isStream = isStream;
        this.maxBytes = maxBytes;
        this.memory = memory;
    }

    void append(ByteBuf bytes, boolean isLast) {
        int length = bytes.readableBytes();
        int needed = end - start + length;
        if (needed > maxBytes) {
            throw EtcdError.TOO_LARGE.exception();
        }
        if (end + length > buffer.length) {
            resize(Math.max(buffer.length, 2 * needed));
        }
        bytes.readBytes(buffer, end, length);
        end += length;
        isComplete = isLast;
        skipWhitespace();
        charge();
    }

    /** Moves the backlog to the start of a new buffer, which is empty or at least as large. */
    private void resize(int capacity) {
        buffer = Arrays.copyOfRange(buffer, start, start + capacity);
        end -= start;
        start = 0;
    }

    /** Charges exactly the buffer, and so no longer the requests that have been removed. */
    void charge() {
        memory.hold(buffer.length, buffer.length > 0 && (isStream || !isComplete));
    }

    /** Drops the backlog of a call that has ended. */
    void discard() {
        start = end;
        scanned = 0;
        resize(0);
        charge();
    }

    /** A stream must hold no memory between its requests, or it would be taken for a stalled client. */
    private void skipWhitespace() {
        while (isStream && start < end && Character.isWhitespace(buffer[start] & 0xff)) {
            start++;
        }
        if (start == end) {
            resize(0);
        }
    }

    /** Removes the text of the next request, or returns {@code null} if none is complete. */
    @Nullable
    String poll() {
        boolean hasObject = isStream && scanToEndOfObject();
        if (!hasObject && (!isComplete || isExhausted())) {
            return null;
        }
        int length = hasObject ? scanned : end - start;
        String text = new String(buffer, start, length, StandardCharsets.UTF_8);
        start += length;
        scanned = 0;
        hasDelivered = true;
        skipWhitespace();
        if (isStream) {
            charge();
        }
        return text;
    }

    private boolean scanToEndOfObject() {
        while (start + scanned < end) {
            byte next = buffer[start + scanned++];
            if (isEscaped) {
                isEscaped = false;
            } else if (openQuote != 0) {
                isEscaped = next == '\\';
                openQuote = next == openQuote ? 0 : openQuote;
            } else if (next == '"' || next == '\'') { // the parser is lenient
                openQuote = next;
            } else if (next == '{') {
                depth++;
            } else if (next == '}' && --depth <= 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the body has ended, and all its requests have been removed. */
    boolean isExhausted() {
        return isComplete && hasDelivered && start == end;
    }

    /** Returns whether the client still owes its first request, or the rest of a later one. */
    boolean awaitsClient() {
        return !isComplete && (!hasDelivered || start < end);
    }
}
