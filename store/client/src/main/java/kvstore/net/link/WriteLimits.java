package kvstore.net.link;

import kvstore.Limits;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.Write;

/**
 * A server's size limits for keys, values and writes, as advertised in {@link HelloReply}. The client checks them
 * before sending, and the server checks them again.
 */
public record WriteLimits(int maxKeyBytes, int maxValueBytes, int maxWriteBytes) {
    /** The limits of a single-server store. */
    public static final WriteLimits OF_STORES =
            new WriteLimits(Limits.MAX_KEY_BYTES, Limits.MAX_VALUE_BYTES, MessageSizes.MAX_WRITE_BYTES);

    /** The maximum size of the client ID and sequence numbers, which are added to a write after it has been checked. */
    private static final int COMMIT_HEADER_BYTES = 33;

    /** The approximate heap size of the objects for one change or condition, on its way through a server. */
    private static final int OPERATION_MEMORY_BYTES = 200;

    public static WriteLimits of(HelloReply hello) {
        return new WriteLimits(
                orElse(hello.getMaxKeyBytes(), OF_STORES.maxKeyBytes),
                orElse(hello.getMaxValueBytes(), OF_STORES.maxValueBytes),
                orElse(hello.getMaxWriteBytes(), OF_STORES.maxWriteBytes));
    }

    /** Returns the bytes that one change counts toward the write limit. */
    public static long bytes(int keyBytes, int valueBytes) {
        return (long) keyBytes + valueBytes + MessageSizes.CHANGE_OVERHEAD_BYTES;
    }

    /** Returns the memory that a write takes in addition to its request: a store copies it twice. */
    public static long memory(long writeBytes, int operations) {
        return 2 * writeBytes + (long) OPERATION_MEMORY_BYTES * operations;
    }

    /** Returns the message for a write whose touches would rewrite more than the server has memory for. */
    public static String touchRefusal(long touchedBytes) {
        return "the touched entries are too large for this server's memory; touch fewer at a time, or give the server a"
                + " larger heap: touchedBytes=" + touchedBytes;
    }

    public void check(int keyBytes, int valueBytes) {
        checkKey(keyBytes);
        if (valueBytes > maxValueBytes) {
            throw new IllegalArgumentException(
                    "a value has at most " + maxValueBytes + " bytes on this server: valueBytes=" + valueBytes);
        }
    }

    public void checkKey(int keyBytes) {
        if (keyBytes == 0) {
            throw new IllegalArgumentException("a key has at least one byte: keyBytes=0");
        }
        if (keyBytes > maxKeyBytes) {
            throw new IllegalArgumentException(
                    "a key has at most " + maxKeyBytes + " bytes on this server: keyBytes=" + keyBytes);
        }
    }

    public void checkWrite(long writeBytes) {
        if (writeBytes > maxWriteBytes) {
            throw new IllegalArgumentException("a write to this server has at most " + maxWriteBytes
                    + " bytes; divide it into smaller batches: writeBytes=" + writeBytes);
        }
    }

    /** Rejects the commit of a transaction whose conditions and changes together exceed the write limit. */
    public void checkCommit(Write commit) {
        int commitBytes = commit.getSerializedSize() + COMMIT_HEADER_BYTES;
        if (commitBytes > maxWriteBytes) {
            throw new IllegalArgumentException("a transaction on this server has at most " + maxWriteBytes
                    + " bytes, counting its writes and the keys that it has read; split it, or read through"
                    + " unchecked(): commitBytes=" + commitBytes);
        }
    }

    private static int orElse(int told, int otherwise) {
        return told == 0 ? otherwise : told;
    }
}
