package kvstore.cluster.contacts;

import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;

/**
 * Exchanges test messages with one port of another node. The connection is reused until {@link #close}, to avoid TLS
 * handshakes, and is reopened on demand. A missing response is reported as a {@link java.net.SocketTimeoutException}.
 *
 * <p>Not thread-safe.
 */
public interface Echo extends Closeable {
    /** The size of a large message. It exceeds a jumbo frame, but fits into TCP's initial window. */
    int PADDING_BYTES = 10_000;

    /**
     * Checks that the peer responds in small packets.
     *
     * @param fresh a new, unused connection to the port, which the caller closes
     */
    void exchangeSmall(Socket fresh) throws IOException;

    /** Sends a large message, and awaits its echo. */
    void exchangeLarge() throws IOException;
}
