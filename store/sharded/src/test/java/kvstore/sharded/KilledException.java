package kvstore.sharded;

import java.io.IOException;

/** Thrown to simulate killing a client, which then performs no further operations. */
final class KilledException extends IOException {
    private static final long serialVersionUID = 1L;
}
