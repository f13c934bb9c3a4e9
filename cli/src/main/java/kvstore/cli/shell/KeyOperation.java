package kvstore.cli.shell;

import org.jspecify.annotations.Nullable;

/**
 * The operation of a line that reads or writes one key, and does nothing else.
 *
 * <p>The operation owns its arrays.
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record KeyOperation(Kind kind, byte[] key, byte @Nullable [] value) {
    enum Kind {
        GET,
        PUT,
        DELETE
    }

    boolean isRead() {
        return kind == Kind.GET;
    }
}
