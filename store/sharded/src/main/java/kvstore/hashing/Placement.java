package kvstore.hashing;

import java.util.List;

/**
 * Maps keys to nodes. The result depends only on the node names and the key, so clients with the same node list agree
 * without coordination.
 *
 * <p><b>Threads.</b> Immutable and thread-safe.
 */
public interface Placement {
    /**
     * Returns the node that owns a key.
     *
     * @param keyHash the key's hash, from {@link Hash#of(byte[])}
     */
    String nodeOf(long keyHash);

    /** Returns the nodes in their original order. */
    List<String> nodes();
}
