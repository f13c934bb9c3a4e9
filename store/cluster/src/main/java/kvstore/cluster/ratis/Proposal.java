package kvstore.cluster.ratis;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * A proposed log entry. Ratis passes this same object to the state machine on the proposing node, which therefore skips
 * decoding and completes the future directly.
 */
final class Proposal<E, R> implements Message {
    private final E entry;
    private final ByteString content;
    private final CompletableFuture<R> applied = new CompletableFuture<>();

    /** @param bytes the encoded entry; must not be modified afterwards */
    Proposal(E entry, byte[] bytes) {
        this.entry = entry;
        this.content = UnsafeByteOperations.unsafeWrap(bytes);
    }

    E entry() {
        return entry;
    }

    CompletableFuture<R> applied() {
        return applied;
    }

    @Override
    public ByteString getContent() {
        return content;
    }

    /** Omits the content, because Ratis logs messages and user data must stay out of diagnostics. */
    @Override
    public String toString() {
        return "entry of " + content.size() + " bytes";
    }
}
